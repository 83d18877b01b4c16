package io.massifdb.sqlfrontend.validate;

import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/// A change of each SELECT of a statement that needs the names of columns, before anything is
/// validated. From the inside to the outside, so that those of sub-queries are known.
abstract class SelectRewrite extends SqlBasicVisitor<@Nullable Void> {
  final FromColumns names;

  SelectRewrite(FromColumns names) {
    this.names = names;
  }

  /// In place.
  ///
  /// @param order the query's own, perhaps empty
  abstract void rewrite(SqlSelect select, SqlNodeList order);

  @Override
  public @Nullable Void visit(SqlCall call) {
    if (call instanceof SqlWith with) {
      return names.<@Nullable Void>within(with, this::visitQuery, () -> with.body.accept(this));
    }
    if (call instanceof SqlOrderBy order && order.query instanceof SqlSelect select) {
      order.orderList.accept(this);
      super.visit(select);
      rewrite(select, order.orderList);
      return null;
    }
    if (call.getKind() == SqlKind.AS && call.operand(0) instanceof SqlJoin join) {
      // `(a JOIN b ON …) AS j (x, y)`: a query with a name, which hides those of the tables.
      call.setOperand(
          0, QueryTrees.select(List.of(SqlIdentifier.star(join.getParserPosition())), join, null));
    }
    super.visit(call);
    if (call instanceof SqlSelect select) {
      rewrite(select, SqlNodeList.EMPTY);
    } else if (call.getKind() == SqlKind.AS) {
      EqualNames.distinguish(call.operand(0));
    }
    return null;
  }

  private void visitQuery(SqlWithItem item) {
    item.query.accept(this);
    if (item.columnList == null) {
      EqualNames.distinguish(item.query);
    }
  }
}
