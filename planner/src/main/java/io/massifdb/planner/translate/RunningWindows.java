package io.massifdb.planner.translate;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.piece.FirstRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexWindow;
import org.jspecify.annotations.Nullable;

/// Recognizes window functions whose result for a row depends on no later row, such as `row_number`
/// and running sums. The first results then need only the first rows.
///
/// @param order the order that all the windows share
/// @param needsPeers whether a result depends on the later rows that tie with its row
record RunningWindows(List<FirstRows.Key> order, boolean needsPeers) {
  /// Null unless all windows of the projection are running ones, in one order and over a single
  /// partition.
  ///
  /// @param conditions those that the input has passed
  static @Nullable RunningWindows of(
      Project project, List<Expression> conditions, Function<RexNode, Expression> translation) {
    List<RexOver> calls = new ArrayList<>();
    RexShuttle collector =
        new RexShuttle() {
          @Override
          public RexNode visitOver(RexOver over) {
            calls.add(over);
            return over;
          }
        };
    project.getProjects().forEach(it -> it.accept(collector));
    RexWindow window = calls.getFirst().getWindow();
    boolean running =
        Each.all(
            calls,
            call ->
                call.getWindow().orderKeys.equals(window.orderKeys)
                    && Each.all(
                        call.getWindow().partitionKeys,
                        key -> FixedValues.isFixed(translation.apply(key), conditions))
                    && (isByRow(call) || isByPeers(call)));
    return running
        ? new RunningWindows(
            WindowTranslator.orderKeys(window, translation),
            !Each.all(calls, RunningWindows::isByRow))
        : null;
  }

  static String name(RexOver call) {
    return call.getOperator().getName().toLowerCase(Locale.ROOT);
  }

  private static boolean isByRow(RexOver call) {
    return switch (name(call)) {
      case "row_number", "rank", "dense_rank" -> true;
      case "lag" -> call.getOperands().size() == 1;
      default -> isByPeers(call) && WindowTranslator.countsRows(call.getWindow());
    };
  }

  /// Excludes the functions that ignore their frame and may look ahead.
  private static boolean isByPeers(RexOver call) {
    return !Set.of("lag", "lead", "ntile", "percent_rank", "cume_dist").contains(name(call))
        && WindowTranslator.isCurrentRow(call.getWindow().getUpperBound());
  }
}
