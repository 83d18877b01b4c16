package io.massifdb.execution.write.fastpath;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.Journal;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.KeyRead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// The writes and checks of an INSERT that reads nothing, recorded to be done later. The checks of
/// many such statements can then share a round trip.
public final class PostponedWrites implements DataAccess {
  private final List<Step> steps = new ArrayList<>(2);
  private final long bytesMax;
  private final TableUsage usage;
  private final Journal journal;
  private int keys;
  private long bytes;

  private sealed interface Step {}

  private record Put(Key key, byte[] value) implements Step {}

  private record Insert(List<KeyValue> entries, Function<Key, SqlException> taken)
      implements Step {}

  private record Require(Parents parents, IntConsumer missing) implements Step {}

  private record Touch(Key key) implements Step {}

  private record Run(Runnable work) implements Step {}

  public PostponedWrites(TableUsage usage, Journal journal) {
    this(usage, journal, Long.MAX_VALUE);
  }

  /// @param bytesMax a write beyond this size fails with 53200
  public PostponedWrites(TableUsage usage, Journal journal, long bytesMax) {
    this.bytesMax = bytesMax;
    this.usage = usage;
    this.journal = journal;
  }

  @Override
  public Journal journal() {
    return journal;
  }

  @Override
  public TableUsage usage() {
    return usage;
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
  public void applyTo(DataAccess data) {
    for (Step step : steps) {
      switch (step) {
        case Run run -> run.work().run();
        case Touch touch -> data.touch(touch.key());
        case Put put -> data.put(put.key(), put.value());
        case Insert insert -> data.insert(insert.entries(), insert.taken());
        case Require require -> data.requirePresent(require.parents(), require.missing());
      }
    }
  }

  @Override
  public void put(Key key, byte[] value) {
    steps.add(new Put(key, value));
    count(key, value);
  }

  @Override
  public void touch(Key key) {
    steps.add(new Touch(key));
    count(key, null);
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
  public @Nullable Key insert(List<KeyValue> entries) {
    throw needsAnAnswer();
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
  public byte @Nullable [] get(Key key, Locking locking) {
    throw needsAnAnswer();
  }

  @Override
  public List<byte @Nullable []> getAll(List<Key> wanted, Locking locking) {
    throw needsAnAnswer();
  }

  @Override
  public List<byte @Nullable []> check(List<Key> wanted, Locking locking) {
    throw needsAnAnswer();
  }

  @Override
  public List<Boolean> arePresent(List<Key> wanted) {
    throw needsAnAnswer();
  }

  @Override
  public Chunks scan(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking) {
    throw needsAnAnswer();
  }

  @Override
  public void delete(Key key) {
    throw needsAnAnswer();
  }

  private static AssertionError needsAnAnswer() {
    return new AssertionError("a statement that reads cannot be postponed");
  }
}
