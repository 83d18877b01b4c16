package io.massifdb.planner.phase;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.decorrelate.DecorrelateRule;
import io.massifdb.planner.decorrelate.ExistsToSemiJoinRule;
import io.massifdb.planner.decorrelate.FilterOuterRowsRule;
import io.massifdb.planner.decorrelate.GuardedSubQueryRule;
import io.massifdb.planner.decorrelate.InToJoinRule;
import io.massifdb.planner.decorrelate.NestedOperandRule;
import io.massifdb.planner.decorrelate.NotInToAntiJoinRule;
import io.massifdb.planner.decorrelate.OuterSideSubQueryRule;
import io.massifdb.planner.decorrelate.ProjectSubQueryRule;
import io.massifdb.planner.decorrelate.RowMembershipRule;
import io.massifdb.planner.decorrelate.SimplifyExistsRule;
import io.massifdb.planner.decorrelate.SubQueryRule;
import io.massifdb.planner.decorrelate.WindowSubQueryRule;
import io.massifdb.planner.locking.LockPlacement;
import io.massifdb.planner.rule.CalciteRules;
import io.massifdb.planner.rule.EarlyLimitRule;
import io.massifdb.planner.rule.FilteredArgumentRule;
import io.massifdb.planner.rule.OuterToAntiJoinRule;
import io.massifdb.planner.rule.QueryEmbeddingRule;
import io.massifdb.planner.rule.VolatileAfterSortRule;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.rules.SubQueryRemoveRule;

/// Logical optimisation: the phases in their order, each with its rules.
public final class Phases {
  /// Fixes for which rows, and how often, expressions are evaluated, while the tree still has the
  /// form of the statement.
  private static final Phase EVALUATION_ORDER =
      new Phase(
          "evaluation order",
          new VolatileAfterSortRule(),
          new EarlyLimitRule(),
          new FilteredArgumentRule());

  private static final Phase SEARCHES = new Phase("searches", new QueryEmbeddingRule());

  /// Shields subqueries that may fail or are volatile from the later rules.
  private static final Phase GUARDS =
      new Phase(
          "guards",
          new OuterSideSubQueryRule(),
          new SimplifyExistsRule(),
          new GuardedSubQueryRule());

  private static final Phase SEMI_JOINS =
      new Phase(
          "semi joins", new InToJoinRule(), new NotInToAntiJoinRule(), new ExistsToSemiJoinRule());

  /// Removes all remaining subqueries. Our rules come first and rewrite the forms that Calcite's
  /// get wrong.
  private static final Phase SUB_QUERIES =
      new Phase(
          "sub-queries",
          new NestedOperandRule(),
          new RowMembershipRule(),
          new WindowSubQueryRule(),
          new ProjectSubQueryRule(),
          new SubQueryRule(SubQueryRemoveRule.Config.FILTER),
          new SubQueryRule(SubQueryRemoveRule.Config.JOIN));

  private static final Phase OUTER_ROWS = new Phase("outer rows", new FilterOuterRowsRule());

  private static final Phase SIMPLIFICATION =
      new Phase("simplification", new OuterToAntiJoinRule(), CalciteRules.PROJECT_MERGE);

  private final boolean decorrelates;
  private final Consumer<String> trace;

  /// @param decorrelates false makes every correlated subquery run for each outer row
  /// @param trace receives `phase: rule` for each change
  public Phases(boolean decorrelates, Consumer<String> trace) {
    this.decorrelates = decorrelates;
    this.trace = trace;
  }

  public static List<String> ruleNames() {
    return Stream.of(
            EVALUATION_ORDER,
            SEARCHES,
            GUARDS,
            SEMI_JOINS,
            SUB_QUERIES,
            OUTER_ROWS,
            decorrelation(_ -> 0),
            SIMPLIFICATION)
        .flatMap(phase -> phase.rules().stream().map(Phase::name))
        .distinct()
        .toList();
  }

  private static Phase decorrelation(ToDoubleFunction<RelNode> costs) {
    return new Phase("decorrelation", new DecorrelateRule(costs));
  }

  /// @param costs gives the total cost of the best plan for a tree without sub-queries
  public RelNode optimize(RelNode root, ToDoubleFunction<RelNode> costs) {
    Survey tree = EVALUATION_ORDER.apply(new Survey(root), trace);
    if (Each.any(tree.nodes(), it -> it instanceof LockingScan scan && !scan.isDeferred())) {
      tree = new Survey(LockPlacement.placed(tree.root()));
    }
    if (tree.hasSubQueries()) {
      tree = GUARDS.apply(SEARCHES.apply(tree, trace), trace);
      tree = decorrelates ? SEMI_JOINS.apply(tree, trace) : tree;
      tree = SUB_QUERIES.apply(tree, trace);
    }
    if (decorrelates && Each.any(tree.nodes(), Correlate.class::isInstance)) {
      tree = OUTER_ROWS.apply(tree, trace);
      tree = decorrelation(costs).apply(tree, trace);
    }
    return SIMPLIFICATION.apply(tree, trace).root();
  }

  /// Only removes the subqueries, for the retest of a locked row, which gains nothing from joins.
  /// Its pins may hold NULL whatever their types say, so it is not simplified.
  public RelNode withoutSubQueries(RelNode root) {
    Survey tree = new Survey(root);
    return tree.hasSubQueries()
        ? SUB_QUERIES.apply(GUARDS.apply(tree, _ -> {}), _ -> {}).root()
        : root;
  }
}
