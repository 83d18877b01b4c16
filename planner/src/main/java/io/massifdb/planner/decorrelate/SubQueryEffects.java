package io.massifdb.planner.decorrelate;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;

/// Decides which uncorrelated subqueries with side effects must not run before a row reaches them.
///
/// PostgreSQL runs one when its value is first needed. If the value is an index search key, that is
/// before the first row, so such a condition may still become a lookup. A condition over a join may
/// still be pushed down to its table.
final class SubQueryEffects {
  private SubQueryEffects() {}

  /// @param rows what the condition filters
  /// @param mayReadTwice whether IN can wait for those rows and still be a hash join
  static boolean waitsForRow(RexNode conjunct, RelNode rows, BooleanSupplier mayReadTwice) {
    return Trees.anyPart(
            conjunct, it -> it instanceof RexSubQuery query && canWait(query, mayReadTwice))
        && Trees.anyPart(conjunct, RexInputRef.class::isInstance)
        && !Trees.anyNode(rows, it -> it instanceof Join || it instanceof Correlate)
        && !searchesIndex(conjunct, rows);
  }

  /// Whether the subquery has an effect, and deferring it would not compare each row with all of
  /// the subquery's rows.
  static boolean canWait(RexSubQuery query, BooleanSupplier mayReadTwice) {
    return hasEffect(query)
        && Trees.isClosed(query.rel)
        && (query.operands.isEmpty() || hasOneRowAtMost(query.rel) || mayReadTwice.getAsBoolean());
  }

  /// A condition that reads no column is tested before any row, whatever the others say.
  static boolean precedesRows(RexNode conjunct) {
    return Trees.anyPart(conjunct, it -> it instanceof RexSubQuery && hasEffect(it))
        && !Trees.anyPart(
            conjunct,
            it ->
                it instanceof RexInputRef
                    || (it instanceof RexCall call && !call.getOperator().isDeterministic()));
  }

  private static boolean hasEffect(RexNode part) {
    if (part instanceof RexSubQuery query) {
      return Trees.anyNode(
          query.rel,
          node ->
              (node instanceof TableFunctionScan || node instanceof SharedScan)
                  ? Volatility.isVolatile(node)
                  : Trees.anyPart(Trees.expressions(node), SubQueryEffects::hasEffect));
    }
    return part instanceof RexCall call
        && call.getOperator() instanceof ResolvedOperator operator
        && operator.function().isVolatile()
        && operator.function().effect() != Effect.NONE;
  }

  private static boolean hasOneRowAtMost(RelNode rows) {
    return Boolean.TRUE.equals(
        rows.getCluster().getMetadataQuery().areColumnsUnique(rows, ImmutableBitSet.of()));
  }

  private static boolean searchesIndex(RexNode conjunct, RelNode rows) {
    return Trees.anyPart(
        conjunct, it -> it instanceof RexInputRef column && mayBeKey(rows, column.getIndex()));
  }

  private static boolean mayBeKey(RelNode vertex, int column) {
    RelNode node = vertex.stripped();
    return switch (node) {
      case TableScan scan -> {
        TableDescriptor table = scan.getTable().unwrap(TableDescriptor.class);
        yield table != null && isKey(table, table.publicColumns().get(column).id());
      }
      case Project project ->
          project.getProjects().get(column) instanceof RexInputRef source
              && mayBeKey(project.getInput(), source.getIndex());
      case Filter _, SecurityBarrier _, SetOp _ ->
          Each.any(node.getInputs(), it -> mayBeKey(it, column));
      default -> false;
    };
  }

  private static boolean isKey(TableDescriptor table, int columnId) {
    return table.allIndexes().stream()
        .flatMap(index -> index.columns().stream())
        .map(key -> table.column(key.columnId()))
        .anyMatch(key ->
            key.id() == columnId
                || StoredText.ownColumns(Objects.requireNonNullElse(key.defaultSql(), ""))
                    .contains(columnId));
  }
}
