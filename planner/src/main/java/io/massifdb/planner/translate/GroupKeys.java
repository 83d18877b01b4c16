package io.massifdb.planner.translate;

import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.algebra.Hints;
import io.massifdb.planner.plan.ExpressionTree;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.util.ImmutableBitSet;

/// Finds the conditions over the keys of an aggregate that may be tested before grouping.
final class GroupKeys {
  private GroupKeys() {}

  /// Whether the condition keeps or drops whole groups.
  static boolean decideWholeGroups(Aggregate aggregate, Expression condition) {
    return aggregate.getGroupSets().size() == 1
        && ExpressionTree.touchesOnly(condition, 0, aggregate.getGroupCount())
        && (EqualValues.treatsAlike(condition)
            || EqualValues.treatsAlike(condition, key -> isCopied(aggregate, key)));
  }

  /// Whether all rows of a group have this key from one row, so that it has one form in the group.
  /// That holds for the columns of a table whose primary key is among the keys.
  private static boolean isCopied(Aggregate aggregate, int key) {
    ImmutableBitSet keys = aggregate.getGroupSet();
    return aggregate.getHints().contains(Hints.LAST_KEY_DECIDES)
        || comesFromOneRow(aggregate.getInput(), keys.nth(key), keys);
  }

  private static boolean comesFromOneRow(RelNode node, int column, ImmutableBitSet keys) {
    return switch (node) {
      case Filter filter -> comesFromOneRow(filter.getInput(), column, keys);
      case Project project when project.getProjects().get(column) instanceof RexInputRef source -> {
        ImmutableBitSet.Builder sources = ImmutableBitSet.builder();
        for (int key : keys) {
          if (project.getProjects().get(key) instanceof RexInputRef it) {
            sources.set(it.getIndex());
          }
        }
        yield comesFromOneRow(project.getInput(), source.getIndex(), sources.build());
      }
      case Join join -> {
        int width = join.getLeft().getRowType().getFieldCount();
        ImmutableBitSet left = keys.intersect(ImmutableBitSet.range(width));
        yield column < width
            ? comesFromOneRow(join.getLeft(), column, left)
            : comesFromOneRow(join.getRight(), column - width, keys.except(left).shift(-width));
      }
      default ->
          Boolean.TRUE.equals(node.getCluster().getMetadataQuery().areColumnsUnique(node, keys));
    };
  }
}
