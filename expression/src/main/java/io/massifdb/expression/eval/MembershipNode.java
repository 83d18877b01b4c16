package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.hashtable.KeyBytes;
import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `x IN (...)` and `x = ANY (array)` over values that are the same for all rows: one look into a
/// hash table for a row, however long the list. The table is made for each batch, since nodes are
/// shared and parameters change.
final class MembershipNode extends CompiledExpression {
  /// With fewer rows, the hash table costs more than it saves.
  private static final int ROWS_MIN = 4;

  private final CompiledExpression operand;
  private final CompiledExpression array;
  private final CompiledExpression rowByRow;

  private MembershipNode(
      CompiledExpression operand, CompiledExpression array, CompiledExpression rowByRow) {
    super(SqlType.BOOLEAN);
    this.operand = operand;
    this.array = array;
    this.rowByRow = rowByRow;
  }

  static CompiledExpression of(
      Expression.In in, CompiledExpression operand, CompiledExpression[] list) {
    CompiledExpression rowByRow = new ListNodes.InNode(operand, list);
    boolean hashes =
        isScalar(operand.type())
            && in.list().stream()
                .allMatch(
                    it -> OnceNode.isConstantPerBatch(it) && it.type().sameKind(operand.type()));
    return hashes
        ? new MembershipNode(
            operand, new ListNodes.ArrayNode(list, SqlType.array(operand.type())), rowByRow)
        : rowByRow;
  }

  static CompiledExpression of(
      Expression.Quantified any, CompiledExpression operand, CompiledExpression array) {
    CompiledExpression rowByRow = new ListNodes.QuantifiedNode(operand, array, any);
    boolean hashes =
        !any.all()
            && any.operator().name().equals("=")
            && isScalar(operand.type())
            && array.type().elementType().sameKind(operand.type())
            && OnceNode.isConstantPerBatch(any.array());
    return hashes ? new MembershipNode(operand, array, rowByRow) : rowByRow;
  }

  private static boolean isScalar(SqlType type) {
    return !type.isArray() && KeyCodec.isSupported(type);
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    if (rows.count() < ROWS_MIN
        || !(array.evaluate(Rows.of(new Batch(1)), context).get(0) instanceof ArrayValue members)
        || members.values().isEmpty()) {
      return rowByRow.evaluate(rows, context);
    }
    KeyBytes key = new KeyBytes();
    KeyTable table = table(members.values(), key);
    boolean hasNull = members.values().stream().anyMatch(Objects::isNull);
    Vector values = operand.evaluate(rows, context);
    LongVector result = (LongVector) rows.result(type());
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      key.clear();
      key.add(values, row);
      boolean found = table.find(key) != KeyTable.ABSENT;
      if (key.hasNull() || (hasNull && !found)) {
        result.setNull(row);
      } else {
        result.setBoolean(row, found);
      }
    }
    return result;
  }

  private KeyTable table(List<? extends @Nullable Object> members, KeyBytes key) {
    KeyTable table = new KeyTable(MemoryAccount.UNBOUNDED);
    Vector vector = Vector.create(operand.type(), members.size());
    vector.resize(members.size());
    for (int i = 0; i < members.size(); i++) {
      vector.set(i, members.get(i));
      key.clear();
      key.add(vector, i);
      table.add(key);
    }
    return table;
  }
}
