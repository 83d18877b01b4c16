package io.massifdb.rangestore.log;

import io.massifdb.raft.Entry;
import io.massifdb.raft.HardState;

/// One record of the log; see docs/internals/formats/raft-log.md.
sealed interface LogRecord {
  /// The range id of records that belong to no range.
  long NO_RANGE = 0;

  long range();

  /// The first record of each batch. It is written only after everything before it is durable.
  record BatchStart(long batch) implements LogRecord {
    @Override
    public long range() {
      return NO_RANGE;
    }
  }

  /// An entry that replaces all entries from its index on.
  record Append(long range, Entry entry) implements LogRecord {}

  /// A live entry copied from a segment that will be deleted. It replaces no other entries.
  record Rewrite(long range, Entry entry) implements LogRecord {}

  /// Term, vote and commit index.
  record Hard(long range, HardState state) implements LogRecord {}

  /// The entries up to the index are not needed any more.
  record Truncate(long range, long index, long term) implements LogRecord {}

  /// A snapshot that is durable in the engine has replaced the whole log.
  record Reset(long range, long index, long term) implements LogRecord {}

  /// From here on the engine may hold the snapshot although the log was not reset yet.
  record BeginInstall(long range, long index, long term) implements LogRecord {}

  /// Creates a replica's log, or repeats its state at the start of a segment.
  record Group(
      long range,
      long replicaId,
      long baseIndex,
      long baseTerm,
      HardState state,
      long installIndex,
      long installTerm)
      implements LogRecord {}

  /// Destroys the range's replicas with this or a lower id.
  record Destroy(long range, long replicaId) implements LogRecord {}

  /// Marks the clean end of a segment.
  record Seal() implements LogRecord {
    @Override
    public long range() {
      return NO_RANGE;
    }
  }
}
