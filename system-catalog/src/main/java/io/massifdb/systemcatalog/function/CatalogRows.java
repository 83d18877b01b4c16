package io.massifdb.systemcatalog.function;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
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

  private final Map<List<Long>, Row> attributes = new HashMap<>();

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

  /// `pg_get_acl`: the privileges that the catalog lists for an object, or for a column of it.
  @Nullable Object acl(long catalogOid, long oid, long column) {
    String catalog = catalog(catalogOid);
    if (catalog.isEmpty() && (catalogOid != 0 || oid != 0)) {
      throw new SqlException(SqlState.INTERNAL_ERROR, "unrecognized class ID: " + catalogOid);
    }
    Row row =
        catalog.equals("pg_class") && column != 0 ? attribute(oid, column) : row(catalog, oid);
    return row == null
        ? null
        : row.columns().stream()
            .filter(it -> it.endsWith("acl"))
            .findFirst()
            .map(row::value)
            .orElse(null);
  }

  private @Nullable Row attribute(long relation, long number) {
    if (attributes.isEmpty()) {
      for (Row row : rowsOf("pg_attribute", "attnum")) {
        attributes.put(List.of(row.number("attrelid"), row.number("attnum")), row);
      }
    }
    return attributes.get(List.of(relation, number));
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
    Map<Long, Row> rows = new LinkedHashMap<>();
    rowsOf(source, "oid").forEach(row -> rows.put(row.number("oid"), row));
    return rows;
  }

  /// Returns no rows unless there is such a table, and it has the column.
  private List<Row> rowsOf(String name, String column) {
    SystemTable table = SystemTables.standard().findInPgCatalog(name).orElse(null);
    List<String> columns =
        table == null ? List.of() : Each.map(table.columns(), SystemColumn::name);
    return table != null && columns.contains(column)
        ? Each.map(table.rows(database.context()), values -> new Row(columns, values))
        : List.of();
  }
}
