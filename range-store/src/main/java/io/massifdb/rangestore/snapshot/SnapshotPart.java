package io.massifdb.rangestore.snapshot;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.rangestore.replication.EngineSpan;
import java.util.List;
import java.util.Optional;

/// The calls of one transfer: begin, chunks in order, end.
public sealed interface SnapshotPart {
  /// Describes the snapshot.
  ///
  /// @param term the sending leader's term
  /// @param spans the spans of all replicated state of the range
  /// @param bytesMin the chunks have at least this size together
  record Begin(
      RangeId range,
      long from,
      long to,
      long term,
      long snapshotIndex,
      long snapshotTerm,
      ConfigurationState members,
      RangeDescriptor descriptor,
      List<EngineSpan> spans,
      Optional<RangeId> absorbed,
      long bytesMin)
      implements SnapshotPart {}

  /// An encoded write batch of puts.
  record Chunk(int number, byte[] batch) implements SnapshotPart {}

  /// Ends the transfer.
  ///
  /// @param bytes the total size of all chunks
  /// @param checksum the CRC32C of all chunks in order
  record End(int chunks, long bytes, int checksum) implements SnapshotPart {}
}
