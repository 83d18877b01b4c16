package io.massifdb.execution.access;

import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.Claims;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.RowChecks;
import io.massifdb.txnlayer.ScanSpec;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Stands for the parts of an access that a plan cannot need: a sub-query only reads, and an INSERT
/// is postponed only if it reads nothing.
enum NoAccess implements DataReads, RowChecks, DataWrites {
  NONE;

  private static AssertionError unexpected() {
    return new AssertionError("the plan needs more access than its kind allows");
  }

  @Override
  public boolean isReadCommitted() {
    return false;
  }

  @Override
  public boolean hasDistantRanges() {
    return false;
  }

  @Override
  public FoundRows read(List<Key> keys, ReadSpec spec) {
    throw unexpected();
  }

  @Override
  public Chunks scan(ScanSpec spec) {
    throw unexpected();
  }

  @Override
  public List<@Nullable Page> firstPages(List<PageRead> reads) {
    throw unexpected();
  }

  @Override
  public @Nullable FlowTargets flows(KeySpans spans) {
    throw unexpected();
  }

  @Override
  public <T> T readInPlaceOf(KeySpan witness, Supplier<T> reads) {
    throw unexpected();
  }

  @Override
  public Timestamp snapshot() {
    throw unexpected();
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
