package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Built-in functions that are rewritten in terms of other functions, so that every node
/// understands a stored definition that uses one.
final class RewrittenCalls {
  /// Below this size `pg_size_pretty` counts in bytes.
  private static final long PRETTY_BYTES = 10 * 1024;

  private RewrittenCalls() {}

  /// `pg_size_pretty(numeric)`, as of a `sum`, in a stored definition; null for any other call.
  static @Nullable Expr prettySize(Expr.Call call, List<Value> arguments) {
    if (!isBuiltInOfOne(call)
        || !call.simpleName().equals("pg_size_pretty")
        || arguments.getFirst().type().kind() != TypeKind.NUMERIC) {
      return null;
    }
    Expr size = call.arguments().getFirst();
    Expr isSmall =
        new Expr.Operator(
            SystemSchemas.PG_CATALOG,
            "<",
            call("abs", size),
            Expr.Literal.integer(PRETTY_BYTES, 0),
            0);
    Expr bytes = call("concat", cast(size, SqlType.TEXT), text(" bytes"));
    Expr larger = call("pg_size_pretty", cast(call("trunc", size), SqlType.INT8));
    return new Expr.Case(null, List.of(new Expr.When(isSmall, bytes)), larger, call.position());
  }

  private static boolean isBuiltInOfOne(Expr.Call call) {
    List<String> name = call.name();
    return call.arguments().size() == 1
        && (name.size() == 1 || name.get(name.size() - 2).equals(SystemSchemas.PG_CATALOG));
  }

  /// The binary forms of integers and UUIDs, from which applications put together time-ordered ids;
  /// null for any other call.
  static @Nullable Expr send(Expr.Call call) {
    if (!isBuiltInOfOne(call)) {
      return null;
    }
    Expr value = call.arguments().getFirst();
    Expr digits =
        switch (call.simpleName()) {
          case "int2send" -> digits(value, SqlType.INT2, Short.BYTES);
          case "int4send" -> digits(value, SqlType.INT4, Integer.BYTES);
          case "int8send" -> digits(value, SqlType.INT8, Long.BYTES);
          case "uuid_send" ->
              call("replace", cast(cast(value, SqlType.UUID), SqlType.TEXT), text("-"), text(""));
          default -> null;
        };
    return digits == null ? null : call("decode", digits, text("hex"));
  }

  /// In two's complement.
  private static Expr digits(Expr number, SqlType type, int bytes) {
    Expr hex = call("to_hex", cast(cast(number, type), SqlType.INT8));
    Expr padded = call("lpad", hex, Expr.Literal.integer(2 * Long.BYTES, 0), text("0"));
    return call("right", padded, Expr.Literal.integer(2L * bytes, 0));
  }

  private static Expr call(String name, Expr... arguments) {
    return Expr.Call.of(name, List.of(arguments), 0);
  }

  private static Expr cast(Expr value, SqlType type) {
    return new Expr.Cast(value, type, value.position());
  }

  private static Expr text(String value) {
    return Expr.Literal.string(value, 0);
  }
}
