package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.state.StatisticsPort.ColumnSummary;
import io.massifdb.systemcatalog.table.ListedTable;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_stats`: what the planner knows of the columns that the user may read. Values are text.
final class PgStats extends ListedTable {
  /// Above this ratio of distinct values to rows, PostgreSQL reports `n_distinct` as a negative
  /// fraction.
  private static final double GROWING_SHARE = 0.1;

  PgStats() {
    super("pg_stats");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    Rights rights = database.context().rights();
    EvaluationContext session = database.state().values();
    for (TableDescriptor table : database.tables()) {
      long tableRows = database.state().estimatedRows(table.id());
      if (tableRows <= 0
          || rights.isSubjectToPolicies(table)
          || !rights.mayOnAnyColumn("select", table)) {
        continue;
      }
      for (ColumnSummary summary : database.state().statistics().columns(table)) {
        int id = summary.column().id();
        // With the target 0, PostgreSQL keeps a column's values out of the statistics.
        if (rights.mayOnColumn("select", table, id)
            && table.declarations().column(id).statisticsTarget() != 0) {
          RowSet.Row row =
              rows.add()
                  .set("schemaname", database.schemaName(table.schemaId()))
                  .set("tablename", table.name());
          fill(row, summary, tableRows, session);
        }
      }
    }
  }

  private static void fill(
      RowSet.Row row, ColumnSummary summary, long tableRows, EvaluationContext session) {
    SqlType type = summary.column().type();
    long width = TypeCatalog.of(type).length();
    double share = Math.min(1, summary.distinct() / tableRows);
    List<Double> frequencies = summary.frequencies().stream().map(PgStats::real).toList();
    row.set("attname", summary.column().name())
        .set("inherited", false)
        .set("null_frac", real(summary.nullFraction()))
        .set("avg_width", width > 0 ? (Object) width : null)
        .set("n_distinct", real(share > GROWING_SHARE ? -share : summary.distinct()))
        .set("most_common_vals", texts(summary.common(), type, session))
        .set(
            "most_common_freqs",
            frequencies.isEmpty() ? null : ArrayValue.of(SqlType.FLOAT4, frequencies))
        .set("histogram_bounds", texts(summary.bounds(), type, session))
        .set("correlation", summary.distinct() < 2 ? null : (Object) real(summary.correlation()));
  }

  private static double real(double value) {
    return (float) value;
  }

  private static @Nullable ArrayValue texts(
      List<Object> values, SqlType type, EvaluationContext session) {
    return values.isEmpty()
        ? null
        : ArrayValue.of(
            SqlType.TEXT, values.stream().map(it -> TextFormat.format(it, type, session)).toList());
  }
}
