package io.massifdb.planner.decorrelate;

import io.massifdb.expression.collect.Each;
import io.massifdb.planner.algebra.Failures;
import io.massifdb.planner.algebra.Gate;
import io.massifdb.planner.algebra.Once;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.rule.RewriteRule;
import io.massifdb.sqlfrontend.algebra.LetCalls;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Makes subqueries that may fail or are volatile run only where and as often as in PostgreSQL. As
/// joins they would run for all rows, and some twice.
///
/// A guard is what precedes a subquery in CASE, COALESCE, AND or OR. It becomes a column of the
/// input, and the subquery another column that is computed behind a [Gate]. So `Project(a,
/// coalesce(x, (q)))` becomes `Project(Correlate(Project(a, x IS NULL AS g), Gate(outer.g, q) AS
/// v), coalesce(x, v))`.
///
/// An uncorrelated query still runs at most once ([Once]). Harmless subqueries are left to the
/// rules that make joins.
public final class GuardedSubQueryRule extends RewriteRule<SingleRel> {
  /// A gate may read the input a second time if the input has at most this many nodes.
  private static final int COPIED_NODES_MAX = 16;

  public GuardedSubQueryRule() {
    super(SingleRel.class, GuardedSubQueryRule::applies);
  }

  private static boolean applies(RelNode node) {
    return Trees.hasSubQuery(node)
        && switch (node) {
          case LogicalProject project ->
              Each.any(project.getProjects(), it -> needsLowering(it, false));
          case LogicalFilter filter -> {
            List<RexNode> conjuncts = conjuncts(filter);
            boolean others = hasPlainConjunct(conjuncts);
            yield Each.any(conjuncts, it -> needsLowering(it, others && isTestedLast(it, filter)));
          }
          default -> false;
        };
  }

  private static List<RexNode> conjuncts(Filter filter) {
    return RelOptUtil.conjunctions(filter.getCondition());
  }

  private static boolean hasPlainConjunct(List<RexNode> conjuncts) {
    return !Each.all(conjuncts, Trees::hasSubQuery);
  }

  /// Whether the conjunct needs an explicit guard to run after the WHERE conditions without
  /// subqueries. A correlated subquery needs none, since it sees only the rows that passed. A
  /// conjunct that can become a join condition gets none.
  private static boolean isTestedLast(RexNode conjunct, RelNode filter) {
    boolean joins =
        conjunct.isA(SqlKind.EQUALS)
            && Each.any(((RexCall) conjunct).operands, it -> RexUtil.isReferenceOrAccess(it, true));
    return !joins
        && !Trees.anyPart(
            conjunct, it -> it instanceof RexSubQuery query && !wouldRunFirst(query, filter));
  }

  /// Whether the subquery would run before the filter's other conditions. One that does not read
  /// the filter's row has the same value for all rows, even if it reads a row further out, as one
  /// in the ON of a left join reads the left row. The operand of IN would be computed early too, as
  /// a join key.
  private static boolean wouldRunFirst(RexSubQuery query, RelNode filter) {
    if (Each.any(query.operands, Failures::needsGuard)) {
      return true;
    }
    return Trees.isClosed(query.rel)
        ? query.isA(SqlKind.SCALAR_QUERY)
        : query.operands.isEmpty()
            && Collections.disjoint(Trees.variables(query.rel), filter.getVariablesSet());
  }

