package io.massifdb.planner.algebra;

import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.SharedScan;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/// Decides whether evaluating something can raise an error that depends on the data. Anything not
/// known to be safe counts as failing: that mistake only costs speed, while the opposite one would
/// change results.
public final class Failures {
  private static final Set<String> TOTAL_FUNCTIONS =
      Set.of("lower", "upper", "length", "char_length", "btrim", "now", "greatest", "least");

  private static final Set<String> TOTAL_AGGREGATES =
      Set.of("count", "min", "max", "sum", "avg", "bool_and", "bool_or", "every", "string_agg");

  private Failures() {}

  /// Includes the error of a scalar subquery that returns a second row.
  public static boolean mayFail(RexSubQuery query) {
    return mayFail(query.rel) || mayHaveSecondRow(query);
  }

  public static boolean mayHaveSecondRow(RexSubQuery query) {
    RelMetadataQuery metadata = query.rel.getCluster().getMetadataQuery();
    return query.isA(SqlKind.SCALAR_QUERY)
        && !Boolean.TRUE.equals(metadata.areColumnsUnique(query.rel, ImmutableBitSet.of()));
  }

  public static boolean mayFail(RelNode root) {
    return Trees.anyNode(root, Failures::nodeMayFail);
  }

  public static boolean mayFail(List<RexNode> expressions) {
    return Trees.anyPart(expressions, Failures::partMayFail);
  }

  /// The errors that queries commonly avoid by a condition: a division by a column, and a
  /// conversion of text.
  public static boolean needsGuard(RexNode expression) {
    return Trees.anyPart(
        expression,
        part ->
            part instanceof RexCall call
                && (call.isA(SqlKind.CAST)
                    ? isText(call.operands.getFirst()) && !isTotalCast(call)
                    : Set.of("/", "%").contains(name(call))
                        && Trees.anyPart(call.operands.getLast(), RexInputRef.class::isInstance)));
  }

  private static boolean nodeMayFail(RelNode node) {
    return switch (node) {
      case Once once -> mayFail(once.rows());
      case SharedScan _, TableFunctionScan _, RepeatUnion _, LockingScan _ -> true;
      case Sort sort -> Trees.expressions(sort).stream().anyMatch(it -> Trees.count(it) < 0);
      case Aggregate aggregate ->
          aggregate.getAggCallList().stream().anyMatch(call -> !isTotal(call));
      default -> mayFail(Trees.expressions(node));
    };
  }

  /// Embeddings cannot be added up if their dimensions differ.
  private static boolean isTotal(AggregateCall call) {
    return TOTAL_AGGREGATES.contains(call.getAggregation().getName().toLowerCase(Locale.ROOT))
        && !RelTypes.toSqlType(call.getType()).kind().isEmbedding();
  }

  private static boolean partMayFail(RexNode part) {
    return part instanceof RexSubQuery query
        ? mayFail(query)
        : part instanceof RexCall call && !isTotal(call);
  }

  private static boolean isTotal(RexCall call) {
    return switch (call.getKind()) {
      case AND, OR, NOT, CASE, COALESCE, ROW -> true;
      case EQUALS, NOT_EQUALS, IS_DISTINCT_FROM, IS_NOT_DISTINCT_FROM -> true;
      case LESS_THAN, LESS_THAN_OR_EQUAL, GREATER_THAN, GREATER_THAN_OR_EQUAL -> true;
      case IS_NULL, IS_NOT_NULL, IS_TRUE, IS_NOT_TRUE, IS_FALSE, IS_NOT_FALSE, IS_UNKNOWN -> true;
      case PLUS, MINUS, TIMES -> type(call).kind() == TypeKind.NUMERIC;
      case CAST -> isTotalCast(call);
      default -> call.getOperator().equals(Operators.IN_LIST) || isTotalFunction(call);
    };
  }

  private static boolean isTotalFunction(RexCall call) {
    List<RexNode> rest = call.operands.stream().skip(1).toList();
    return switch (name(call)) {
      case "substring", "substr" -> rest.stream().allMatch(it -> Trees.count(it) >= 0);
      case "like", "~~", "!~~", "~~*", "!~~*" -> rest.stream().allMatch(Failures::isConstant);
      case "||" -> isText(call);
      default -> TOTAL_FUNCTIONS.contains(name(call));
    };
  }

  private static boolean isTotalCast(RexCall cast) {
    RexNode operand = cast.operands.getFirst();
    SqlType from = type(operand);
    SqlType to = type(cast);
    boolean widens =
        switch (to.kind()) {
          case INT4 -> from.kind() == TypeKind.INT2;
          case INT8, FLOAT4 -> from.kind().isInteger();
          case FLOAT8 -> from.kind().isInteger() || from.kind() == TypeKind.FLOAT4;
          default -> false;
        };
    boolean unlimited =
        to.precision() < 0
            && to.user() == null
            && (from.sameKind(to)
                || to.kind().isText()
                || (from.kind().isInteger() && to.kind() == TypeKind.NUMERIC));
    return from.equals(to) || (widens && to.user() == null) || unlimited || isConstant(operand);
  }

  /// PostgreSQL converts a constant before it reads a row, whatever guards it.
  private static boolean isConstant(RexNode value) {
    return RexUtil.isLiteral(value, true) || value instanceof RexDynamicParam;
  }

  private static boolean isText(RexNode value) {
    return type(value).kind().isText();
  }

  private static String name(RexCall call) {
    return call.getOperator().getName().toLowerCase(Locale.ROOT);
  }

  private static SqlType type(RexNode value) {
    return RelTypes.toSqlType(value.getType());
  }
}
