package io.massifdb.rangestore.snapshot;

/// The receiver's answer to each call of a snapshot transfer.
public sealed interface SnapshotAnswer {
  /// This many chunks have arrived, which is also the number of the next chunk to send.
  record Staged(int chunks) implements SnapshotAnswer {}

  /// The whole snapshot has arrived and was handed to the replica.
  record Complete() implements SnapshotAnswer {}

  /// The receiver does not know the transfer, for example after a restart, so it must start over.
  record Unknown() implements SnapshotAnswer {}

  /// There is no point in trying again.
  record Refused(String reason) implements SnapshotAnswer {}
}
