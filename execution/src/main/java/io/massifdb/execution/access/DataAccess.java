package io.massifdb.execution.access;

import io.massifdb.execution.flow.FlowTargets;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.HeldWrites;
import io.massifdb.txnlayer.PartOfRow;
import io.massifdb.txnlayer.Transaction;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The operators' view of a transaction. [TransactionAccess] implements it; tests use a sorted map.
/// All calls block. Reads do not see the running statement's writes.
public interface DataAccess {
  /// The value of a key, null when there is none.
  byte @Nullable [] get(Key key, Locking locking);

  /// The values of many keys in few round trips; the i-th entry is the value of the i-th key.
  List<byte @Nullable []> getAll(List<Key> keys, Locking locking);

  /// Like [#getAll] without a lock, for a caller that needs only part of each value.
  default List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part) {
    return getAll(keys, Locking.NONE);
  }

  /// Like [#getAll], but also sees the running statement's writes. Constraint checks use it.
  List<byte @Nullable []> check(List<Key> keys, Locking locking);

  /// Whether [#followRows] and checks may see later versions than the statement's other reads.
  default boolean isReadCommitted() {
    return false;
  }

  /// Returns the timestamp at which reads run now. Only a transaction's can advance.
  default Timestamp snapshot() {
    return Timestamp.ZERO;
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

  /// Starts a group of locks that can be released before the transaction ends.
  default Claims claims() {
    return (keys, policy) -> check(keys, new Locking(LockStrength.NO_KEY_EXCLUSIVE, policy));
  }

  /// Like [#check], for a foreign key, which depends only on the rows existing.
  List<Boolean> arePresent(List<Key> keys);

  /// Like [#arePresent], but calls `missing`, possibly later, with the index of each key that has
  /// no row.
  default void requirePresent(Parents parents, IntConsumer missing) {
    List<Boolean> found = arePresent(parents.keys());
    for (int i = 0; i < found.size(); i++) {
      if (!found.get(i)) {
        missing.accept(i);
      }
    }
  }

  /// Runs the work at the point where [#requirePresent] would report. It runs again if the writes
  /// are retried.
  default void withChecks(Runnable work) {
    work.run();
  }

  /// Returns a view that checks inserted keys at once instead of at commit.
  default DataAccess checkingAtOnce() {
    return this;
  }

  /// Returns a view that leaves the check of inserted keys to [#awaitChecks].
  default DataAccess checkingLate() {
    return this;
  }

  /// See [Transaction#flush].
  default void awaitChecks() {}

  /// Whether an INSERT into these indexes fails with [#checkingLate] as it would without.
  ///
  /// @param readsThem whether the statement has yet to read some of their keys
  default boolean mayCheckLate(List<KeySpan> indexes, boolean readsThem) {
    return false;
  }

  /// Whether [#insert] may leave its check to the commit.
  default boolean checksAtCommit() {
    return false;
  }

  /// Whether writes go straight into a transaction's buffer. Only then can they be held back, and
  /// only then are they certainly hidden from a scan that is under way.
  default boolean isBuffered() {
    return false;
  }

  /// See [Transaction#bufferBytesMax].
  default long bufferBytesMax() {
    return Long.MAX_VALUE;
  }

  /// See [Transaction#holdWrites].
  default void holdWrites(@Nullable HeldWrites writes) {
    throw new AssertionError("only buffered writes can be held back");
  }

  default @Nullable HeldWrites heldWrites() {
    return null;
  }

  /// Whether [#readAhead] saves anything.
  default boolean readsAhead() {
    return false;
  }

  /// Hints that `inserted` are about to be inserted and `parents` are about to be checked for
  /// existence.
  default void readAhead(List<Key> inserted, List<Key> parents) {}

  /// Reads spans in key order, or one backwards. Where [#hasDistantRanges] holds, it also reads
  /// several backwards.
  ///
  /// @param program encoded scan program to run beside the data; null = raw keys and values
  /// @param rowLimit rows wanted at most, 0 = no limit
  Chunks scan(
      KeySpans spans, boolean reverse, byte @Nullable [] program, long rowLimit, Locking locking);

  /// Scans raw entries with the visibility and validation of [#check].
  default Chunks scanToCheck(KeySpans spans) {
    return scan(spans, false, null, 0, Locking.NONE);
  }

  /// Reads the first page of each scan in few round trips. A null page must be read with [#scan].
  default List<@Nullable Page> firstPages(List<PageRead> reads) {
    return Collections.nCopies(reads.size(), null);
  }

  /// Whether some ranges may be so far away that plain reads should be fetched together.
  default boolean hasDistantRanges() {
    return false;
  }

  /// Like [#scan] without locks, for index entries whose rows are read next and may be prefetched.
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

  /// Returns the statistics in which operators count their reads and writes.
  default TableUsage usage() {
    return TableUsage.NONE;
  }

  /// Where changes to published tables are recorded. An access that wraps another passes it on.
  default Journal journal() {
    return Journal.NONE;
  }

  /// Null if no open cursor can see the writes.
  default @Nullable RowMoves rowMoves() {
    return null;
  }

  /// Writes the value, overwriting any existing one.
  void put(Key key, byte[] value);

  /// Writes a new row under a hidden key, which no other row can have.
  default void putNumbered(Key key, byte[] value) {
    put(key, value);
  }

  /// Writes entries whose keys must not exist. A key is free after this transaction or this
  /// statement has deleted it, and taken after either has inserted it. An implicit transaction may
  /// defer the check to its commit, whose failure [DuplicateKeys#error] describes.
  ///
  /// @return null if all were written, else a duplicate key; the statement must then fail
  @Nullable Key insert(List<KeyValue> entries);

  /// Like [#insert(List)], but throws the error for a duplicate key, possibly later.
  default void insert(List<KeyValue> entries, Function<Key, SqlException> taken) {
    Key key = insert(entries);
    if (key != null) {
      throw taken.apply(key);
    }
  }

  void delete(Key key);

  /// See [Transaction#moved]. An access that wraps another must pass it on.
  default void moved(Key from, RowOutcome outcome) {}

  /// Writes a secondary index entry, or deletes it if the value is null. The write of the row is
  /// validated in its place, so a version that an index backfill has added meanwhile is no
  /// conflict.
  default void writeEntry(Key key, byte @Nullable [] value) {
    if (value == null) {
      delete(key);
    } else {
      put(key, value);
    }
  }

  /// Writes an empty index entry that tells of a deleted row. A full disk admits it like a
  /// deletion.
  default void writeRemoval(Key key) {
    writeEntry(key, new byte[0]);
  }

  /// Deletes a key that never has a value, so that the transactions which rely on its span conflict
  /// with this one. See [#readInPlaceOf].
  default void touch(Key key) {
    writeEntry(key, null);
  }

  /// Runs plain reads whose spans the commit does not validate. It validates `witness` instead,
  /// which every writer that could change their outcome must [#touch].
  default <T> T readInPlaceOf(KeySpan witness, Supplier<T> reads) {
    return reads.get();
  }

  /// The locks taken since a call of [#claims]. The defaults assume no concurrent transactions.
  interface Claims {
    /// See [Transaction#claim].
    List<byte @Nullable []> claim(List<Key> keys, WaitPolicy policy);

    /// Whether the checks since [DataAccess#claims] have read at different timestamps.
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

  /// See [Transaction#awaitDeparture].
  default boolean awaitDeparture(Key row, Predicate<byte[]> isInTheWay) {
    return false;
  }

  /// The chunks of a scan's result, fetched on demand.
  interface Chunks extends AutoCloseable {
    /// Returns the next chunk, which may be empty, or null at the end.
    default @Nullable Chunk next() {
      return next(0);
    }

    /// @param rowsMax the most rows in this chunk; 0 means no limit
    @Nullable Chunk next(long rowsMax);

    /// Returns how many entries the ranges have examined so far.
    default long visited() {
      return 0;
    }

    @Override
    void close();
  }

  /// The arguments of a [#scan] without locks.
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
