package io.massifdb.changefeed.subscription.apply;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the local tables and columns for those of the publisher, by name.
public final class Targets {
  private Targets() {}

  /// @throws SqlException 42809 if the relation is no table
  public static Optional<TableDescriptor> table(
      CatalogSnapshot catalog, long databaseId, String schema, String name) {
    Relation found = catalog.relation(databaseId, schema, name).orElse(null);
    if (found == null) {
      return Optional.empty();
    }
    if (found instanceof TableDescriptor table && !table.isView() && !table.isMaterializedView()) {
      return Optional.of(table);
    }
    throw new SqlException(
        SqlState.WRONG_OBJECT_TYPE,
        "cannot use relation \"%s.%s\" as logical replication target".formatted(schema, name));
  }

  public static SqlException missing(String schema, String name) {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "logical replication target relation \"%s.%s\" does not exist".formatted(schema, name));
  }

  /// As in PostgreSQL, a generated column cannot take the publisher's values.
  public static List<ColumnDescriptor> columns(
      TableDescriptor table, String schema, List<String> names) {
    Map<String, ColumnDescriptor> byName = new HashMap<>();
    for (ColumnDescriptor column : table.visibleColumns()) {
      byName.put(column.name(), column);
      if (column.isGenerated() && names.contains(column.name())) {
        throw new SqlException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "logical replication target relation \"%s.%s\" has incompatible generated column: \"%s\""
                .formatted(schema, table.name(), column.name()));
      }
    }
    List<String> missing = Each.filter(names, name -> !byName.containsKey(name));
    if (!missing.isEmpty()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "logical replication target relation \"%s.%s\" is missing replicated column%s: %s"
              .formatted(
                  schema,
                  table.name(),
                  missing.size() == 1 ? "" : "s",
                  String.join(", ", Each.map(missing, Names::quoted))));
    }
    return Each.map(names, name -> requireNonNull(byName.get(name)));
  }
}
