package io.massifdb.execution.access;

import io.massifdb.execution.write.row.DuplicateKeys;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.planner.plan.Parents;
import io.massifdb.txnlayer.HeldWrites;
import io.massifdb.txnlayer.TransactionErasures;
import io.massifdb.txnlayer.TransactionWrites;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Where the writes of operators go, with the checks that can be made wherever they arrive.
public interface DataWrites {
  /// What is written, which decides what the commit validates.
  enum Kind {
    /// A row or an entry that the statement has read. A change since then is a conflict.
    ROW,

    /// A new row under a hidden key, which no other row can have.
    NUMBERED_ROW,

    /// An entry of a secondary index. The write of the row is validated in its place, so a version
    /// that an index backfill has added meanwhile is no conflict.
    ENTRY,

    /// An empty entry that tells of a deleted row. A full disk admits it like a deletion.
    REMOVAL,

    /// The deletion of a key that never has a value, so that the transactions which rely on its
    /// span conflict with this one. See [DataReads#readInPlaceOf].
    TOUCH
  }

  /// Overwrites any existing value; a null value deletes the key.
  void write(Kind kind, Key key, byte @Nullable [] value);

  /// Writes entries whose keys must not exist. A key is free after this transaction or this
  /// statement has deleted it, and taken after either has inserted it. If [#checksLate] holds, a
  /// flush or the commit may find the duplicate, whose failure [DuplicateKeys#error] describes.
  ///
  /// @param taken gives the error for a duplicate key
  void insert(List<KeyValue> entries, Function<Key, SqlException> taken);

  /// See [TransactionWrites#moved].
  void moved(Key from, RowOutcome outcome);

  /// Checks a foreign key, and calls `missing` with the index of each key that has no row.
  void requirePresent(Parents parents, IntConsumer missing);

  /// Whether [#insert] may leave its check to the next flush or to the commit.
  boolean checksLate();

  /// Returns a view for which [#checksLate] has that value, if these writes have the choice.
  DataWrites checking(boolean late);

  /// Returns null unless the writes go straight into a transaction's buffer. Only then can they be
  /// held back, and only then are they certainly hidden from a scan that is under way.
  @Nullable Buffer buffer();

  /// Deletes rows at their ranges, past the buffer.
  TransactionErasures erasures();

  /// What a large statement can arrange with its transaction's buffer.
  interface Buffer {
    /// See [TransactionWrites#bufferBytesMax].
    long bytesMax();

    /// See [TransactionWrites#hold].
    void hold(@Nullable HeldWrites writes);

    @Nullable HeldWrites held();

    /// Whether an INSERT into these indexes fails with late checks as it would without.
    ///
    /// @param readsThem whether the statement has yet to read some of their keys
    boolean mayCheckLate(List<KeySpan> indexes, boolean readsThem);

    /// See [TransactionWrites#flush].
    void flush();

    /// Hints that `inserted` are about to be inserted and `parents` are about to be checked.
    void readAhead(List<Key> inserted, List<Key> parents);
  }
}
