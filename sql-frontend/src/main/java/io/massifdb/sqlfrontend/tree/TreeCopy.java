package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.Limits;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.kvapi.admission.Work;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/// Copies a whole tree. The validator keeps types by node, so that a tree must not occur twice in a
/// statement.
public final class TreeCopy extends SqlShuttle {
  private final boolean isRepeated;
  private int calls;

  private TreeCopy(boolean isRepeated) {
    this.isRepeated = isRepeated;
  }

  public static SqlNode of(SqlNode node) {
    return new TreeCopy(false).copy(node);
  }

  /// An operand for one more use within its construct, whose nesting multiplies the copies.
  public static SqlNode repeated(SqlNode operand) {
    return new TreeCopy(true).copy(operand);
  }

  private SqlNode copy(SqlNode node) {
    SqlNode copy = node.accept(this);
    if (copy == null) {
      throw new AssertionError("copying a tree gave nothing");
    }
    return copy;
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    Work.checkpoint();
    Headroom.requireForStep(calls);
    if (++calls > Limits.COPIED_NODES && isRepeated) {
      throw Limits.tooManyCopies();
    }
    CallCopyingArgHandler handler = new CallCopyingArgHandler(call, true);
    call.getOperator().acceptCall(this, call, false, handler);
    return handler.result();
  }

  @Override
  public @Nullable SqlNode visit(SqlIdentifier id) {
    return id.clone(id.getParserPosition());
  }

  @Override
  public @Nullable SqlNode visit(SqlLiteral literal) {
    return literal.clone(literal.getParserPosition());
  }

  @Override
  public @Nullable SqlNode visit(SqlDynamicParam param) {
    return param.clone(param.getParserPosition());
  }
}
