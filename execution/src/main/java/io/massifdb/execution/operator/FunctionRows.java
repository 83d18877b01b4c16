package io.massifdb.execution.operator;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.Function.Scalar;
import io.massifdb.expression.call.Function.SetReturning;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Calls a function as a source of rows.
final class FunctionRows {
  private FunctionRows() {}

  /// A strict function gives no row for a NULL argument; a scalar one gives one row.
  static Iterator<? extends @Nullable Object> call(
      Function function,
      List<? extends Expression> arguments,
      SqlType type,
      @Nullable Object[] values,
      EvaluationContext context) {
    CallSite site = new CallSite(context, arguments.stream().map(Expression::type).toList(), type);
    boolean hasNull = false;
    for (Object value : values) {
      hasNull |= value == null;
    }
    return switch (function.implementation()) {
      case SetReturning rows ->
          function.isStrict() && hasNull ? Collections.emptyIterator() : rows.call(values, site);
      case Scalar scalar ->
          Collections.singletonList(
                  function.isStrict() && hasNull ? null : scalar.call(values, site))
              .iterator();
      default -> throw new AssertionError("no rows from " + function);
    };
  }
}
