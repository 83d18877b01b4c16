package io.massifdb.txnlayer;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import org.jspecify.annotations.Nullable;

/// The writes of a [Transaction], which go into its buffer.
public interface TransactionWrites {
  /// @param readAt the timestamp at which the row was read; null for a blind write
  void put(Key key, byte[] value, @Nullable Timestamp readAt);

  /// Blindly writes an empty value that stands for a deletion. A full disk admits it like one.
  void putRemoval(Key key);

  /// Writes a key that must be absent. That is checked against the buffer at once, and against the
  /// ranges at the commit ([ConditionFailedException]).
  void insert(Key key, byte[] value);

  /// @param readAt the timestamp at which the row was read; null for a blind delete
  void delete(Key key, @Nullable Timestamp readAt);

  /// Declares that the row which the running statement deleted at the key has moved elsewhere.
  void moved(Key from, RowOutcome outcome);

  /// Sends the buffered writes as intents and waits for them, and so checks the keys of [#insert].
  /// After a failure not even a rollback to a savepoint is possible.
  void flush();

  /// Returns the size at which the buffer is flushed for the first time.
  long bufferBytesMax();

  /// Registers writes that the caller has yet to make; null ends that. The transaction has them
  /// released before another statement could miss them: at a nested statement, a savepoint and the
  /// commit. Undoing the statement drops them.
  void hold(@Nullable HeldWrites writes);

  @Nullable HeldWrites held();

  /// Releases the held writes, if there are any, and holds none from then on.
  void releaseHeld();

  /// True when something was written and not rolled back.
  boolean exist();
}
