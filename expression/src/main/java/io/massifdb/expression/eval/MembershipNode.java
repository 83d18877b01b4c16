package io.massifdb.expression.eval;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.hashtable.KeyBytes;
import io.massifdb.expression.hashtable.KeyTable;
import io.massifdb.expression.memory.MemoryAccount;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Rows;
import io.massifdb.expression.vector.Vector;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// `x IN (...)`, `x = ANY (array)` and `x <> ALL (array)` over values that are the same for all
/// rows: one look into a hash table for a row, however long the list.
final class MembershipNode extends CompiledExpression {
  /// With fewer rows, making the hash table costs more than it saves.
  private static final int ROWS_MIN = 4;

  private record Members(ArrayValue array, KeyTable table, boolean hasNull) {}

  private final CompiledExpression operand;
  private final CompiledExpression array;
  private final boolean negated;
  private final CompiledExpression rowByRow;

  /// The table of the last batch, which serves the next if that has the same array. The reference
  /// is weak because a cached plan must not keep a parameter.
  private volatile WeakReference<@Nullable Members> last = new WeakReference<>(null);

  /// Keeps [#last] alive if the array is part of the expression anyway.
  private volatile @Nullable Members ofConstant;

  private final AtomicInteger singleRows = new AtomicInteger();

  private MembershipNode(
      CompiledExpression operand,
      CompiledExpression array,
      boolean negated,
      CompiledExpression rowByRow) {
    super(SqlType.BOOLEAN);
    this.operand = operand;
    this.array = array;
    this.negated = negated;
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
        ? new MembershipNode(operand, asArray(in, list, operand.type()), false, rowByRow)
        : rowByRow;
  }

  private static CompiledExpression asArray(
      Expression.In in, CompiledExpression[] list, SqlType element) {
    List<@Nullable Object> values = new ArrayList<>();
    for (Expression each : in.list()) {
      if (!(each instanceof Expression.Constant constant)) {
        return new ListNodes.ArrayNode(list, SqlType.array(element));
      }
      values.add(constant.value());
    }
    return new Leaves.ConstantNode(
        new Expression.Constant(ArrayValue.of(element, values), SqlType.array(element)));
  }

  static CompiledExpression of(
      Expression.Quantified test, CompiledExpression operand, CompiledExpression array) {
    CompiledExpression rowByRow = new ListNodes.QuantifiedNode(operand, array, test);
    boolean hashes =
        test.operator().name().equals(test.all() ? "<>" : "=")
            && RoutineFunctions.idOf(test.operator()) == 0
            && isScalar(operand.type())
            && array.type().elementType().sameKind(operand.type())
            && OnceNode.isConstantPerBatch(test.array());
    return hashes ? new MembershipNode(operand, array, test.all(), rowByRow) : rowByRow;
  }

  private static boolean isScalar(SqlType type) {
    return !type.isArray() && KeyCodec.isSupported(type);
  }

  @Override
  Vector evaluate(Rows rows, EvaluationContext context) {
    if (!repaysHashing(rows.count())
        || !(array.evaluate(Rows.of(new Batch(1)), context).get(0) instanceof ArrayValue listed)
        || listed.isEmpty()) {
      return rowByRow.evaluate(rows, context);
    }
    KeyBytes key = new KeyBytes();
    Members members = members(listed, key);
    Vector values = operand.evaluate(rows, context);
    LongVector result = (LongVector) rows.result(type());
    for (int i = 0; i < rows.count(); i++) {
      int row = rows.row(i);
      key.clear();
      key.add(values, row);
      boolean found = members.table.find(key) != KeyTable.ABSENT;
      if (key.hasNull() || (members.hasNull && !found)) {
        result.setNull(row);
      } else {
        result.setBoolean(row, found != negated);
      }
    }
    return result;
  }

  /// A scan that locks or counts its rows tests one at a time, so a constant's rows add up.
  private boolean repaysHashing(int rows) {
    if (rows < ROWS_MIN && array instanceof Leaves.ConstantNode) {
      return ofConstant != null || singleRows.addAndGet(rows) >= ROWS_MIN;
    }
    return rows >= ROWS_MIN;
  }

  @SuppressWarnings("ReferenceEquality") // Comparing the elements would cost as much as hashing.
  private Members members(ArrayValue listed, KeyBytes key) {
    Members known = last.get();
    if (known != null && known.array == listed) {
      return known;
    }
    KeyTable table = new KeyTable(MemoryAccount.UNBOUNDED);
    Vector vector = Vector.create(operand.type(), listed.size());
    vector.resize(listed.size());
    for (int i = 0; i < listed.size(); i++) {
      vector.set(i, listed.values().get(i));
      key.clear();
      key.add(vector, i);
      table.add(key);
    }
    Members members = new Members(listed, table, vector.hasNulls());
    last = new WeakReference<>(members);
    ofConstant = array instanceof Leaves.ConstantNode ? members : null;
    return members;
  }
}
