package io.massifdb.execution.write.fastpath;

import io.massifdb.execution.access.DataWrites;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.KeyRead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The writes and checks of an INSERT that reads nothing, recorded to be done later. The checks of
/// many such statements can then share a round trip.
public final class PostponedWrites implements DataWrites {
  private final List<Step> steps = new ArrayList<>(2);
  private final long bytesMax;
  private int keys;
  private long bytes;

  private sealed interface Step {}

  private record Write(Kind kind, Key key, byte @Nullable [] value) implements Step {}

  private record Insert(List<KeyValue> entries, Function<Key, SqlException> taken)
      implements Step {}

  private record Require(Parents parents, IntConsumer missing) implements Step {}

  private record Run(Runnable work) implements Step {}

  public PostponedWrites() {
    this(Long.MAX_VALUE);
  }

  /// @param bytesMax a write beyond this size fails with 53200
  public PostponedWrites(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  public int keys() {
    return keys;
  }

  public long bytes() {
    return bytes;
  }

  /// Moves the recorded steps to `other`.
  public void moveTo(PostponedWrites other) {
    other.steps.addAll(steps);
    other.keys += keys;
    other.bytes += bytes;
    clear();
  }

  /// Adds what [#applyTo] will read.
  ///
  /// @param checksAtCommit whether the commit finds out if inserted keys are free
  public void addReads(List<KeyRead> reads, boolean checksAtCommit, boolean readCommitted) {
    for (Step step : steps) {
      if (step instanceof Require require && !require.parents().locksRows(readCommitted)) {
        require.parents().keys().forEach(key -> reads.add(KeyRead.ofPresence(key)));
      } else if (step instanceof Insert insert && !checksAtCommit) {
        insert
            .entries()
            .forEach(it -> reads.add(KeyRead.ofRow(it.key(), LockStrength.NO_KEY_EXCLUSIVE)));
      }
    }
  }

  /// Does what was recorded, and fails as the statement would have.
  public void applyTo(DataWrites data) {
    for (Step step : steps) {
      switch (step) {
        case Run run -> run.work().run();
        case Write write -> data.write(write.kind(), write.key(), write.value());
        case Insert insert -> data.insert(insert.entries(), insert.taken());
        case Require require -> data.requirePresent(require.parents(), require.missing());
      }
    }
  }

  @Override
  public void write(Kind kind, Key key, byte @Nullable [] value) {
    steps.add(new Write(kind, key, value));
    count(key, value);
  }

  private void count(Key key, byte @Nullable [] value) {
    keys++;
    bytes += key.length() + (value == null ? 0L : value.length);
    if (bytes > bytesMax) {
      throw new SqlException(SqlState.OUT_OF_MEMORY, "out of memory");
    }
  }

  /// Frees the memory of writes that have been applied.
  public void clear() {
    steps.clear();
    keys = 0;
    bytes = 0;
  }

  @Override
  public void insert(List<KeyValue> entries, Function<Key, SqlException> taken) {
    steps.add(new Insert(entries, taken));
    entries.forEach(entry -> count(entry.key(), entry.value()));
  }

  @Override
  public void moved(Key from, RowOutcome outcome) {
    throw new AssertionError("only inserts are postponed");
  }

  @Override
  public void withChecks(Runnable work) {
    steps.add(new Run(work));
  }

  @Override
  public void requirePresent(Parents parents, IntConsumer missing) {
    steps.add(new Require(parents, missing));
    keys += parents.keys().size();
  }

  @Override
  public boolean checksLate() {
    return false;
  }

  @Override
  public DataWrites checking(boolean late) {
    return this;
  }

  @Override
  public @Nullable Buffer buffer() {
    return null;
  }
}
