package io.massifdb.expression.eval;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.BytesVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Calls the implementation of a function row by row with boxed values.
final class CallNode extends CompiledExpression {
  private final Function function;
  private final Function.Scalar code;
  private final CompiledExpression[] arguments;
  private final List<SqlType> types;
  private int volatileCalls;

  CallNode(Expression.Call call, CompiledExpression[] arguments) {
    super(call.type());
    this.function = call.function();
    if (!(function.implementation() instanceof Function.Scalar scalar)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          function.kind() == Function.Kind.AGGREGATE
              ? "aggregate functions are not allowed here"
              : "set-returning functions are not allowed here");
    }
    this.code = scalar;
    this.arguments = arguments;
    List<SqlType> found = new ArrayList<>();
    for (CompiledExpression argument : arguments) {
      found.add(argument.type());
    }
    this.types = List.copyOf(found);
  }

  @Override
  @Nullable Object value(Rows rows, EvaluationContext context) {
    return type().kind() == TypeKind.TEXT ? call(rows, context) : super.value(rows, context);
  }

  private @Nullable Object call(Rows one, EvaluationContext context) {
    @Nullable Object[] values = new @Nullable Object[arguments.length];
    boolean sawNull = false;
    for (int a = 0; a < values.length; a++) {
      values[a] = arguments[a].value(one, context);
      sawNull |= values[a] == null;
    }
    context.checkCancelled();
    return sawNull && function.isStrict()
        ? null
        : call(values, new Function.CallSite(context, types, type(), 1));
  }

  /// Checks for memory for a result twice as long as the arguments. A function that can need more
  /// checks for itself.
  private @Nullable Object call(@Nullable Object[] values, Function.CallSite site) {
    long length = 0;
    for (Object value : values) {
      if (value instanceof String text) {
        length += text.length();
      } else if (value instanceof byte[] bytes) {
        length += bytes.length;
      }
    }
    Headroom.require(2 * length);
    if (function.isVolatile()) {
      Headroom.requireForEffect(volatileCalls++);
    }
    return code.call(values, site);
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    if (rows.count() == 1) {
      Vector result = rows.result(type());
      result.set(rows.row(0), call(rows, context));
      return result;
    }
    Vector[] vectors = new Vector[arguments.length];
    for (int i = 0; i < vectors.length; i++) {
      vectors[i] = arguments[i].evaluate(rows, context);
    }
    Function.CallSite site = new Function.CallSite(context, types, type(), rows.count());
    Vector result = rows.result(type());
    boolean strict = function.isStrict();
    @Nullable Object[] before = new @Nullable Object[vectors.length];
    for (int i = 0; i < rows.count(); i++) {
      context.checkCancelled(); // one call may take long
      int row = rows.row(i);
      @Nullable Object[] values = new @Nullable Object[vectors.length];
      boolean sawNull = false;
      for (int a = 0; a < values.length; a++) {
        // A text that all rows share is decoded once.
        values[a] =
            before[a] instanceof String same
                    && !vectors[a].isNull(row)
                    && vectors[a] instanceof BytesVector texts
                    && texts.isShared(row, rows.row(i - 1))
                ? same
                : vectors[a].get(row);
        before[a] = values[a];
        sawNull |= values[a] == null;
      }
      result.set(row, strict && sawNull ? null : call(values, site));
    }
    return result;
  }
}
