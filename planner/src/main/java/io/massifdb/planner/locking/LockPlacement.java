package io.massifdb.planner.locking;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.MergeChoice;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;

/// Lifts locks above joins and subqueries, so that unmatched rows are not locked and tables can be
/// read by their best access path. It runs before subqueries become joins, because a retest keeps
/// the rows of joined tables but runs subqueries again.
public final class LockPlacement {
  private LockPlacement() {}

  /// The tree with [LockedRows] wherever it needs them, in its sub-queries too.
  public static RelNode placed(RelNode node) {
    if (node instanceof MergeChoice choice) {
      return above(choice.getInput(), true);
    }
    if (holdsLock(node, false) && combines(node)) {
      return above(node);
    }
    return SubQueries.mapped(
        Trees.withInputs(node, LockPlacement::placed), it -> it.clone(placed(it.rel)));
  }

  /// Lifts the locks that the node [holds][#holdsLock] above it.
  public static LockedRows above(RelNode node) {
    return above(node, false);
  }

  private static LockedRows above(RelNode node, boolean ofMerge) {
    Candidates all = Candidates.of(node);
    return new LockedRows(all.rows(), node.getRowType(), all.retest(), all.pins(), ofMerge);
  }

  /// Whether the node has a scan whose lock can be taken above it. A sub-query on the padded side
  /// of an outer join keeps its locks, since a row that it skips must leave a padded one.
  public static boolean holdsLock(RelNode node, boolean padded) {
    Work.checkpoint();
    return switch (node) {
      case LockingScan scan -> !scan.isDeferred();
      case Filter _, SecurityBarrier _ -> holdsLock(node.getInput(0), padded);
      case Project project ->
          !padded && !project.containsOver() && holdsLock(project.getInput(), false);
      case Join _, Correlate _ ->
          kind(node).projectsRight()
              && (holdsLock(node.getInput(0), padded || kind(node).generatesNullsOnLeft())
                  || holdsLock(node.getInput(1), padded || kind(node).generatesNullsOnRight()));
      default -> false;
    };
  }

  static JoinRelType kind(RelNode join) {
    return join instanceof Correlate lateral ? lateral.getJoinType() : ((Join) join).getJoinType();
  }

  /// Whether the node joins or has subqueries. Plain conditions from above are pushed down to the
  /// candidates anyway, but not through a barrier.
  private static boolean combines(RelNode node) {
    return node instanceof SecurityBarrier
        ? Trees.anyNode(node, LockPlacement::readsOthers)
        : readsOthers(node);
  }

  private static boolean readsOthers(RelNode node) {
    return node instanceof Join || node instanceof Correlate || Trees.hasSubQuery(node);
  }
}
