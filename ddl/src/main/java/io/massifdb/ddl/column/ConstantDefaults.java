package io.massifdb.ddl.column;

import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Trees;
import org.jspecify.annotations.Nullable;

/// Recognizes and evaluates defaults that are the same for all rows of a statement, such as `5` or
/// `now()`.
public final class ConstantDefaults {
  private ConstantDefaults() {}

  /// Whether the column's descriptor can hold the value for existing rows. It holds text that is
  /// parsed without a catalog and that RESTORE does not renumber, so object ids must be written
  /// into the rows instead.
  public static boolean fitsDescriptor(SqlType type) {
    RowType row = type.row();
    return type.isArray()
        ? fitsDescriptor(type.elementType())
        : row != null
            ? Each.all(row.types(), ConstantDefaults::fitsDescriptor)
            : !type.kind().isRegistered();
  }

  /// The value as text; null for NULL. A string that is too long fails as it does in INSERT.
  public static @Nullable String value(String sql, SqlType type, DdlContext context) {
    SqlType unlimited = type.base().withoutModifiers();
    char category = (type.isArray() ? type.elementType() : type).kind().category();
    if ((category == 'S' || category == 'V') && !unlimited.equals(type.base())) {
      String whole = context.values().text(sql, unlimited);
      if (whole != null) {
        var _ =
            Casts.applyModifiers(
                TextParser.parse(whole, unlimited, EvaluationContext.NONE), type.base(), false);
      }
    }
    return context.values().text(sql, type);
  }

  public static boolean isOneValue(Expr expression, DdlContext context) {
    return !Trees.any(
        expression,
        node ->
            node instanceof Expr.Call call
                && CatalogRoutines.mayBeVolatile(
                    call.name(), context.catalog(), context.databaseId(), context.searchPath()));
  }
}
