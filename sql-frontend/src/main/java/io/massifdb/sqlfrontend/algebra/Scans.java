package io.massifdb.sqlfrontend.algebra;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.MapMaker;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.concurrent.ConcurrentMap;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.prepare.RelOptTableImpl;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.schema.TranslatableTable;
import org.apache.calcite.schema.impl.AbstractTable;
import org.apache.calcite.schema.impl.ListTransientTable;
import org.jspecify.annotations.Nullable;

/// Scans of what has rows. `RelOptTable.unwrap` gives the [TableDescriptor], the [SystemRelation],
/// the [PastTable], the [StoredRows] or, of the working table of a recursion, a `TransientTable`.
public final class Scans {
  /// Caches row types by descriptor identity; descriptors are immutable.
  private static final ConcurrentMap<TableDescriptor, RelDataType> ROW_TYPES =
      new MapMaker().weakKeys().makeMap();

  private Scans() {}

  /// Its row has the public columns, hidden ones included, in the descriptor's order.
  public static TableScan of(RelOptCluster cluster, String schema, TableDescriptor table) {
    return scan(cluster, rowType(cluster, table), table, schema, table.name());
  }

  public static RelDataType rowType(RelOptCluster cluster, TableDescriptor table) {
    TypeFactory types = (TypeFactory) cluster.getTypeFactory();
    return ROW_TYPES.computeIfAbsent(
        table,
        _ -> {
          RelDataTypeFactory.Builder row = types.builder();
          for (ColumnDescriptor column : table.publicColumns()) {
            row.add(column.name(), types.type(column.type(), column.nullable()));
          }
          return row.build();
        });
  }

  public static TableScan of(RelOptCluster cluster, SystemRelation table) {
    TypeFactory types = (TypeFactory) cluster.getTypeFactory();
    RelDataTypeFactory.Builder row = types.builder();
    for (SystemColumn column : table.columns()) {
      row.add(column.name(), types.type(column.type(), column.nullable()));
    }
    return scan(cluster, row.build(), table, table.schema(), table.name());
  }

  public static TableScan of(RelOptCluster cluster, PastTable table) {
    TypeFactory types = (TypeFactory) cluster.getTypeFactory();
    RelDataTypeFactory.Builder row = types.builder();
    for (PastTable.Field field : table.fields()) {
      row.add(field.name(), types.type(field.type(), field.nullable()));
    }
    return scan(cluster, row.build(), table, "", table.name());
  }

  public static TableScan of(RelOptCluster cluster, StoredRows rows) {
    RelDataType row = ((TypeFactory) cluster.getTypeFactory()).row(rows.columns(), rows.types());
    return scan(cluster, row, rows, StoredRows.SCHEMA, rows.name());
  }

  /// Scans the rows that a step of the statement stored.
  public static TableScan of(RelOptCluster cluster, String step, RelDataType row) {
    List<SqlType> types =
        row.getFieldList().stream().map(it -> TypeFactory.sqlType(it.getType())).toList();
    return scan(
        cluster, row, new StoredRows(step, row.getFieldNames(), types), StoredRows.SCHEMA, step);
  }

  public static RelOptTable workingTable(String name, RelDataType row) {
    return RelOptTableImpl.create(
        null, row, new ListTransientTable(name, row), ImmutableList.of(name));
  }

  public static TableScan of(RelOptCluster cluster, RelOptTable table) {
    return new LogicalTableScan(cluster, cluster.traitSet(), List.of(), table);
  }

  private static TableScan scan(
      RelOptCluster cluster, RelDataType row, Object source, String schema, String name) {
    return of(
        cluster,
        RelOptTableImpl.create(null, row, new Source(row, source), ImmutableList.of(schema, name)));
  }

  private static final class Source extends AbstractTable implements TranslatableTable {
    private final RelDataType row;
    private final Object source;

    Source(RelDataType row, Object source) {
      this.row = row;
      this.source = source;
    }

    @Override
    public RelDataType getRowType(RelDataTypeFactory types) {
      return row;
    }

    @Override
    public RelNode toRel(RelOptTable.ToRelContext context, RelOptTable table) {
      return of(context.getCluster(), table);
    }

    @Override
    public <C> @Nullable C unwrap(Class<C> wanted) {
      return wanted.isInstance(source) ? wanted.cast(source) : super.unwrap(wanted);
    }
  }
}
