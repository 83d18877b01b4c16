package io.massifdb.sqlfrontend.bind.context;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.catalog.name.SystemRowTypes;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.type.RowType;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import java.util.List;
import java.util.Optional;

/// Tells the binder which system tables exist. The module `system-catalog` implements it.
public interface SystemRelations extends SystemRowTypes {
  /// Returns the table with the columns that it has at this version, if it exists there.
  Optional<SystemRelation> relation(String schema, String name, PostgresVersion version);

  @Override
  default Optional<RowType> rowType(String schema, String name, PostgresVersion version) {
    return relation(schema, name, version).map(SystemRelation::namedRowType);
  }

  /// Returns the schemas to search for a relation.
  default List<String> schemas(List<String> name, SearchOrder order) {
    if (!name.getLast().startsWith(Extension.PG_STAT_STATEMENTS.sqlName())) {
      return order.schemas(name);
    }
    if (name.size() > 1) {
      // Monitoring tools qualify its views by the schema that `pg_extension` shows.
      List<String> named = order.schemas(name);
      String home =
          new CatalogExtensions(order.catalog(), order.databaseId())
              .schema(Extension.PG_STAT_STATEMENTS);
      return named.getFirst().equals(home)
          ? List.of(named.getFirst(), SystemSchemas.PG_CATALOG)
          : named;
    }
    return order.schemasForExtensionView(name);
  }
}
