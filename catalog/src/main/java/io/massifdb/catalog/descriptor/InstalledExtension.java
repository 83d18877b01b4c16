package io.massifdb.catalog.descriptor;

import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// An extension installed in a database.
///
/// @param schemaId where its objects appear; 0 for `pg_catalog`
/// @param ownerId 0 if it was created before format 7; the database's owner then owns it
/// @param grants the privileges on those of its functions that have other than the usual ones, by
///   their signatures
public record InstalledExtension(
    Extension extension,
    long schemaId,
    @Nullable String comment,
    long ownerId,
    Map<String, List<Privilege>> grants) {

  /// As in PostgreSQL, the functions do not belong to the role that created the extension.
  public static final Owner FUNCTION_OWNER = Owner.ofRole(RoleDescriptor.BOOTSTRAP_ID);

  public InstalledExtension {
    Map<String, List<Privilege>> sorted = new TreeMap<>(grants);
    sorted.values().removeIf(RoutineDescriptor.OF_EVERYBODY::equals);
    grants = Collections.unmodifiableMap(sorted);
  }

  public InstalledExtension(
      Extension extension, long schemaId, @Nullable String comment, long ownerId) {
    this(extension, schemaId, comment, ownerId, Map.of());
  }

  public InstalledExtension withOwner(long roleId) {
    return new InstalledExtension(extension, schemaId, comment, roleId, grants);
  }

  public InstalledExtension withSchema(long id) {
    return new InstalledExtension(extension, id, comment, ownerId, grants);
  }

  public InstalledExtension withComment(@Nullable String text) {
    return new InstalledExtension(extension, schemaId, text, ownerId, grants);
  }

  /// The functions that a call can name. Its operators have no privileges.
  public List<Function> functions() {
    return Each.filter(
        FunctionLibrary.functions(),
        it -> Extension.of(it) == extension && !it.isOperator() && !FunctionLibrary.isInternal(it));
  }

  public List<Privilege> privileges(Function function) {
    return grants.isEmpty()
        ? RoutineDescriptor.OF_EVERYBODY
        : grants.getOrDefault(signature(function), RoutineDescriptor.OF_EVERYBODY);
  }

  public InstalledExtension withPrivileges(Function function, List<Privilege> held) {
    Map<String, List<Privilege>> all = new TreeMap<>(grants);
    all.put(signature(function), held);
    return new InstalledExtension(extension, schemaId, comment, ownerId, all);
  }

  InstalledExtension withGrants(UnaryOperator<List<Privilege>> change) {
    Map<String, List<Privilege>> all = new TreeMap<>(grants);
    all.replaceAll((_, held) -> change.apply(held));
    return new InstalledExtension(extension, schemaId, comment, ownerId, all);
  }

  private static String signature(Function function) {
    return function.name() + Each.map(function.arguments(), SqlType::oid);
  }
}
