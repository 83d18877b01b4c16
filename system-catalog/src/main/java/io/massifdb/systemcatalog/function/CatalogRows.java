package io.massifdb.systemcatalog.function;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The rows of the system tables that list objects, by their oids. Confined to one statement.
final class CatalogRows {
  private final DatabaseView database;

  /// A statement usually asks about many objects of a catalog.
  private final Map<String, Map<Long, Row>> catalogs = new HashMap<>();

  record Row(List<String> columns, List<@Nullable Object> values) {
    @Nullable Object value(String column) {
      return values.get(columns.indexOf(column));
    }

    String text(String column) {
      return String.valueOf(value(column));
    }

    long number(String column) {
      return ((Number) requireNonNull(value(column))).longValue();
    }
  }

  CatalogRows(DatabaseView database) {
    this.database = database;
  }

  /// The name of the system table with this oid; empty if there is none.
  String catalog(long oid) {
    return database.relation(oid).filter(RelationView::isSystem).map(RelationView::name).orElse("");
  }

  @Nullable Row row(String catalog, long oid) {
    return catalogs.computeIfAbsent(catalog, this::read).get(oid);
  }

  Collection<Row> all(String catalog) {
    return catalogs.computeIfAbsent(catalog, this::read).values();
  }

  private Map<Long, Row> read(String catalog) {
    String source =
        switch (catalog) {
          // Everybody may read the names of roles.
          case "pg_authid" -> "pg_roles";
          case "pg_largeobject" -> "pg_largeobject_metadata";
          default -> catalog;
        };
    SystemTable table = SystemTables.standard().findInPgCatalog(source).orElse(null);
    List<String> columns =
        table == null ? List.of() : Each.map(table.columns(), SystemColumn::name);
    Map<Long, Row> rows = new LinkedHashMap<>();
    if (table != null && columns.contains("oid")) {
      for (List<@Nullable Object> values : table.rows(database.context())) {
        Row row = new Row(columns, values);
        rows.put(row.number("oid"), row);
      }
    }
    return rows;
  }
}
