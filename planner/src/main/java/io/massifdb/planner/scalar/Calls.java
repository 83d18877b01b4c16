package io.massifdb.planner.scalar;

import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Cast;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;

/// Builds calls of library functions, with the casts of their arguments.
public final class Calls {
  private Calls() {}

  public static Expression call(String name, List<Expression> arguments) {
    List<SqlType> types = new ArrayList<>(arguments.size());
    for (Expression argument : arguments) {
      types.add(argument.type());
    }
    ResolvedFunction resolved = resolve(name, types);
    return new Expression.Call(
        resolved.function(), cast(arguments, resolved.arguments()), resolved.result());
  }

  public static Expression call(String name, Expression... arguments) {
    return call(name, List.of(arguments));
  }

  public static ResolvedFunction resolve(String name, List<SqlType> types) {
    return FunctionLibrary.resolveOrThrow(name, types);
  }

  public static List<Expression> cast(List<Expression> arguments, List<SqlType> types) {
    List<Expression> converted = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i++) {
      converted.add(castKind(arguments.get(i), types.get(i)));
    }
    return converted;
  }

  /// Converts unless the kinds are the same, whatever the modifiers.
  public static Expression castKind(Expression expression, SqlType type) {
    return expression.type().sameKind(type) || type.kind().isPolymorphic()
        ? expression
        : new Cast(expression, type, false);
  }

  public static Expression castTo(Expression expression, SqlType type) {
    if (expression instanceof Expression.Constant constant && constant.value() == null) {
      return new Expression.Constant(null, type);
    }
    return castKind(expression, type);
  }

  /// The comparison that says the same with its operands swapped.
  public static String mirrored(String operator) {
    return switch (operator) {
      case "<" -> ">";
      case "<=" -> ">=";
      case ">" -> "<";
      case ">=" -> "<=";
      default -> operator;
    };
  }
}
