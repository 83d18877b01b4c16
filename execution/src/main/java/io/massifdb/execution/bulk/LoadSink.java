package io.massifdb.execution.bulk;

import io.massifdb.execution.access.DataWrites;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.TransactionErasures;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Takes the entries of a load, which only inserts. Its foreign keys are checked in the
/// transaction.
abstract class LoadSink implements DataWrites {
  final DataWrites transaction;

  LoadSink(DataWrites transaction) {
    this.transaction = transaction;
  }

  abstract void put(Kind kind, Key key, byte[] value);

  @Override
  public final void write(Kind kind, Key key, byte @Nullable [] value) {
    if (kind == Kind.TOUCH) {
      transaction.write(kind, key, null);
    } else if (value != null) {
      put(kind, key, value);
    } else {
      throw onlyInserts();
    }
  }

  @Override
  public final void moved(Key from, RowOutcome outcome) {
    throw onlyInserts();
  }

  private static AssertionError onlyInserts() {
    return new AssertionError("a bulk load only inserts");
  }

  @Override
  public final void requirePresent(Parents parents, IntConsumer missing) {
    transaction.requirePresent(parents, missing);
  }

  @Override
  public final boolean checksLate() {
    return false;
  }

  @Override
  public final DataWrites checking(boolean late) {
    return this;
  }

  @Override
  public final TransactionErasures erasures() {
    return TransactionErasures.NONE;
  }

  @Override
  public final @Nullable Buffer buffer() {
    return null;
  }
}
