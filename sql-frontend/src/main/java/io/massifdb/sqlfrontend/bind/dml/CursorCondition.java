package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.bind.expression.Comparisons;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.math.BigDecimal;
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
    if (table.isView()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "WHERE CURRENT OF on a view is not implemented");
    }
    if (table.inheritance().hasChildren() && !table.spansHeirs() && !target.isDefinition()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "WHERE CURRENT OF is not supported with ONLY on a table that has children");
    }
    RexNode name = name(cursor, scope);
    List<RexNode> parts = new ArrayList<>();
    for (int id : PartitionTree.rowKey(binding.context().catalog(), table)) {
      SqlType type = table.column(id).type();
      RexNode wanted =
          binding.call(
              type, new ResolvedOperator(keyPart(table, parts.size(), type)), List.of(name));
      RexNode own = row.get(table.publicColumns().indexOf(table.column(id))).read();
      RexNode same = new Comparisons(binding).binary("=", Value.of(own), Value.of(wanted), 0);
      parts.add(whereKey(same, table.column(id), table, row, binding));
    }
    return parts.size() == 1
        ? parts.getFirst()
        : binding.call(SqlType.BOOLEAN, SqlStdOperatorTable.AND, parts);
  }

  /// A column of one partition's key says nothing of a row in another, where it may be NULL or have
  /// changed.
  private static RexNode whereKey(
      RexNode same,
      ColumnDescriptor column,
      TableDescriptor table,
      List<Column> row,
      Binding binding) {
    if (!table.hasLeaves()
        || !table.hasImplicitKey()
        || column.name().equals(Partitioning.TABLE_OID)) {
      return same;
    }
    ColumnDescriptor oid = table.column(Partitioning.TABLE_OID).orElseThrow();
    Value own = Value.of(row.get(table.publicColumns().indexOf(oid)).read());
    List<RexNode> ways = new ArrayList<>(List.of(same));
    for (TableDescriptor leaf : PartitionTree.leaves(binding.context().catalog(), table)) {
      if (!PartitionTree.keyNames(table, leaf).contains(column.name())) {
        RexNode id = binding.rex().makeBigintLiteral(BigDecimal.valueOf(leaf.id()));
        Value wanted = Value.of(binding.call(oid.type(), SqlStdOperatorTable.CAST, List.of(id)));
        ways.add(new Comparisons(binding).binary("=", own, wanted, 0));
      }
    }
    return ways.size() == 1 ? same : binding.call(SqlType.BOOLEAN, SqlStdOperatorTable.OR, ways);
  }

  /// Returns the cursor's name, which in PL/pgSQL may be held by a variable.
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
