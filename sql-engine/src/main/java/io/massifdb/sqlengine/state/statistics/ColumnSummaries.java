package io.massifdb.sqlengine.state.statistics;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.planner.statistics.ValueKey;
import io.massifdb.systemcatalog.state.StatisticsPort.ColumnSummary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Converts the planner's statistics for `pg_stats`, decoding keys into values, and back.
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

  /// The bounds are sorted again, because their source may have had another collation.
  public static ColumnStatistics encoded(ColumnSummary summary) {
    SqlType type = summary.column().type();
    List<ColumnStatistics.CommonValue> common = new ArrayList<>();
    for (int i = 0; i < summary.common().size(); i++) {
      byte[] key = ValueKey.of(summary.common().get(i), type);
      if (key != null) {
        common.add(new ColumnStatistics.CommonValue(key, summary.frequencies().get(i)));
      }
    }
    List<byte[]> bounds =
        summary.bounds().stream()
            .flatMap(value -> Stream.ofNullable(ValueKey.of(value, type)))
            .sorted(Arrays::compareUnsigned)
            .toList();
    return new ColumnStatistics(
        summary.nullFraction(), summary.distinct(), summary.correlation(), common, bounds);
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
