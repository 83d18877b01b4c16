package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.nio.charset.StandardCharsets;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/// Decides which missing owners the restoring user must not replace. Views, routines and the
/// expressions of tables run with their owner's rights, and the restoring user is a superuser. Such
/// an owner gets a stand-in: a new role that cannot log in and has no privileges.
final class StandInRoles {
  private static final String PREFIX = "restored_";
  private static final int NAME_BYTES_MAX = 63;

  private StandInRoles() {}

  /// Returns the names of the owners of stored code that the target lacks.
  ///
  /// @param isMatched whether the target has a role for this id of the backup
  static SortedSet<String> needed(
      Selection selection, LongPredicate isMatched, CatalogSnapshot target) {
    SortedSet<String> owners = new TreeSet<>();
    for (Relation relation : selection.chosen().relations()) {
      String owner = relation.owner().name(selection.source());
      boolean present =
          selection
              .source()
              .role(owner)
              .map(it -> isMatched.test(it.id()))
              .orElseGet(() -> target.role(owner).isPresent());
      if (!present && holdsCode(relation)) {
        owners.add(owner);
      }
    }
    return owners;
  }

  /// Whether the relation has code that runs as its owner. A column default does so only in a
  /// foreign key's SET DEFAULT action.
  private static boolean holdsCode(Relation relation) {
    boolean runsDefaults =
        relation instanceof TableDescriptor table
            && Each.any(
                table.foreignKeys(),
                key ->
                    key.onDelete() == ForeignKey.Action.SET_DEFAULT
                        || key.onUpdate() == ForeignKey.Action.SET_DEFAULT);
    return Each.any(
            Definition.of(relation), it -> runsDefaults || it.kind() != Definition.Kind.DEFAULT)
        || (relation instanceof TableDescriptor table
            && Each.any(table.columns(), it -> hasDomain(it.type())));
  }

  private static boolean hasDomain(SqlType type) {
    return type.domain() != null || Each.any(TypeParts.of(type), StandInRoles::hasDomain);
  }

  static boolean standsInFor(RoleDescriptor role, String missing) {
    return !role.login() && role.name().equals(PREFIX + missing);
  }

  /// Creates a stand-in. The missing name stays free, so that an operator can still create that
  /// role.
  static RoleDescriptor of(String missing, long id, CatalogSnapshot catalog) {
    String name = PREFIX + missing;
    for (int n = 1;
        catalog.role(name).isPresent()
            || name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX;
        n++) {
      name = PREFIX + n;
    }
    return RoleDescriptor.plain(id, name);
  }
}
