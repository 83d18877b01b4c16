package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.CommonType;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// One call of a window function, or of an aggregate with OVER.
final class WindowCalls {
  private static final Map<String, SqlAggFunction> FUNCTIONS =
      Map.ofEntries(
          Map.entry("row_number", SqlStdOperatorTable.ROW_NUMBER),
          Map.entry("rank", SqlStdOperatorTable.RANK),
          Map.entry("dense_rank", SqlStdOperatorTable.DENSE_RANK),
          Map.entry("percent_rank", SqlStdOperatorTable.PERCENT_RANK),
          Map.entry("cume_dist", SqlStdOperatorTable.CUME_DIST),
          Map.entry("ntile", SqlStdOperatorTable.NTILE),
          Map.entry("lag", SqlStdOperatorTable.LAG),
          Map.entry("lead", SqlStdOperatorTable.LEAD),
          Map.entry("first_value", SqlStdOperatorTable.FIRST_VALUE),
          Map.entry("last_value", SqlStdOperatorTable.LAST_VALUE),
          Map.entry("nth_value", SqlStdOperatorTable.NTH_VALUE));

  private final Scope scope;
  private final Binding binding;
  private final Coercion coercion;
  private final Expr.Call call;

  WindowCalls(ExpressionBinder expressions, Expr.Call call) {
    this.scope = expressions.scope();
    this.binding = expressions.binding();
    this.coercion = expressions.coercion();
    this.call = call;
  }

  static boolean isWindowFunction(String name) {
    return FUNCTIONS.containsKey(name);
  }

  RexNode function(List<Value> arguments) {
    String name = call.simpleName();
    SqlAggFunction function = requireNonNull(FUNCTIONS.get(name));
    SqlKind kind = function.getKind();
    List<SqlType> types = parameters(kind, arguments);
    boolean fits = types.size() == arguments.size();
    for (int i = 0; fits && i < types.size(); i++) {
      fits = Coercion.isAssignable(arguments.get(i), types.get(i));
    }
    if (!fits) {
      throw Errors.at(call.position(), FunctionLibrary.undefined(name, Value.types(arguments)));
    }
    if (call.over() == null) {
      throw error(
          SqlState.WRONG_OBJECT_TYPE, "window function " + name + " requires an OVER clause");
    }
    if (call.filter() != null) {
      throw error(
          SqlState.FEATURE_NOT_SUPPORTED,
          "FILTER is not implemented for non-aggregate window functions");
    }
    RelDataType result =
        switch (kind) {
          case ROW_NUMBER, RANK, DENSE_RANK -> binding.types().type(SqlType.INT8, false);
          case PERCENT_RANK, CUME_DIST -> binding.types().type(SqlType.FLOAT8, false);
          default -> binding.types().type(types.getFirst().withoutModifiers(), true);
        };
    return register(function, coercion.implicit(arguments, types), result);
  }

  /// Returns the parameter types for these arguments.
  private static List<SqlType> parameters(SqlKind kind, List<Value> arguments) {
    List<SqlType> values = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i += 2) {
      values.add(arguments.get(i).type());
    }
    SqlType value = Objects.requireNonNullElse(CommonType.of(values), SqlType.VOID);
    return switch (kind) {
      case NTILE -> List.of(SqlType.INT4);
      case FIRST_VALUE, LAST_VALUE -> List.of(value);
      case NTH_VALUE -> List.of(value, SqlType.INT4);
      case LAG, LEAD ->
          List.of(value, SqlType.INT4, value).subList(0, Math.clamp(arguments.size(), 1, 3));
      default -> List.of();
    };
  }

  RexNode aggregate(
      SqlAggFunction function,
      List<RexNode> arguments,
      @Nullable RexNode filter,
      RelDataType type) {
    if (!call.order().isEmpty()) {
      throw error(
          SqlState.FEATURE_NOT_SUPPORTED,
          "aggregate ORDER BY is not implemented for window functions");
    }
    List<RexNode> operands = new ArrayList<>(arguments);
    if (filter != null) {
      RexNode first =
          operands.isEmpty() ? binding.integer(1, SqlType.INT4) : operands.removeFirst();
      operands.addFirst(
          binding.rex().makeCall(first.getType(), Operators.FILTERED, List.of(first, filter)));
    }
    return register(function, operands, type);
  }

  private RexNode register(SqlAggFunction function, List<RexNode> operands, RelDataType type) {
    if (call.has(Expr.Call.Flag.DISTINCT)) {
      throw error(
          SqlState.FEATURE_NOT_SUPPORTED, "DISTINCT is not implemented for window functions");
    }
    scope.clause().require(Column.Kind.WINDOW, call.position());
    operands.forEach(
        operand -> ColumnRewriter.references(operand).forEach(WindowCalls::requireNoCall));
    RexNode over =
        new Windows(scope).over(function, numbered(operands), type, requireNonNull(call.over()));
    return scope
        .level()
        .windows()
        .computeIfAbsent(over, _ -> scope.column(Column.Kind.WINDOW, call.simpleName(), type))
        .read(call.position());
  }

  private List<RexNode> numbered(List<RexNode> operands) {
    boolean isVolatile = Each.any(operands, it -> ExpressionSummary.of(it).isVolatile());
    int occurrence =
        isVolatile
            ? scope
                .level()
                .occurrence(List.of(call.name(), operands), call.position(), scope.clause())
            : 0;
    if (occurrence == 0) {
      return operands;
    }
    List<RexNode> numbered = new ArrayList<>(operands);
    RexNode first = operands.getFirst();
    numbered.set(
        0,
        scope
            .binding()
            .rex()
            .makeCall(
                first.getType(),
                Operators.OCCURRENCE,
                List.of(first, scope.binding().integer(occurrence, SqlType.INT4))));
    return numbered;
  }

  private static void requireNoCall(Column.Reference inner) {
    if (inner.column().kind() == Column.Kind.WINDOW) {
      throw Errors.at(
          inner.position(), Errors.WINDOWING_ERROR, "window function calls cannot be nested");
    }
    if (inner.column().kind() == Column.Kind.SET) {
      throw Errors.at(
          inner.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          "window function calls cannot contain set-returning function calls");
    }
  }

  private SqlException error(SqlState state, String message) {
    return Errors.at(call.position(), state, message);
  }
}
