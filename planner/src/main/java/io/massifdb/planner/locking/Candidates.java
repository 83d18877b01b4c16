package io.massifdb.planner.locking;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Gate;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/// A part of a query below its locks, in two forms: one finds the candidate rows, and one retests a
/// row that changed before it was locked.
///
/// @param rows finds the rows without locking them, and also delivers the columns of the pins
/// @param shown the indexes of the part's own columns in `rows`
/// @param retest the same part over one row of each table
record Candidates(RelNode rows, List<Integer> shown, RelNode retest, List<PinnedRow> pins) {
  /// The context of a part.
  ///
  /// @param padded whether an outer join above may replace the part by NULLs
  /// @param hidden whether a security barrier is above it
  /// @param lateral the rows of lateral joins that it may read
  private record Context(boolean padded, boolean hidden, Set<CorrelationId> lateral) {
    Context side(boolean pads, Set<CorrelationId> more) {
      Set<CorrelationId> all = new HashSet<>(lateral);
      all.addAll(more);
      return new Context(padded || pads, hidden, all);
    }
  }

  private Candidates(RelNode rows, RelNode retest, List<PinnedRow> pins) {
    this(rows, IntStream.range(0, width(retest)).boxed().toList(), retest, pins);
  }

  /// The result has the node's own columns first.
  static Candidates of(RelNode node) {
    return of(node, new Context(false, false, Set.of())).inOrder();
  }

  private static Candidates of(RelNode node, Context around) {
    if (!LockPlacement.holdsLock(node, around.padded) && !followsLateralRow(node, around)) {
      PinnedRow pin = PinnedRow.of(node, null, false);
      return new Candidates(LockPlacement.placed(node), pin.inPlaceOf(node), List.of(pin));
    }
    return switch (node) {
      case LockingScan scan -> {
        PinnedRow pin = PinnedRow.of(scan, scan, around.padded);
        yield new Candidates(scan.deferred(), pin.inPlaceOf(scan), List.of(pin));
      }
      case SecurityBarrier barrier -> {
        Candidates input = of(barrier.getInput(), new Context(around.padded, true, around.lateral));
        yield new Candidates(
            new SecurityBarrier(input.rows),
            input.shown,
            new SecurityBarrier(input.retest),
            input.pins);
      }
      case Filter filter -> of(filter.getInput(), around).inOrder().filtered(filter, around.hidden);
      case Project project -> of(project.getInput(), around).inOrder().projected(project);
      default -> joined(node, around);
    };
  }

  /// A simple lateral sub-query is a join, whose conditions are tested again.
  private static boolean followsLateralRow(RelNode node, Context around) {
    boolean simple =
        switch (node) {
          case Filter _ -> true;
          case Project project ->
              !project.containsOver()
                  && !Volatility.isVolatile(project.getProjects())
                  && !Trees.locks(project);
          case Join join -> join.getJoinType() == JoinRelType.INNER;
          default -> false;
        };
    return simple
        && !around.lateral.isEmpty()
        && !Collections.disjoint(Trees.variables(node), around.lateral);
  }

  private Candidates filtered(Filter filter, boolean hidden) {
    PinnedRow old = PinnedRow.of(filter, null, false);
    List<RexNode> first = new ArrayList<>();
    List<RexNode> second = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
      // PostgreSQL does not turn the subqueries of a policy into joins either.
      RexNode same = hidden ? null : SemiJoinRetest.test(conjunct, filter, old);
      first.add(same == null ? SubQueries.forBothTests(conjunct) : SubQueries.placed(conjunct));
      second.add(SubQueries.forRetest(same == null ? first.getLast() : same));
    }
    return new Candidates(
        Trees.filter(rows, first, filter.getVariablesSet()),
        Trees.filter(retest, second, filter.getVariablesSet()),
        concat(pins, List.of(old)));
  }

  private Candidates projected(Project project) {
    List<RexNode> own = Each.map(project.getProjects(), SubQueries::forBothTests);
    List<RexNode> all = new ArrayList<>(own);
    List<String> names = new ArrayList<>(project.getRowType().getFieldNames());
    IntUnaryOperator carried =
        column -> {
          RexNode value = RexInputRef.of(column, rows.getRowType());
          if (!all.contains(value)) {
            all.add(value);
            names.add(rows.getRowType().getFieldNames().get(column));
          }
          return all.indexOf(value);
        };
    List<PinnedRow> moved = Each.map(pins, it -> it.moved(carried));
    return new Candidates(
        Trees.project(rows, all, names, project.getVariablesSet()),
        Trees.project(retest, Each.map(own, SubQueries::forRetest), project.getVariablesSet()),
        moved);
  }

  /// The columns stay where the join puts them: a projection between joins would fix their order.
  private static Candidates joined(RelNode node, Context around) {
    JoinRelType kind = LockPlacement.kind(node);
    Candidates left = of(node.getInput(0), around.side(kind.generatesNullsOnLeft(), Set.of()));
    Context ofRight = around.side(kind.generatesNullsOnRight(), node.getVariablesSet());
    Candidates right = of(node.getInput(1), ofRight);
    if (node instanceof Correlate) {
      left = left.inOrder();
    }
    if (kind.generatesNullsOnRight() && followsLateralRow(node.getInput(1), ofRight)) {
      right = right.onlyIfFound();
    }
    int offset = width(left.rows);
    List<Integer> shown = concat(left.shown, Each.map(right.shown, it -> it + offset));
    RelNode rows =
        node instanceof Join join
            ? join.copy(
                join.getTraitSet(),
                moved(join.getCondition(), shown),
                left.rows,
                right.rows,
                kind,
                false)
            : node.copy(node.getTraitSet(), List.of(left.rows, right.rows));
    return new Candidates(
        rows,
        shown,
        node.copy(node.getTraitSet(), List.of(left.retest, right.retest)),
        concat(left.pins, Each.map(right.pins, pin -> pin.moved(it -> it + offset))));
  }

  /// The NULLs that an outer join put in place of this part must not be taken for a row of it.
  private Candidates onlyIfFound() {
    RexBuilder builder = rows.getCluster().getRexBuilder();
    List<RexNode> mark = List.of(builder.makeLiteral(true));
    PinnedRow found = PinnedRow.of(Trees.project(rows, mark), null, false).moved(_ -> width(rows));
    return new Candidates(
        Trees.project(rows, concat(Trees.columns(rows), mark)),
        shown,
        new Gate(retest, builder.makeFieldAccess(found.row(), 0)),
        concat(pins, List.of(found)));
  }

  private Candidates inOrder() {
    if (IntStream.range(0, shown.size()).allMatch(i -> shown.get(i) == i)) {
      return this;
    }
    List<Integer> order =
        Stream.concat(shown.stream(), IntStream.range(0, width(rows)).boxed()).distinct().toList();
    return new Candidates(
        Trees.project(rows, Each.map(order, it -> RexInputRef.of(it, rows.getRowType()))),
        retest,
        Each.map(pins, it -> it.moved(order::indexOf)));
  }

  private static RexNode moved(RexNode condition, List<Integer> places) {
    return condition.accept(
        new RexShuttle() {
          @Override
          public RexNode visitInputRef(RexInputRef column) {
            return new RexInputRef(places.get(column.getIndex()), column.getType());
          }
        });
  }

  private static int width(RelNode node) {
    return node.getRowType().getFieldCount();
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
