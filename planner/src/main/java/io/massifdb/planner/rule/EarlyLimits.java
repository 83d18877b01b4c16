package io.massifdb.planner.rule;

import io.massifdb.planner.decorrelate.Decorrelation;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexInputRef;

/// `SELECT …, (SELECT …) FROM a ORDER BY a.x LIMIT n` picks its rows first, so that the sub-queries
/// are computed for one page and not for the table.

public final class EarlyLimits {
  private EarlyLimits() {}

  /// The node itself if it has another form.
  public static RelNode rewrite(RelNode node) {
    if (!(node instanceof LogicalSort sort)
        || sort.fetch == null
        || !(sort.getInput() instanceof LogicalProject project)
        || project.getVariablesSet().isEmpty()
        || project.containsOver()
        || Decorrelation.locks(project)) {
      return node;
    }
    List<RelFieldCollation> keys = new ArrayList<>();
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      if (!(project.getProjects().get(key.getFieldIndex()) instanceof RexInputRef column)) {
        return node;
      }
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
