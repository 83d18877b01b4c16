package io.massifdb.catalog.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Lets a statement treat a table and its heirs as it treats a partitioned table without a primary
/// key. The table itself is then the first of the leaves.
///
/// The columns that only heirs have become hidden ones, because a row must carry its storage key
/// and, if it is updated, all its old values.
public final class SpanningTable {
  private static final String HEIR_COLUMN = "........heir.";
  private static final String KEY = "........key........";

  private SpanningTable() {}

  /// Returns the table itself if nothing inherits from it.
  public static TableDescriptor of(CatalogSnapshot catalog, TableDescriptor table) {
    if (!table.inheritance().hasChildren()) {
      return table;
    }
    List<TableDescriptor> tree = InheritanceTree.subtree(catalog, table);
    List<ColumnDescriptor> columns =
        new ArrayList<>(
            Each.map(table.columns(), it -> mayBeNull(it, tree) ? it.withNullable(true) : it));
    Map<String, SqlType> added = new LinkedHashMap<>();
    added.put(Partitioning.TABLE_OID, SqlType.OID);
    added.put(Partitioning.ROW_ID, SqlType.INT8);
    for (TableDescriptor heir : tree) {
      for (ColumnDescriptor column : heir.publicColumns()) {
        if (!column.hidden() && InheritanceTree.column(table, column.name()).isEmpty()) {
          added.put(
              hiddenName(column, name -> Optional.ofNullable(added.get(name))), column.type());
        }
      }
    }
    int id = table.nextColumnId();
    for (Map.Entry<String, SqlType> each : added.entrySet()) {
      columns.add(ColumnDescriptor.of(id++, each.getKey(), each.getValue(), true).withHidden(true));
    }
    return withoutKey(table.withColumns(columns).withChecks(List.of()).withForeignKeys(List.of()));
  }

  private static boolean mayBeNull(ColumnDescriptor column, List<TableDescriptor> tree) {
    return !column.hidden()
        && !column.nullable()
        && Each.any(
            tree, it -> it.column(column.name()).filter(ColumnDescriptor::nullable).isPresent());
  }

  /// The primary key does not tell the rows of different tables apart. It stays as a secondary
  /// index, since GROUP BY relies on it, as in PostgreSQL.
  private static TableDescriptor withoutKey(TableDescriptor table) {
    if (table.hasImplicitKey()) {
      return table;
    }
    List<ColumnDescriptor> columns = new ArrayList<>(table.columns());
    columns.add(
        ColumnDescriptor.of(table.nextColumnId(), KEY, SqlType.INT8, false).withHidden(true));
    return table
        .withColumns(columns)
        .withIndex(table.primary().asConstraint(true))
        .withPrimary(
            new IndexDescriptor(
                table.nextIndexId(),
                0,
                KEY,
                true,
                List.of(IndexColumn.ascending(table.nextColumnId())),
                List.of(),
                SchemaState.PUBLIC,
                true,
                null));
  }

  /// Heirs share a hidden column where their columns agree in name and type.
  private static String hiddenName(
      ColumnDescriptor column, Function<String, Optional<SqlType>> types) {
    for (int variant = 0; ; variant++) {
      String name = HEIR_COLUMN + variant + "." + column.name();
      if (types.apply(name).orElse(column.type()).equals(column.type())) {
        return name;
      }
    }
  }

  /// The name under which a table with leaves shows a visible, stored column of one of them.
  public static String nameAbove(TableDescriptor table, ColumnDescriptor column) {
    return InheritanceTree.column(table, column.name()).isPresent()
        ? column.name()
        : hiddenName(column, name -> table.column(name).map(ColumnDescriptor::type));
  }

  /// The column of a leaf that a hidden column of its ancestor shows, if it has one.
  public static Optional<ColumnDescriptor> columnBelow(
      ColumnDescriptor hidden, TableDescriptor leaf) {
    String name = hidden.name();
    return name.startsWith(HEIR_COLUMN)
        ? InheritanceTree.column(leaf, name.substring(name.indexOf('.', HEIR_COLUMN.length()) + 1))
            .filter(it -> it.isStored() && it.state().isPublic() && it.type().equals(hidden.type()))
        : Optional.empty();
  }
}