  private static boolean needsLowering(RexNode expression, boolean guarded) {
    if (!(expression instanceof RexCall call)) {
      return false;
    }
    if (call instanceof RexSubQuery query
        && (Volatility.isVolatile(query.operands)
            || (guarded && Each.any(query.operands, Failures::needsGuard))
            || isObservable(query, guarded))) {
      return true;
    }
    for (int i = 0; i < call.operands.size(); i++) {
      boolean behind = !(call instanceof RexOver) && (guarded || (i > 0 && guards(call)));
      if (needsLowering(call.operands.get(i), behind)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isObservable(RexSubQuery query, boolean guarded) {
    return !(query.rel instanceof Once)
        && (Volatility.isVolatile(query.rel) || (guarded && Failures.mayFail(query)));
  }

  private static boolean guards(RexCall call) {
    return switch (call.getKind()) {
      case CASE, COALESCE, AND, OR -> true;
      default -> false;
    };
  }

  @Override
  protected RelNode rewrite(SingleRel node) {
    Lowering lowering = new Lowering(node);
    if (node instanceof Project project) {
      List<RexNode> results = lowering.lowerAll(project.getProjects(), null);
      return LogicalProject.create(
          lowering.rows, List.of(), results, project.getRowType(), lowering.variables);
    }
    List<RexNode> conjuncts = new ArrayList<>(conjuncts((Filter) node));
    boolean others = hasPlainConjunct(conjuncts);
    lowering.rows =
        Trees.filter(lowering.rows, Each.filter(conjuncts, it -> !Trees.hasSubQuery(it)), Set.of());
    conjuncts.removeIf(it -> !Trees.hasSubQuery(it));

    Guard reached = new Guard(null, lowering.builder.makeLiteral(true));
    conjuncts.replaceAll(it -> {
      boolean waits =
          (others && isTestedLast(it, node) && !SubQueryEffects.precedesRows(it))
              || SubQueryEffects.waitsForRow(
                  it, node.getInput(), () -> Lowering.mayReadTwice(lowering.rows));
      return lowering.lower(it, waits ? reached : null);
    });
    conjuncts.replaceAll(
        it -> RexUtil.removeNullabilityCast(lowering.builder.getTypeFactory(), it));
    return Trees.typed(
        Trees.filter(lowering.rows, conjuncts, lowering.variables),
        node.getRowType().getFieldList());
  }

  /// The rows that reach an expression: those that pass the guard around it, and a condition.
  private static final class Guard {
    private @Nullable Guard outer;

    /// Never NULL, and harmless to evaluate again for rows that pass the outer guard.
    private RexNode condition;

    Guard(@Nullable Guard outer, RexNode condition) {
      this.outer = outer;
      this.condition = condition;
    }
  }

  /// Moves subexpressions of a node into extra columns of its input.
  private static final class Lowering {
    private final RexBuilder builder;
    private final Set<CorrelationId> variables;
    private final CorrelationId variable;
    private final boolean isCondition;
    private RelNode rows;

    Lowering(SingleRel node) {
      this.isCondition = node instanceof Filter;
      this.builder = node.getCluster().getRexBuilder();
      this.rows = node.getInput();
      this.variables = new LinkedHashSet<>(node.getVariablesSet());
      this.variable = variables.stream().findFirst().orElseGet(node.getCluster()::createCorrel);
    }

    /// @param guard null for all rows
    RexNode lower(RexNode expression, @Nullable Guard guard) {
      if (!needsLowering(expression, guard != null)) {
        return expression;
      }
      RexCall call = (RexCall) expression;
      if (call instanceof RexSubQuery query) {
        return subQuery(query, guard);
      }
      if (call instanceof RexOver) {
        // A window function sees all rows.
        return call.accept(
            new RexShuttle() {
              @Override
              public RexNode visitCall(RexCall operand) {
                return lower(operand, null);
              }

              @Override
              public RexNode visitSubQuery(RexSubQuery operand) {
                return lower(operand, null);
              }
            });
      }
      if (call.getOperator().equals(LetCalls.LET)) {
        return lower(body(call, guard), guard);
      }
      if (guards(call)) {
        return choice(call, guard);
      }
      return call.clone(call.getType(), lowerAll(call.operands, guard));
    }

    /// From left to right: a volatile call before a volatile sub-query becomes a column first.
    List<RexNode> lowerAll(List<RexNode> expressions, @Nullable Guard guard) {
      int last = expressions.size() - 1;
      while (last > 0
          && !Trees.anyPart(
              expressions.get(last),
              it -> it instanceof RexSubQuery && Volatility.isVolatile(it))) {
        last--;
      }
      List<RexNode> lowered = new ArrayList<>();
      for (RexNode expression : expressions) {
        RexNode value = lower(expression, guard);
        boolean precedes =
            lowered.size() < last && Volatility.isVolatile(value) && !RexOver.containsOver(value);
        lowered.add(precedes ? Trees.typed(builder, column(value, guard), value.getType()) : value);
      }
      return lowered;
    }

    /// Returns the body of a LET with its values turned into columns, because a guard cannot refer
    /// to LET values.
    private RexNode body(RexCall let, @Nullable Guard guard) {
      List<RexNode> values = new ArrayList<>(let.operands.subList(0, let.operands.size() - 1));
      values.replaceAll(value -> column(lower(value, guard), guard));
      return let.operands
          .getLast()
          .accept(
              new RexShuttle() {
                @Override
                public RexNode visitCall(RexCall call) {
                  if (call.getOperator() instanceof LetCalls.Bound bound) {
                    return values.get(bound.index());
                  }
                  return call.getOperator().equals(LetCalls.LET) ? call : super.visitCall(call);
                }
              });
    }

    private RexNode choice(RexCall call, @Nullable Guard around) {
      int last = call.operands.size() - 1;
      while (last > 0 && !needsLowering(call.operands.get(last), true)) {
        last--;
      }
      List<RexNode> operands = new ArrayList<>(call.operands);
      Guard guard = around;
      for (int i = 0; i <= last; i++) {
        RexNode operand = lower(operands.get(i), guard);
        if (i < last) {
          boolean copyable =
              !Volatility.isVolatile(operand)
                  && !Trees.hasSubQuery(operand)
                  && !RexOver.containsOver(operand);
          operand = copyable ? operand : column(operand, guard);
        }
        operands.set(i, operand);
        if (i < last && call.isA(SqlKind.CASE)) {
          Guard taken = new Guard(guard, builder.makeCall(SqlStdOperatorTable.IS_TRUE, operand));
          operands.set(i + 1, lower(operands.get(i + 1), taken));
          i++;
        }
        guard = i < last ? new Guard(guard, undecided(call, operand)) : guard;
      }
      return call.clone(call.getType(), operands);
    }

    /// Returns the condition under which the call evaluates the operands after this one.
    private RexNode undecided(RexCall call, RexNode operand) {
      return switch (call.getKind()) {
        case COALESCE -> builder.makeCall(SqlStdOperatorTable.IS_NULL, operand);
        case AND -> builder.makeCall(SqlStdOperatorTable.IS_NOT_FALSE, operand);
        default -> builder.makeCall(SqlStdOperatorTable.IS_NOT_TRUE, operand);
      };
    }

    private RexNode subQuery(RexSubQuery original, @Nullable Guard guard) {
      // Calcite's rules copy operands, and evaluate them for all rows.
      List<RexNode> operands = new ArrayList<>(original.operands);
      operands.replaceAll(operand -> column(lower(operand, guard), guard));
      RexSubQuery query = original.clone(original.getType(), operands);
      if (!isObservable(query, guard != null)) {
        return query;
      }
      boolean closed = Trees.isClosed(query.rel);
      if (guard == null) {
        if (!closed) {
          return perRow(query, query.rel, it -> it);
        }
        if (!isCondition
            && !operands.isEmpty()
            && SubQueryEffects.canWait(query, () -> mayReadTwice(rows))) {
          return subQuery(query, new Guard(null, builder.makeLiteral(true)));
        }
        // A condition may become that of a join; results are computed from left to right.
        return isCondition || !operands.isEmpty()
            ? query.clone(new Once(query.rel))
            : perRow(query, query.rel, it -> new Gate(new Once(it), builder.makeLiteral(true)));
      }
      RexNode reached = flag(guard);
      if (closed && !operands.isEmpty() && mayReadTwice(rows)) {
        return query.clone(new Once(ifAnyRow(reached, query.rel)));
      }
      RexNode gate = outer(reached);
      if (closed) {
        return operands.isEmpty()
            ? perRow(query, query.rel, it -> new Gate(new Once(it), gate))
            : perRow(query, new Once(query.rel), it -> new Gate(it, gate));
      }
      // If the only possible error is a second row, the guard can be a join condition. But a join
      // with no condition on these rows would run the query before the first of them.
      return Failures.mayFail(query.rel)
              || Volatility.isVolatile(query.rel)
              || Collections.disjoint(Trees.variables(query.rel), variables)
          ? perRow(query, query.rel, it -> new Gate(it, gate))
          : perRow(query, LogicalFilter.create(query.rel, gate), it -> it);
    }

    private static boolean mayReadTwice(RelNode input) {
      return Trees.isSmall(input, COPIED_NODES_MAX)
          && !Trees.anyNode(input, Trees::hasSubQuery)
          && Trees.isClosed(input)
          && !Volatility.isVolatile(input)
          && !Trees.locks(input);
    }

    /// The rows of the query if any input row passes the guard, so that IN can stay a hash join.
    private RelNode ifAnyRow(RexNode reached, RelNode query) {
      RelNode passing =
          Trees.project(LogicalFilter.create(rows, reached), List.of(builder.makeLiteral(true)));
      RelNode pairs =
          LogicalCorrelate.create(
              Trees.firstRow(passing),
              new Gate(query, builder.makeLiteral(true)),
              List.of(),
              rows.getCluster().createCorrel(),
              ImmutableBitSet.of(),
              JoinRelType.INNER);
      List<RexNode> columns = Trees.columns(pairs);
      return Trees.project(pairs, columns.subList(1, columns.size()));
    }

    /// Adds the value of a subquery as an extra column.
    ///
    /// @param source replaces the query's rows
    /// @param around wraps the relation that computes the value
    private RexNode perRow(RexSubQuery query, RelNode source, UnaryOperator<RelNode> around) {
      List<RexNode> operands = Each.map(query.operands, this::outer);
      RelNode value = around.apply(SubQueryValues.of(query, source, operands));
      Set<CorrelationId> read = Trees.variables(value);
      CorrelationId row = variables.stream().filter(read::contains).findFirst().orElse(variable);
      int place = rows.getRowType().getFieldCount();
      rows =
          LogicalCorrelate.create(
              rows,
              value,
              List.of(),
              row,
              RelOptUtil.correlationColumns(row, value),
              JoinRelType.LEFT);
      return Trees.typed(builder, builder.makeInputRef(rows, place), query.getType());
    }

    /// A column of the input as a sub-query reads it.
    private RexNode outer(RexNode value) {
      return value instanceof RexInputRef column
          ? builder.makeFieldAccess(
              builder.makeCorrel(rows.getRowType(), variable), column.getIndex())
          : value;
    }

    /// Whether a row passes the guard, as a column that later guards build on.
    private RexNode flag(Guard guard) {
      List<RexNode> conditions = new ArrayList<>();
      for (Guard each = guard; each != null; each = each.outer) {
        conditions.add(each.condition);
      }
      RexNode all = Trees.and(builder, conditions.reversed());
      guard.outer = null;
      guard.condition = all instanceof RexLiteral ? all : column(all, null);
      return guard.condition;
    }

    /// The value as a column that is computed once, for the rows that pass the guard.
    private RexNode column(RexNode value, @Nullable Guard guard) {
      if (value instanceof RexInputRef) {
        return value;
      }
      RexNode computed = value;
      if (guard != null) {
        RexNode none = builder.makeNullLiteral(value.getType());
        computed =
            builder.makeCall(
                none.getType(), SqlStdOperatorTable.CASE, List.of(flag(guard), value, none));
      }
      List<RexNode> columns = Trees.columns(rows);
      columns.add(computed);
      rows = Trees.project(rows, columns, variables);
      return builder.makeInputRef(rows, columns.size() - 1);
    }
  }
}
