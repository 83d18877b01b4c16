package io.massifdb.execution.access;

import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.Claims;
import io.massifdb.txnlayer.RowChecks;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Stands for the parts of an access that a sub-query cannot need, since it only reads.
enum NoAccess implements RowChecks, DataWrites {
  NONE;

  private static AssertionError unexpected() {
    return new AssertionError("the plan needs more access than its kind allows");
  }

  @Override
  public Claims claims() {
    throw unexpected();
  }

  @Override
  public boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay) {
    throw unexpected();
  }

  @Override
  public void guardRepeatably(Runnable check, int rows, @Nullable Runnable again) {
    throw unexpected();
  }

  @Override
  public void write(Kind kind, Key key, byte @Nullable [] value) {
    throw unexpected();
  }

  @Override
  public void insert(List<KeyValue> entries, Function<Key, SqlException> taken) {
    throw unexpected();
  }

  @Override
  public void moved(Key from, RowOutcome outcome) {
    throw unexpected();
  }

  @Override
  public void requirePresent(Parents parents, IntConsumer missing) {
    throw unexpected();
  }

  @Override
  public boolean checksLate() {
    throw unexpected();
  }

  @Override
  public DataWrites checking(boolean late) {
    throw unexpected();
  }

  @Override
  public @Nullable Buffer buffer() {
    throw unexpected();
  }
}
