package io.massifdb.planner.rule;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;

/// Computes a volatile result that is not a sort key after the sort, as PostgreSQL does: `SELECT
/// nextval('s') FROM t ORDER BY a LIMIT 3` allocates three numbers, in the order of `a`.
public final class VolatileAfterSortRule extends RewriteRule<LogicalSort> {
  public VolatileAfterSortRule() {
    super(LogicalSort.class, VolatileAfterSortRule::applies);
  }

  private static boolean applies(Sort sort) {
    return !sort.getCollation().getKeys().isEmpty()
        && sort.getInput().stripped() instanceof Project project
        && Volatility.isVolatile(project.getProjects())
        && IntStream.range(0, project.getProjects().size())
            .anyMatch(it -> isLate(sort, project, it))
        && !isSorted(sort, project);
  }

  private static boolean isLate(Sort sort, Project project, int column) {
    RexNode value = project.getProjects().get(column);
    return Volatility.isVolatile(value) && !sort.getCollation().getKeys().contains(column);
  }

  /// Whether the sort only restores the order that the projection's input has.
  private static boolean isSorted(Sort sort, Project project) {
    if (sort.fetch != null || sort.offset != null) {
      return false;
    }
    List<RelFieldCollation> keys = new ArrayList<>();
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      if (!(project.getProjects().get(key.getFieldIndex()) instanceof RexInputRef column)) {
        return false;
      }
      keys.add(key.withFieldIndex(column.getIndex()));
    }
    return project.getInput().stripped() instanceof Sort below
        && below.getCollation().getFieldCollations().equals(keys);
  }

  @Override
  protected RelNode rewrite(LogicalSort sort) {
    Project project = (Project) sort.getInput().stripped();
    // The input's columns keep their places, where correlated sub-queries find them.
    List<RexNode> early = Trees.columns(project.getInput());
    RexShuttle windows =
        new RexShuttle() {
          @Override
          public RexNode visitOver(RexOver over) {
            return column(over, early);
          }
        };
    List<RexNode> late = new ArrayList<>();
    for (RexNode value : project.getProjects()) {
      late.add(isLate(sort, project, late.size()) ? value.accept(windows) : column(value, early));
    }
    List<RelFieldCollation> keys = new ArrayList<>();
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      keys.add(key.withFieldIndex(((RexInputRef) late.get(key.getFieldIndex())).getIndex()));
    }
    RelNode rows = Trees.project(project.getInput(), early, project.getVariablesSet());
    if (late.stream().anyMatch(Trees::hasSubQuery)) {
      // The joins that the sub-queries become keep no order.
      RelNode page = LogicalSort.create(rows, RelCollations.of(keys), sort.offset, sort.fetch);
      return LogicalSort.create(over(page, late, project), sort.getCollation(), null, null);
    }
    RelNode computed =
        over(LogicalSort.create(rows, RelCollations.of(keys), null, null), late, project);
    // Rows that an OFFSET skips are computed too.
    return sort.fetch == null && sort.offset == null
        ? computed
        : LogicalSort.create(computed, RelCollations.EMPTY, sort.offset, sort.fetch);
  }

  private static RexNode column(RexNode value, List<RexNode> early) {
    if (value instanceof RexInputRef) {
      return value;
    }
    early.add(value);
    return new RexInputRef(early.size() - 1, value.getType());
  }

  private static RelNode over(RelNode rows, List<RexNode> columns, Project original) {
    return original.copy(original.getTraitSet(), rows, columns, original.getRowType());
  }
}
