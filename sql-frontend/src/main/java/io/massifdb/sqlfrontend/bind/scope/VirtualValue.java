package io.massifdb.sqlfrontend.bind.scope;

import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlSpecialOperator;

/// Marks the expression that stands for a virtual generated column, so that a grouping can treat it
/// as one column. The node that has the table's row removes the mark. Values of one column are
/// equal, wherever they are written.
public final class VirtualValue extends SqlSpecialOperator {
  private final Column anchor;
  private final String column;
  private final int position;

  /// @param anchor any stored column of the row, which ties even a constant to its query level
  /// @param position of the column's name in the statement
  public VirtualValue(Column anchor, String column, int position) {
    super("@" + column, SqlKind.OTHER);
    this.anchor = anchor;
    this.column = column;
    this.position = position;
  }

  public Column anchor() {
    return anchor;
  }

  public String column() {
    return column;
  }

  public int position() {
    return position;
  }

  /// Removes the mark if a rewrite has replaced the row's columns. The call's operands are the
  /// anchor and the expression.
  RexNode afterRewrite(RexCall call) {
    Column.Reference first = Column.referenceIn(call.getOperands().getFirst());
    return first != null && first.column().equals(anchor) ? call : call.getOperands().getLast();
  }
}
