package io.massifdb.planner.locking;

import io.massifdb.planner.algebra.Once;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/// Prepares the subqueries below a lock. A retest reruns those that read the row; the others keep
/// their results.
final class SubQueries {
  private SubQueries() {}

  static RexNode placed(RexNode value) {
    return value.accept(shuttle(it -> it.clone(LockPlacement.placed(it.rel))));
  }

  /// A query that locks or is volatile might give other rows the second time, so both tests share
  /// one run of it.
  static RexNode forBothTests(RexNode value) {
    return placed(
        value.accept(
            shuttle(
                closed(query -> {
                  if (!hasEffects(query.rel)) {
                    return query;
                  }
                  int id = -1 - query.rel.getCluster().createCorrel().getId();
                  return query.clone(
                      new SharedScan(
                          new SharedScan.Query(
                              id, "sub-query", rowsRead(query), Volatility.isVolatile(query.rel))));
                }))));
  }

  /// Makes all retests share one run. The projection is needed because a bare [Once] would count as
  /// already guarded.
  static RexNode forRetest(RexNode value) {
    return value.accept(
        shuttle(
            closed(query -> {
              RelNode once = new Once(rowsRead(query));
              return query.clone(Trees.project(once, Trees.columns(once)));
            })));
  }

  static boolean hasEffects(RelNode rows) {
    return Volatility.isVolatile(rows) || locks(rows);
  }

  private static boolean locks(RelNode rows) {
    return Trees.anyNode(
        rows, node -> node instanceof LockingScan || Trees.hasSubQuery(node, it -> locks(it.rel)));
  }

  private static RelNode rowsRead(RexSubQuery query) {
    if (!query.isA(SqlKind.EXISTS)) {
      return query.rel;
    }
    RelNode rows = query.rel instanceof Project unread ? unread.getInput() : query.rel;
    return Trees.firstRow(
        Trees.project(rows, List.of(rows.getCluster().getRexBuilder().makeLiteral(true))));
  }

  /// Applies the change to the outermost queries that read no outer row.
  private static UnaryOperator<RexSubQuery> closed(UnaryOperator<RexSubQuery> change) {
    return query ->
        Trees.isClosed(query.rel)
            ? change.apply(query)
            : query.clone(throughout(query.rel, closed(change)));
  }

  private static RelNode throughout(RelNode node, UnaryOperator<RexSubQuery> change) {
    return mapped(Trees.withInputs(node, it -> throughout(it, change)), change);
  }

  static RelNode mapped(RelNode node, UnaryOperator<RexSubQuery> change) {
    return Trees.hasSubQuery(node) ? node.accept(shuttle(change)) : node;
  }

  private static RexShuttle shuttle(UnaryOperator<RexSubQuery> change) {
    return new RexShuttle() {
      @Override
      public RexNode visitSubQuery(RexSubQuery query) {
        return change.apply((RexSubQuery) super.visitSubQuery(query));
      }
    };
  }
}
