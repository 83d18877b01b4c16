package io.massifdb.sqlfrontend.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// The statement DO. It is a [Statement.Call] of a procedure without a name, whose arguments are
/// the language and the code.
public record AnonymousBlock(String language, String code) {
  public Statement.Call asCall() {
    return new Statement.Call(Expr.Call.of("", List.of(literal(language), literal(code)), 0));
  }

  /// Null for CALL.
  public static @Nullable AnonymousBlock of(Statement.Call call) {
    Expr.Call procedure = call.procedure();
    if (!procedure.simpleName().isEmpty()) {
      return null;
    }
    return new AnonymousBlock(
        text(procedure.arguments().getFirst()), text(procedure.arguments().getLast()));
  }

  private static Expr literal(String text) {
    return new Expr.Literal(Expr.Literal.Kind.STRING, text, 0);
  }

  private static String text(Expr literal) {
    return ((Expr.Literal) literal).text();
  }
}
