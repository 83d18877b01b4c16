package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `t.f` as the call `f(t.*)`, and `(x).f` as `f(x)`.
final class ComputedColumns {
  private ComputedColumns() {}

  /// Returns null unless a user-defined function accepts that row.
  static @Nullable Value find(Expr.ColumnRef name, Scope scope) {
    Expr row = new Expr.Star(name.parts().subList(0, name.parts().size() - 1), name.position());
    return find(name, name.parts().getLast(), row, scope);
  }

  /// @param name the whole expression as written
  static @Nullable Value find(Expr name, String field, Expr row, Scope scope) {
    BindContext context = scope.binding().context();
    List<String> function = List.of(field);
    if (CatalogRoutines.visible(
            function, context.catalog(), context.databaseId(), context.searchPath())
        .isEmpty()) {
      return null;
    }
    Expr call =
        new Expr.Call(function, List.of(row), Set.of(), List.of(), null, null, name.position());
    try {
      scope.binding().resolutions().noteMeaning(name, call);
      return new ExpressionBinder(scope).bind(call);
    } catch (SqlException e) {
      if (e.state().equals(SqlState.UNDEFINED_FUNCTION)) {
        return null;
      }
      throw e;
    }
  }
}
