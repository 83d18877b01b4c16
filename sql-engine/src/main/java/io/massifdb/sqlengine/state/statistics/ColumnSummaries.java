package io.massifdb.sqlengine.state.statistics;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.planner.statistics.ValueKey;
import io.massifdb.systemcatalog.state.StatisticsPort.ColumnSummary;
import java.util.ArrayList;
import java.util.List;

/// Converts the planner's statistics for `pg_stats`, decoding keys into values.
public final class ColumnSummaries {
  private ColumnSummaries() {}

  public static List<ColumnSummary> of(TableDescriptor table, TableStatistics statistics) {
    List<ColumnSummary> summaries = new ArrayList<>();
    for (ColumnDescriptor column : table.visibleColumns()) {
      ColumnStatistics known = statistics.column(column.id());
      if (known != null) {
        summaries.add(of(column, known));
      }
    }
    return summaries;
  }

  /// Only a prefix of a long value is stored, so such a value is left out, as is a histogram that
  /// contains one.
  private static ColumnSummary of(ColumnDescriptor column, ColumnStatistics known) {
    List<Object> common = new ArrayList<>();
    List<Double> frequencies = new ArrayList<>();
    for (ColumnStatistics.CommonValue each : known.common()) {
      Object value = ValueKey.value(each.key(), column.type());
      if (value != null) {
        common.add(value);
        frequencies.add(each.fraction());
      }
    }
    List<Object> bounds = new ArrayList<>();
    for (byte[] key : known.bounds()) {
      Object value = ValueKey.value(key, column.type());
      if (value != null) {
        bounds.add(value);
      }
    }
    boolean whole = bounds.size() == known.bounds().size() && bounds.size() > 1;
    return new ColumnSummary(
        column,
        known.nullFraction(),
        known.distinct(),
        known.correlation(),
        common,
        frequencies,
        whole ? bounds : List.of());
  }
}
