package io.massifdb.sqlfrontend.tree;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `WHERE CURRENT OF cursor`, represented as a call of a nonexistent function. Code that does not
/// handle it then fails instead of changing all rows.
public final class CurrentOf {
  private static final List<String> NAME = List.of("pg_catalog", "current of");

  private CurrentOf() {}

  public static Expr condition(String cursor, int position) {
    return new Expr.Call(
        NAME,
        List.of(new Expr.ColumnRef(List.of(cursor), position)),
        Set.of(),
        List.of(),
        null,
        null,
        position);
  }

  /// The name of the cursor, or of the variable that holds it; null for any other condition.
  public static Expr.@Nullable ColumnRef cursor(Expr condition) {
    return condition instanceof Expr.Call call
            && call.name().equals(NAME)
            && call.arguments().size() == 1
            && call.arguments().getFirst() instanceof Expr.ColumnRef cursor
        ? cursor
        : null;
  }
}
