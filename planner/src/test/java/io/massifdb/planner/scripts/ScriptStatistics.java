package io.massifdb.planner.scripts;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.ColumnStatistics.CommonValue;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.planner.statistics.ValueKey;
import io.massifdb.testkit.script.Directive;
import io.massifdb.testkit.script.Script;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// Statistics as a script states them, with a line for each column of which something is known:
///
/// ```
/// stats orders rows=1000
/// id distinct=1000 correlation=1 bounds=(1, 500, 1000)
/// status distinct=2 nulls=0.1 common=(done:0.8, open:0.1)
/// ```
///
/// `bounds` are those of the histogram's buckets. Only `distinct` is required.
final class ScriptStatistics implements Statistics {
  private static final Set<String> FIGURES =
      Set.of("distinct", "nulls", "correlation", "common", "bounds");

  private final Map<Long, TableStatistics> tables = new TreeMap<>();

  @Override
  public TableStatistics table(long tableId) {
    return tables.getOrDefault(tableId, TableStatistics.UNKNOWN);
  }

  void replace(TableDescriptor table, Directive stats) {
    requireOnly(Set.of(table.name(), "rows"), stats);
    Map<Integer, ColumnStatistics> columns = new TreeMap<>();
    for (String text : stats.input().lines().toList()) {
      // A column's line has the form of a directive's first.
      Directive line = Script.parse(table.name(), text + "\n----").directives().getFirst();
      ColumnDescriptor column = table.column(line.command()).orElseThrow();
      columns.put(column.id(), column(line, column.type()));
    }
    tables.put(
        table.id(),
        new TableStatistics(Double.parseDouble(stats.values("rows").getFirst()), columns));
  }

  private static ColumnStatistics column(Directive line, SqlType type) {
    requireOnly(FIGURES, line);
    return new ColumnStatistics(
        Double.parseDouble(line.value("nulls", "0")),
        Double.parseDouble(line.values("distinct").getFirst()),
        Double.parseDouble(line.value("correlation", "0")),
        line.values("common").stream().map(it -> common(it, type)).toList(),
        line.values("bounds").stream().map(it -> key(it, type)).toList());
  }

  private static CommonValue common(String text, SqlType type) {
    int colon = text.lastIndexOf(':');
    return new CommonValue(
        key(text.substring(0, colon), type), Double.parseDouble(text.substring(colon + 1)));
  }

  private static byte[] key(String text, SqlType type) {
    return Objects.requireNonNull(
        ValueKey.of(TextParser.parse(text, type, EvaluationContext.NONE), type));
  }

  private static void requireOnly(Set<String> keys, Directive directive) {
    for (Directive.Argument argument : directive.arguments()) {
      if (!keys.contains(argument.key())) {
        throw new IllegalArgumentException("no figure " + argument.key());
      }
    }
  }
}
