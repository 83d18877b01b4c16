package io.massifdb.planner.rex;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Constant;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.peek.Peeking;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.scalar.ConstantFolder;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/// Removes from the conditions of filters and joins what the parameters alone decide: `$1 IS NULL
/// OR a = $1` becomes `a = $1` or true. It runs before the rules, so that a sub-query which remains
/// can become a semi join. Select lists and assignments stay as they are, because they choose no
/// index and would only multiply the plans.
@SuppressWarnings("ReferenceEquality") // what does not change stays the same object
public final class DecidedConditions {
  private final RexBuilder builder;
  private final RexTranslator rex;
  private final Map<Integer, SharedScan.Query> shared = new HashMap<>();

  public DecidedConditions(RexBuilder builder, RexTranslator rex) {
    this.builder = builder;
    this.rex = rex;
  }

  public RelNode of(RelNode tree) {
    RelNode node = Trees.withInputs(tree, this::of);
    return switch (node) {
      case Filter filter -> {
        RexNode condition = condition(filter.getCondition());
        yield condition == filter.getCondition()
            ? filter
            : filter.copy(filter.getTraitSet(), filter.getInput(), condition);
      }
      case Join join -> {
        RexNode condition = condition(join.getCondition());
        yield condition == join.getCondition()
            ? join
            : join.copy(
                join.getTraitSet(),
                condition,
                join.getLeft(),
                join.getRight(),
                join.getJoinType(),
                join.isSemiJoinDone());
      }
      case Project project when Trees.hasSubQuery(project) -> {
        RexShuttle queries =
            new RexShuttle() {
              @Override
              public RexNode visitSubQuery(RexSubQuery query) {
                return subQuery(query);
              }
            };
        List<RexNode> values = queries.apply(project.getProjects());
        yield values == project.getProjects()
            ? project
            : project.copy(project.getTraitSet(), project.getInput(), values, project.getRowType());
      }
      case SharedScan scan -> shared(scan);
      default -> node;
    };
  }

  private RelNode shared(SharedScan scan) {
    SharedScan.Query query = scan.query();
    SharedScan.Query decided = shared.get(query.id());
    if (decided == null) {
      RelNode rows = of(query.rows());
      decided =
          rows == query.rows()
              ? query
              : new SharedScan.Query(query.id(), query.name(), rows, query.isVolatileCall());
      shared.put(query.id(), decided);
    }
    return decided == query ? scan : new SharedScan(decided);
  }

  private RexNode condition(RexNode condition) {
    if (!Trees.anyPart(
        condition, it -> it instanceof RexDynamicParam || it instanceof RexSubQuery)) {
      return condition;
    }
    RexNode decided = decided(condition);
    return decided == condition ? condition : RexUtil.flatten(builder, decided);
  }

  private RexNode subQuery(RexSubQuery query) {
    RelNode rows = of(query.rel);
    return rows == query.rel ? query : query.clone(rows);
  }

  private RexNode decided(RexNode node) {
    if (node.getType().getSqlTypeName() == SqlTypeName.BOOLEAN && isOverParameters(node)) {
      Constant known = truth(node, UnaryOperator.identity());
      if (known != null) {
        return known.value() instanceof Boolean truth
            ? builder.makeLiteral(truth)
            : builder.makeNullLiteral(node.getType());
      }
      return node;
    }
    if (node instanceof RexSubQuery query) {
      return subQuery(query);
    }
    if (!(node instanceof RexCall call) || call instanceof RexOver) {
      return node;
    }
    List<RexNode> operands = Each.map(call.getOperands(), this::decided);
    if (call.isA(SqlKind.COALESCE)) {
      return coalesce(call, operands);
    }
    if (areSame(operands, call.getOperands())) {
      return call;
    }
    return switch (call.getKind()) {
      case AND -> logic(call, operands, true);
      case OR -> logic(call, operands, false);
      case CASE -> caseWhen(call, operands);
      default -> call.clone(call.getType(), operands);
    };
  }

  private static boolean areSame(List<RexNode> some, List<RexNode> others) {
    for (int i = 0; i < some.size(); i++) {
      if (some.get(i) != others.get(i)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isOverParameters(RexNode node) {
    return !Trees.anyPart(
            node,
            it ->
                it instanceof RexSubQuery
                    || it instanceof RexOver
                    || !(it instanceof RexCall
                        || it instanceof RexLiteral
                        || it instanceof RexDynamicParam))
        && Trees.anyPart(node, RexDynamicParam.class::isInstance);
  }

  private @Nullable Constant truth(RexNode value, UnaryOperator<Expression> test) {
    return Peeking.truth(ConstantFolder.fold(test.apply(rex.translate(value, List.of()))));
  }

  /// @param neutral true for AND, false for OR; operands with this value are dropped, and one with
  ///   the opposite value decides the result
  private RexNode logic(RexCall call, List<RexNode> operands, boolean neutral) {
    List<RexNode> kept = new ArrayList<>();
    for (RexNode operand : operands) {
      if (!(operand instanceof RexLiteral literal) || literal.isNull()) {
        kept.add(operand);
      } else if (literal.isAlwaysTrue() != neutral) {
        return literal;
      }
    }
    return switch (kept.size()) {
      case 0 -> builder.makeLiteral(neutral);
      case 1 -> kept.getFirst();
      default -> RexUtil.flatten(builder, call.clone(call.getType(), kept));
    };
  }

  /// Drops the first branches while their conditions are known.
  private static RexNode caseWhen(RexCall call, List<RexNode> operands) {
    int first = 0;
    while (first + 2 < operands.size() && operands.get(first) instanceof RexLiteral condition) {
      if (condition.isAlwaysTrue()) {
        return alone(call, operands.get(first + 1), operands);
      }
      first += 2;
    }
    return first == operands.size() - 1
        ? alone(call, operands.getLast(), operands)
        : call.clone(call.getType(), operands.subList(first, operands.size()));
  }

  /// `a = COALESCE($1, a)` is another way to write an optional condition.
  private RexNode coalesce(RexCall call, List<RexNode> operands) {
    RexNode first = operands.getFirst();
    Constant isNull = null;
    if (operands.size() == 2 && !isOverParameters(call)) {
      if (first instanceof RexLiteral literal && first != call.getOperands().getFirst()) {
        return alone(call, literal.isNull() ? operands.getLast() : first, operands);
      }
      // A record of NULLs is NULL for IS NULL, but not for COALESCE.
      if (isOverParameters(first)
          && RelTypes.toSqlType(first.getType()).kind() != TypeKind.RECORD) {
        isNull = truth(first, Expression.IsNull::new);
      }
    }
    if (isNull != null) {
      return alone(call, ExpressionTree.isTrue(isNull) ? operands.getLast() : first, operands);
    }
    return areSame(operands, call.getOperands()) ? call : call.clone(call.getType(), operands);
  }

  /// The chosen operand in place of the call, unless the call would change its type.
  private static RexNode alone(RexCall call, RexNode chosen, List<RexNode> operands) {
    SqlType type = RelTypes.toSqlType(chosen.getType());
    return type.domain() == null
            && type.withoutModifiers().equals(RelTypes.toSqlType(call.getType()).withoutModifiers())
        ? chosen
        : call.clone(call.getType(), operands);
  }
}
