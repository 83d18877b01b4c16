package io.massifdb.planner.rule;

import io.massifdb.planner.algebra.Trees;
import java.util.function.Predicate;
import org.apache.calcite.plan.Contexts;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelRule;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.tools.RelBuilderFactory;
import org.jspecify.annotations.Nullable;

/// A rule that replaces one node by an equivalent tree. It must not match its own result for ever,
/// and it must respect [Volatility].
///
/// @param <T> the class of the node
public abstract class RewriteRule<T extends RelNode> extends RelRule<RelRule.Config> {
  /// Disables Calcite's simplifier, which does not know our types, and the merging of projections,
  /// which could move a window function into a condition.
  public static final RelBuilderFactory BUILDER =
      RelBuilder.proto(Contexts.of(RelBuilder.Config.DEFAULT.withSimplify(false).withBloat(-1)));

  /// @param applies must be cheap, because it is called for every such node to skip phases without
  ///   a match. The node's inputs may or may not be Calcite's vertices ([Trees])
  protected RewriteRule(Class<T> kind, Predicate<T> applies) {
    super(
        new Settings(
            null, operand -> operand.operand(kind).predicate(applies).anyInputs(), BUILDER));
  }

  /// The same columns in the same order, though nullability may differ; null to leave the node.
  protected abstract @Nullable RelNode rewrite(T node);

  @Override
  public final void onMatch(RelOptRuleCall call) {
    T node = call.rel(0);
    RelNode result = rewrite(node);
    if (result != null) {
      boolean same = RelOptUtil.areRowTypesEqual(node.getRowType(), result.getRowType(), false);
      call.transformTo(same ? result : Trees.typed(result, node.getRowType().getFieldList()));
    }
  }

  /// Calcite generates its configurations with an annotation processor; ours all look alike.
  private record Settings(
      @Nullable String description,
      OperandTransform operandSupplier,
      RelBuilderFactory relBuilderFactory)
      implements RelRule.Config {
    @Override
    public RelOptRule toRule() {
      throw new AssertionError("our rules are made by their constructors");
    }

    @Override
    public RelRule.Config withRelBuilderFactory(RelBuilderFactory factory) {
      return new Settings(description, operandSupplier, factory);
    }

    @Override
    public RelRule.Config withDescription(@Nullable String text) {
      return new Settings(text, operandSupplier, relBuilderFactory);
    }

    @Override
    public RelRule.Config withOperandSupplier(OperandTransform transform) {
      return new Settings(description, transform, relBuilderFactory);
    }
  }
}
