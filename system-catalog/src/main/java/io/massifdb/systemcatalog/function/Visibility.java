package io.massifdb.systemcatalog.function;

import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.SystemRelationViews;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.extension.SearchCatalog;
import io.massifdb.systemcatalog.routine.RoutineRows;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `pg_table_is_visible` and related functions: whether an unqualified name finds the object.
record Visibility(DatabaseView database) {
  /// Null where the oid names no object of the function's kind.
  @Nullable Boolean of(String function, long oid) {
    return switch (function) {
      case "pg_table_is_visible" ->
          database
              .relation(oid)
              .map(relation ->
                  database.visible(relation.name()).filter(relation::equals).isPresent())
              .orElse(null);
      case "pg_ts_config_is_visible" -> SearchCatalog.isVisible(TypeKind.REGCONFIG, oid, database);
      case "pg_ts_dict_is_visible" ->
          SearchCatalog.isVisible(TypeKind.REGDICTIONARY, oid, database);
      case "pg_ts_parser_is_visible" -> SearchCatalog.isParser(oid) ? true : null;
      case "pg_ts_template_is_visible" -> SearchCatalog.isTemplate(oid) ? true : null;
      case "pg_type_is_visible" -> typeIsVisible(oid);
      case "pg_function_is_visible" -> functionIsVisible(oid);
      case "pg_operator_is_visible" -> operatorIsVisible(oid);
      case "pg_collation_is_visible" -> collationIsVisible(oid);
      // There are no such objects.
      case "pg_conversion_is_visible", "pg_statistics_obj_is_visible" -> null;
      // Everything else lives in pg_catalog, which is always searched.
      default -> true;
    };
  }

  private @Nullable Boolean functionIsVisible(long oid) {
    FunctionCatalog.Entry builtIn = FunctionCatalog.of(database.postgresVersion()).find(oid);
    if (builtIn != null) {
      return ExtensionCatalog.isVisible(ExtensionCatalog.owner(builtIn), database)
          && new RegisteredNames(database)
              .builtIn(List.of(builtIn.name()))
              .anyMatch(it -> it.oid() == oid);
    }
    return RoutineRows.of(oid, database)
        .map(it -> CatalogRoutines.isVisible(it, database.catalog(), database.searchPath()))
        .orElse(null);
  }

  /// Returns null if the oid is not a type's, and false if another type of that name comes first on
  /// the path.
  private @Nullable Boolean typeIsVisible(long oid) {
    TypeCatalog.PgType builtIn = TypeCatalog.byOid(oid);
    if (builtIn != null) {
      return ExtensionCatalog.isVisible(ExtensionCatalog.ownerOfType(oid), database)
          && database.visibleType(builtIn.name()).isEmpty();
    }
    RelationView system = SystemRelationViews.of(RowType.tableOf((int) oid));
    if (system != null) {
      return database.searchPath().contains(system.schema())
          && database.visibleType(system.name()).isEmpty();
    }
    return database
        .type(oid)
        .map(type -> database.visibleType(type.name()).filter(type::equals).isPresent())
        .orElse(null);
  }

  private @Nullable Boolean operatorIsVisible(long oid) {
    for (FunctionCatalog.OperatorEntry builtIn : FunctionCatalog.operators()) {
      if (builtIn.oid() == oid) {
        return ExtensionCatalog.isVisible(ExtensionCatalog.owner(builtIn), database);
      }
    }
    return database
        .catalog()
        .routine(oid)
        .filter(it -> it.isOperator() && it.databaseId() == database.id())
        .map(it -> CatalogRoutines.isVisible(it, database.catalog(), database.searchPath()))
        .orElse(null);
  }

  /// A collation that is not a user's is taken to be built in.
  private boolean collationIsVisible(long oid) {
    return database.collations().all().stream()
        .filter(it -> it.defined().id() == oid)
        .allMatch(it -> isFirst(it.defined().name(), it.schema().name(), oid));
  }

  private boolean isFirst(String collation, String schema, long oid) {
    List<String> name = List.of(collation);
    return database.order().schemasWithoutTemporary(name).contains(schema)
        && Objects.equals(new RegisteredNames(database).collation(name), oid);
  }
}
