package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import java.util.ArrayList;
import java.util.List;

/// The role whose rights apply to expressions that the server evaluates in an internal statement.
/// Defaults, checks, generated columns and index expressions are code that an object's owner wrote,
/// so they must not get the rights of a role that only maintains the object.
public sealed interface RunAs {
  /// For expressions that the current role has written in its statement, or has chosen to run.
  RunAs CALLER = new Caller();

  record Caller() implements RunAs {}

  /// @param restricted whether the code must leave nothing behind in the session
  /// @param maintained the tables on which MAINTAIN would let a role cause the work
  record OwningRole(Owner role, boolean restricted, List<TableDescriptor> maintained)
      implements RunAs {}

  /// Restricted work that also evaluates expressions from the caller's statement. It fails where a
  /// policy would hide rows from the owner, since the caller may rely on seeing them.
  record InPlaceOfCaller(Owner role) implements RunAs {}

  /// For the checks and actions of a key. As in PostgreSQL they are not restricted, because an
  /// action may queue deferred triggers.
  static RunAs forKeyOf(TableDescriptor table) {
    return new OwningRole(table.owner(), false, List.of());
  }

  /// For maintenance that evaluates the object's definitions. A partition also carries its
  /// ancestors' definitions, so if its owner has the rights of an ancestor's owner, that less
  /// privileged role is used.
  static OwningRole ownerOf(Relation object, CatalogSnapshot catalog) {
    Owner role = object.owner();
    List<TableDescriptor> maintained = new ArrayList<>();
    if (object instanceof TableDescriptor table) {
      maintained.add(table);
      for (TableDescriptor ancestor : PartitionTree.ancestors(catalog, table)) {
        maintained.add(ancestor);
        // An owner without a role may be the trusted user of this session.
        if (role.role(catalog).isEmpty()
            || Rights.of(catalog, role.name(catalog), false)
                .in(table.databaseId())
                .owns(ancestor.owner())) {
          role = ancestor.owner();
        }
      }
    }
    return new OwningRole(role, true, maintained);
  }
}
