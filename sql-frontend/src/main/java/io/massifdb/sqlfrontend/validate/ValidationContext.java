package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.CatalogTypes;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.system.SystemTables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// What a statement is validated against. Immutable.
///
/// @param searchPath schemas in the order of the session's search_path, `$user` already replaced;
///   pg_catalog comes first unless it is named
/// @param parameterTypes the types that the client gave for `$1`, `$2` ...; null where it left the
///   choice to us; may be shorter than the number of parameters
/// @param stored rows of earlier steps of the same statement
/// @param scope collects what the statement does
/// @param cluster where [DirectBinder] makes algebra; null leaves every query to Calcite's
///   validator
public record ValidationContext(
    CatalogSnapshot catalog,
    long databaseId,
    List<String> searchPath,
    SystemTables systemTables,
    List<@Nullable SqlType> parameterTypes,
    List<StoredRows> stored,
    AccessScope scope,
    @Nullable RelOptCluster cluster) {

  public ValidationContext(
      CatalogSnapshot catalog,
      long databaseId,
      List<String> searchPath,
      SystemTables systemTables,
      List<@Nullable SqlType> parameterTypes) {
    this(
        catalog,
        databaseId,
        searchPath,
        systemTables,
        parameterTypes,
        List.of(),
        AccessScope.ofStatement(),
        null);
  }

  public ValidationContext {
    stored = List.copyOf(stored);
    searchPath = List.copyOf(searchPath);
    parameterTypes = Collections.unmodifiableList(new ArrayList<>(parameterTypes));
  }

  public static ValidationContext of(CatalogSnapshot catalog, long databaseId) {
    return new ValidationContext(
        catalog, databaseId, List.of(SystemSchemas.PUBLIC), SystemTables.standard(), List.of());
  }

  public ValidationContext withParameterTypes(List<@Nullable SqlType> types) {
    return new ValidationContext(
        catalog, databaseId, searchPath, systemTables, types, stored, scope, cluster);
  }

  public ValidationContext withStored(StoredRows rows) {
    List<StoredRows> all = new ArrayList<>(stored);
    all.add(rows);
    return new ValidationContext(
        catalog, databaseId, searchPath, systemTables, parameterTypes, all, scope, cluster);
  }

  ValidationContext withScope(AccessScope changed) {
    return new ValidationContext(
        catalog, databaseId, searchPath, systemTables, parameterTypes, stored, changed, cluster);
  }

  public ValidationContext withCluster(@Nullable RelOptCluster other) {
    return new ValidationContext(
        catalog, databaseId, searchPath, systemTables, parameterTypes, stored, scope, other);
  }

  /// For the binding of a statement that changes the table.
  ValidationContext changing(TableDescriptor table) {
    return withScope(scope.changing(table));
  }

  /// What the statement does, as far as it is validated.
  public List<Access> accesses() {
    return scope.accesses();
  }

  /// The relation that a name means.
  Optional<Relation> relation(SqlIdentifier name) {
    return CatalogNames.relation(withoutDatabase(name), catalog, databaseId, searchPath);
  }

  List<String> withoutDatabase(SqlIdentifier name) {
    try {
      return CatalogNames.withoutDatabase(name.names, catalog, databaseId);
    } catch (SqlException e) {
      throw Errors.at(e, name);
    }
  }

  /// The type that a name of the parser's means.
  SqlType resolve(SqlType type) {
    return CatalogTypes.resolve(type, catalog, databaseId, searchPath);
  }
}
