package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.function.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.Variables;
import io.massifdb.sqlfrontend.bind.expression.Comparisons;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.NlsString;

/// WHERE CURRENT OF: the primary key is that of the row on which the cursor stands when the
/// statement runs. The statement reads no column for it, so it needs no privilege to.
final class CursorCondition {
  private CursorCondition() {}

  /// @param row the target's public columns
  static RexNode of(Expr.ColumnRef cursor, DmlTarget target, List<Column> row, Scope scope) {
    Binding binding = scope.binding();
    TableDescriptor table = target.named();
    if (table.isView() || binding.resolutions().areKept()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "WHERE CURRENT OF %s is not implemented"
              .formatted(table.isView() ? "on a view" : "in a stored definition"));
    }
    RexNode name = name(cursor, scope);
    List<RexNode> parts = new ArrayList<>();
    for (int id : table.primary().columnIds()) {
      SqlType type = table.column(id).type();
      RexNode wanted =
          binding.call(
              type, new ResolvedOperator(keyPart(table, parts.size(), type)), List.of(name));
      RexNode own = row.get(table.publicColumns().indexOf(table.column(id))).read();
      parts.add(new Comparisons(binding).binary("=", Value.of(own), Value.of(wanted), 0));
    }
    return parts.size() == 1
        ? parts.getFirst()
        : binding.call(SqlType.BOOLEAN, SqlStdOperatorTable.AND, parts);
  }

  /// In PL/pgSQL a variable holds it.
  private static RexNode name(Expr.ColumnRef cursor, Scope scope) {
    Binding binding = scope.binding();
    Variables.Found found = scope.variables().find(cursor.parts());
    Value variable =
        found == null
            ? null
            : new ExpressionBinder(scope)
                .bind(new Expr.Parameter(found.parameter(), cursor.position()));
    RexNode name =
        variable != null && variable.type().kind() == TypeKind.REFCURSOR
            ? variable.rex()
            : binding.rex().makeCharLiteral(new NlsString(cursor.parts().getLast(), null, null));
    return binding.call(SqlType.TEXT, SqlStdOperatorTable.CAST, List.of(name));
  }

  private static Function keyPart(TableDescriptor table, int part, SqlType type) {
    long id = table.id();
    String name = table.name();
    Function.Scalar read =
        (arguments, site) ->
            site.context().cursors().key(String.valueOf(arguments[0]), id, name).get(part);
    return new Function(
        "cursor_key_" + (part + 1),
        List.of(SqlType.TEXT),
        0,
        type,
        Function.Kind.SCALAR,
        false,
        Set.of(Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY),
        read);
  }
}
