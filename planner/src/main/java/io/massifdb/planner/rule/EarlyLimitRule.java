package io.massifdb.planner.rule;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexInputRef;

/// `SELECT …, (SELECT …) FROM a ORDER BY a.x LIMIT n` picks its rows first, so that correlated
/// sub-queries are computed for one page and not for the table.
public final class EarlyLimitRule extends RewriteRule<LogicalSort> {
  public EarlyLimitRule() {
    super(LogicalSort.class, EarlyLimitRule::applies);
  }

  private static boolean applies(Sort sort) {
    return sort.fetch != null
        && sort.getInput().stripped() instanceof Project project
        && !project.getVariablesSet().isEmpty()
        && !project.containsOver()
        && !Trees.locks(project)
        // Rows that an OFFSET skips must make their volatile calls too.
        && (sort.offset == null || project.getProjects().stream().noneMatch(Volatility::isVolatile))
        && sort.getCollation().getKeys().stream()
            .allMatch(key -> project.getProjects().get(key) instanceof RexInputRef);
  }

  @Override
  protected RelNode rewrite(LogicalSort sort) {
    Project project = (Project) sort.getInput().stripped();
    List<RelFieldCollation> keys = new ArrayList<>();
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      RexInputRef column = (RexInputRef) project.getProjects().get(key.getFieldIndex());
      keys.add(key.withFieldIndex(column.getIndex()));
    }
    RelNode page =
        LogicalSort.create(project.getInput(), RelCollations.of(keys), sort.offset, sort.fetch);
    RelNode computed = project.copy(project.getTraitSet(), List.of(page));
    // The joins that the sub-queries become keep no order.
    return keys.isEmpty()
        ? computed
        : LogicalSort.create(computed, sort.getCollation(), null, null);
  }
}
