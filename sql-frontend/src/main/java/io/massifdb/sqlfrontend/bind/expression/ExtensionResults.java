package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.tablefunc.TableFunctions;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;

/// The results of extensions' functions that the library cannot state: a type that the extension
/// defines in the database, or the row of a column definition list.
final class ExtensionResults {
  private ExtensionResults() {}

  /// Returns the library's result for any other function.
  static SqlType of(Expr.Call call, ResolvedFunction resolved, Scope scope) {
    Function function = resolved.function();
    Extension owner = Extension.of(function);
    if (owner == null || owner.definedTypes().isEmpty()) {
      return resolved.result();
    }
    RowType columns = scope.binding().routines().definition(call);
    if (columns != null && TableFunctions.needsColumns(function.name())) {
      return scope.resolve(SqlType.row(columns), call.position());
    }
    BindContext context = scope.binding().context();
    return new CatalogExtensions(context.catalog(), context.databaseId()).declaredResult(function);
  }
}
