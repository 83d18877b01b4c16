package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.function.tablefunc.TableFunctions;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.Optional;

/// The results of extensions' functions that the library cannot state: a type that the extension
/// defines in the database, or the row of a column definition list.
final class ExtensionResults {
  private ExtensionResults() {}

  /// Returns the library's result for any other function.
  static SqlType of(Expr.Call call, ResolvedFunction resolved, Scope scope) {
    String name = resolved.function().name();
    if (name.equals("ll_to_earth")) {
      return defined(Extension.EARTHDISTANCE, "earth", scope).orElse(resolved.result());
    }
    if (!TableFunctions.runsQuery(resolved.function())) {
      return resolved.result();
    }
    if (!TableFunctions.needsColumns(name)) {
      int categories = Integer.parseInt(name.substring("crosstab".length()));
      return defined(Extension.TABLEFUNC, "tablefunc_crosstab_" + categories, scope)
          .orElseGet(() -> SqlType.row(TableFunctions.rowOfTexts(categories)));
    }
    RowType columns = scope.binding().routines().definition(call);
    return columns == null
        ? resolved.result()
        : scope.resolve(SqlType.row(columns), call.position());
  }

  /// A restore of single tables brings only the types that those use.
  private static Optional<SqlType> defined(Extension extension, String name, Scope scope) {
    BindContext context = scope.binding().context();
    return new CatalogExtensions(context.catalog(), context.databaseId())
        .definedType(extension, name)
        .map(TypeDescriptor::type);
  }
}
