package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Failures;
import io.massifdb.planner.algebra.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/// Takes the conditions that read an outer row out of a relation made of filters, projections,
/// joins and groups. Columns that they need are carried up behind those that the relation has.
final class Lifting {
  private final CorrelationId outer;
  private final RexBuilder builder;
  private final BiPredicate<Sort, RelNode> mayRank;

  /// @param mayRank whether a sort is allowed and worthwhile over all rows of its lifted input
  Lifting(CorrelationId outer, RexBuilder builder, BiPredicate<Sort, RelNode> mayRank) {
    this.mayRank = mayRank;
    this.outer = outer;
    this.builder = builder;
  }

  /// Returns null if the outer row is read by something that cannot be lifted.
  @Nullable Uncorrelated of(RelNode node) {
    if (!readsOuter(node)) {
      return new Uncorrelated(node, List.of());
    }
    return switch (node) {
      case LogicalFilter filter -> filter(filter);
      case LogicalProject project -> project(project);
      case LogicalJoin join when join.getJoinType() == JoinRelType.INNER -> join(join);
      case LogicalJoin join when !join.getJoinType().generatesNullsOnLeft() -> keptSide(join);
      case Aggregate groups when Aggregate.isSimple(groups) && groups.getGroupCount() > 0 -> {
        Uncorrelated input = of(groups.getInput());
        yield input == null ? null : KeyedGroups.of(groups, input);
      }
      // Once ranked, the sort also runs for rows that no outer row needs, so it must not fail.
      case Sort sort when !Failures.mayFail(sort) -> {
        Uncorrelated input = of(sort.getInput());
        yield input != null && mayRank.test(sort, input.node()) ? KeyedRanks.of(sort, input) : null;
      }
      default -> null;
    };
  }

  private boolean readsOuter(RelNode node) {
    return Trees.variables(node).contains(outer);
  }

  private boolean readsOuter(RexNode node) {
    return Trees.variables(node).contains(outer);
  }

  private @Nullable Uncorrelated filter(LogicalFilter filter) {
    Uncorrelated input = of(filter.getInput());
    if (input == null || !RexUtil.isDeterministic(filter.getCondition())) {
      return null;
    }
    List<RexNode> lifted = new ArrayList<>(input.conditions());
    RelNode rows = split(input.node(), filter.getCondition(), lifted);
    return isGuardedByOuterRow(lifted) ? null : new Uncorrelated(rows, lifted);
  }

  /// A condition on the outer row alone is tested before the others, which may rely on it. A join
  /// would compute its keys first.
  private static boolean isGuardedByOuterRow(List<RexNode> conditions) {
    return conditions.stream().anyMatch(Failures::needsGuard)
        && conditions.stream().anyMatch(it -> !Trees.anyPart(it, RexInputRef.class::isInstance));
  }

  /// Moves the correlated conjuncts to `lifted`, and returns the input filtered by the others.
  private RelNode split(RelNode input, RexNode condition, List<RexNode> lifted) {
    List<RexNode> own = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      (readsOuter(conjunct) ? lifted : own).add(conjunct);
    }
    return own.isEmpty()
        ? input
        : LogicalFilter.create(input, RexUtil.composeConjunction(builder, own));
  }

  private @Nullable Uncorrelated project(LogicalProject project) {
    Uncorrelated input = of(project.getInput());
    if (input == null
        || project.getProjects().stream().anyMatch(this::readsOuter)
        || RexOver.containsOver(project.getProjects(), null)
        || !project.getProjects().stream().allMatch(RexUtil::isDeterministic)
        // Without the conditions it would be computed for rows that no outer row asks for.
        || project.getProjects().stream().anyMatch(Failures::needsGuard)) {
      return null;
    }
    List<RexNode> columns = new ArrayList<>(project.getProjects());
    RexShuttle carry =
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef ref) {
            int known = columns.indexOf(ref);
            if (known < 0) {
              columns.add(ref);
            }
            return new RexInputRef(known < 0 ? columns.size() - 1 : known, ref.getType());
          }
        };
    List<RexNode> conditions = carry.apply(input.conditions());
    return new Uncorrelated(Trees.project(input.node(), columns), conditions);
  }

  private @Nullable Uncorrelated join(LogicalJoin join) {
    Uncorrelated left = of(join.getLeft());
    Uncorrelated right = of(join.getRight());
    if (left == null || right == null || !RexUtil.isDeterministic(join.getCondition())) {
      return null;
    }
    int leftOwn = join.getLeft().getRowType().getFieldCount();
    int rightOwn = join.getRight().getRowType().getFieldCount();
    int leftAll = left.node().getRowType().getFieldCount();
    int rightAll = right.node().getRowType().getFieldCount();
    RelNode pairs =
        LogicalJoin.create(
            left.node(),
            right.node(),
            List.of(),
            builder.makeLiteral(true),
            Set.of(),
            JoinRelType.INNER);
    // The columns that were there before, then those that were carried.
    List<Integer> order = new ArrayList<>();
    add(order, 0, leftOwn);
    add(order, leftAll, leftAll + rightOwn);
    add(order, leftOwn, leftAll);
    add(order, leftAll + rightOwn, leftAll + rightAll);
    List<RexNode> columns =
        order.stream().map(index -> (RexNode) RexInputRef.of(index, pairs.getRowType())).toList();
    RelNode ordered = Trees.project(pairs, columns);
    List<RexNode> lifted = new ArrayList<>();
    left.conditions().forEach(condition -> lifted.add(moved(condition, order, 0)));
    right.conditions().forEach(condition -> lifted.add(moved(condition, order, leftAll)));
    return new Uncorrelated(split(ordered, join.getCondition(), lifted), lifted);
  }

  /// The left rows of a left, semi or anti join may be filtered after it as well.
  private @Nullable Uncorrelated keptSide(LogicalJoin join) {
    Uncorrelated left = of(join.getLeft());
    if (left == null || readsOuter(join.getRight()) || readsOuter(join.getCondition())) {
      return null;
    }
    int own = join.getLeft().getRowType().getFieldCount();
    int all = left.node().getRowType().getFieldCount();
    RelNode pairs =
        LogicalJoin.create(
            left.node(),
            join.getRight(),
            join.getHints(),
            RexUtil.shift(join.getCondition(), own, all - own),
            Set.of(),
            join.getJoinType());
    List<Integer> order = new ArrayList<>();
    add(order, 0, own);
    add(order, all, pairs.getRowType().getFieldCount());
    add(order, own, all);
    return new Uncorrelated(
        Trees.project(
            pairs, order.stream().map(index -> builder.makeInputRef(pairs, index)).toList()),
        left.conditions().stream().map(condition -> moved(condition, order, 0)).toList());
  }

  private static void add(List<Integer> order, int from, int end) {
    for (int i = from; i < end; i++) {
      order.add(i);
    }
  }

  private static RexNode moved(RexNode condition, List<Integer> order, int offset) {
    return condition.accept(
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef ref) {
            return new RexInputRef(order.indexOf(ref.getIndex() + offset), ref.getType());
          }
        });
  }
}
