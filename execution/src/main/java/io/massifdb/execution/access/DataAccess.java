package io.massifdb.execution.access;

import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RowFate;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Locking;
import io.massifdb.txnlayer.PartOfRow;
import io.massifdb.txnlayer.Transaction;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// What the operators need of a transaction: [TransactionAccess] gives it, tests use a sorted map.
/// All calls block. Reads do not show what the running statement wrote.
public interface DataAccess {
  /// The value of a key, null when there is none.
  byte @Nullable [] get(Key key, Locking locking);

  /// The values of many keys in few round trips; the i-th entry is the value of the i-th key.
  List<byte @Nullable []> getAll(List<Key> keys, Locking locking);

  /// As [#getAll] without a lock, for a caller that uses a part of each value only.
  default List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part) {
    return getAll(keys, Locking.NONE);
  }

  /// As [#getAll], but shows the running statement's writes too: for constraints.
  List<byte @Nullable []> check(List<Key> keys, Locking locking);

  /// Whether [#followRows] and checks may see later versions than the statement's other reads.
  default boolean isReadCommitted() {
    return false;
  }

  /// See [Transaction#followRows].
  default List<@Nullable KeyValue> followRows(List<Key> keys, Locking locking, boolean searched) {
    return KeyValue.ofPresent(keys, getAll(keys, locking));
  }

  /// See [Transaction#checkBesideBuild].
  default List<byte @Nullable []> checkBesideBuild(List<Key> keys) {
    return check(keys, Locking.EXCLUSIVE);
  }

  /// See [Transaction#guardRepeatably].
  default void guardRepeatably(Runnable check, int rows, @Nullable Runnable again) {
    check.run();
  }

  /// Begins to take locks that may be given back.
  default Claims claims() {
    return (keys, policy) -> check(keys, new Locking(LockStrength.NO_KEY_EXCLUSIVE, policy));
  }

  /// As [#check], for a foreign key, which relies on nothing but the rows being there.
  List<Boolean> arePresent(List<Key> keys);

  /// As [#arePresent]; `missing` gets the index of each key without a row, perhaps later.
  default void requirePresent(List<Key> keys, IntConsumer missing) {
    List<Boolean> found = arePresent(keys);
    for (int i = 0; i < keys.size(); i++) {
      if (!found.get(i)) {
        missing.accept(i);
      }
    }
  }

  /// Runs the work where [#requirePresent] would report, so again if the writes are repeated.
  default void withChecks(Runnable work) {
    work.run();
  }

  /// The same access, but it leaves no check of an inserted key to the commit.
  default DataAccess checkingAtOnce() {
    return this;
  }

  /// Whether [#readAhead] saves anything.
  default boolean readsAhead() {
    return false;
  }

  /// A hint that these keys are about to be inserted, and those to be required present.
  default void readAhead(List<Key> inserted, List<Key> parents) {}

  /// Reads spans in key order, or one backwards.
  ///
  /// @param program encoded scan program to run beside the data; null = raw keys and values
  /// @param rowLimit rows wanted at most, 0 = no limit
  Chunks scan(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking);

  /// As [#scan] for raw entries, and as [#check] in what it shows and how it is validated.
  default Chunks scanToCheck(KeySpans spans) {
    return scan(spans, false, null, 0, Locking.NONE);
  }

  /// The first piece of each scan, in few round trips; null where it has to be read by [#scan].
  default List<@Nullable Page> firstPages(List<PageRead> reads) {
    return Collections.nCopies(reads.size(), null);
  }

  /// As [#scan] without locks, for entries whose rows are asked for next: they may come along.
  ///
  /// @param rowKeys encoded [io.massifdb.expression.program.RowKeyProgram] over the output
  default Chunks scanForRows(
      KeySpans spans, boolean reverse, byte[] program, long rowLimit, byte[] rowKeys) {
    return scan(spans, reverse, program, rowLimit, Locking.NONE);
  }

  /// Where flows would read the spans; null when the gateway has to read them.
  default @Nullable FlowTargets flows(KeySpans spans) {
    return null;
  }

  /// Who is told what the operators read and write through this access.
  default TableUsage usage() {
    return TableUsage.NONE;
  }

  /// Where changes to published tables are recorded. An access that wraps another passes it on.
  default Journal journal() {
    return Journal.NONE;
  }

  /// Null where no cursor can see the writes.
  default @Nullable RowMoves rowMoves() {
    return null;
  }

  /// Writes, whatever is there.
  void put(Key key, byte[] value);

  /// Writes entries whose keys must be free. A row deleted before by this transaction, also by this
  /// very statement, leaves its key free; one inserted before occupies it.
  ///
  /// @return null when all are written, else a key that is taken (the statement must fail then). An
  ///   implementation may put the check of an implicit transaction off until the commit, whose
  ///   failure [DuplicateKeys#error] describes.
  @Nullable Key insert(List<KeyValue> entries);

  /// As [#insert(List)]; throws the error for a key that is taken, perhaps later.
  default void insert(List<KeyValue> entries, Function<Key, SqlException> taken) {
    Key key = insert(entries);
    if (key != null) {
      throw taken.apply(key);
    }
  }

  void delete(Key key);

  /// See [Transaction#moved]. An access that wraps another must pass it on.
  default void moved(Key from, RowFate fate) {}

  /// See [Transaction#touched].
  default void touched(Key key) {}

  /// Writes or, with null, deletes the entry of a secondary index. The write of its row validates
  /// it, so a version that the build of the index has added meanwhile is no conflict.
  default void writeEntry(Key key, byte @Nullable [] value) {
    if (value == null) {
      delete(key);
    } else {
      put(key, value);
    }
  }

  /// The locks since a call of [#claims]. The defaults suit data that nobody else uses.
  interface Claims {
    /// See [Transaction#claim].
    List<byte @Nullable []> claim(List<Key> keys, WaitPolicy policy);

    /// Whether the checks since have read at different timestamps.
    default boolean haveMoved() {
      return false;
    }

    default void giveBackAll() {}

    /// See [Transaction#upgradeLocks].
    default boolean upgrade(List<Key> rows, Set<Key> leaving) {
      return true;
    }

    default void giveBackUnwritten(List<Key> keys) {}
  }

  /// The pieces of a scan's result, fetched on demand.
  interface Chunks extends AutoCloseable {
    /// The next piece, perhaps without rows; null at the end.
    default @Nullable Chunk next() {
      return next(0);
    }

    /// @param rowsMax of this piece, 0 = no limit
    @Nullable Chunk next(long rowsMax);

    /// Entries that the ranges have looked at for the pieces so far.
    default long visited() {
      return 0;
    }

    @Override
    void close();
  }

  /// A [#scan] without locks, as a value.
  record PageRead(KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit) {
    public PageRead over(KeySpans other, long limit) {
      return new PageRead(other, reverse, program, limit);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof PageRead read
          && spans.equals(read.spans)
          && reverse == read.reverse
          && rowLimit == read.rowLimit
          && Arrays.equals(program, read.program);
    }

    @Override
    public int hashCode() {
      return 31 * spans.hashCode() + Arrays.hashCode(program);
    }
  }

  /// @param visited rows that the range looked at
  /// @param rest what the scan has still to read; null = nothing
  record Page(Chunk chunk, long visited, @Nullable KeySpans rest) {}

  /// @param output what the program delivered, in the form of
  ///   [io.massifdb.expression.program.ScanOutput]; null without a program
  /// @param rows number of rows that passed the program's filter, or of pairs
  /// @param pairs keys and values of a scan without a program
  record Chunk(byte @Nullable [] output, long rows, List<KeyValue> pairs) {}
}
