package io.massifdb.rangestore.loop;

import io.massifdb.rangestore.replication.LeaseSettings;
import java.time.Duration;

/// The timing and limits of a store's Raft groups.
///
/// @param electionTicks the minimum silence before a follower campaigns or votes for another
///   candidate. It is one tick longer than the promise, because the first tick may be short
/// @param sleepAfterTicks a group that is idle for this long sleeps; 0 means never
/// @param promise how long a voter refuses to vote after hearing from a leader, or after starting
/// @param lease how much of the promise a leader relies on
/// @param applyWorkers threads that apply the ranges of tables; as many again take bulk work
/// @param messageBytes the most entry bytes in one append
/// @param inflightBytes the most unacknowledged bytes sent to one follower
/// @param uncommittedBytes the most uncommitted proposal bytes that a leader accepts
/// @param applyBytes the most entry bytes being applied at once
/// @param groupLogBytes above this, a group's log is truncated even if a follower still needs it
/// @param flushLogBytes the engine is flushed after this much was written to the log
/// @param flushInterval the engine is also flushed after this time, if anything was written
/// @param snapshotBytesPerSecond the limit for all snapshots that a store sends
/// @param snapshotTimeout the timeout of one call of a transfer
public record LoopSettings(
    Duration tick,
    int electionTicks,
    int heartbeatTicks,
    int sleepAfterTicks,
    Duration promise,
    LeaseSettings lease,
    int applyWorkers,
    int messageBytes,
    int inflightBytes,
    int uncommittedBytes,
    int applyBytes,
    long groupLogBytes,
    long flushLogBytes,
    Duration flushInterval,
    int snapshotChunkBytes,
    long snapshotBytesPerSecond,
    Duration snapshotTimeout) {
  public static final LoopSettings DEFAULT =
      new LoopSettings(
          Duration.ofMillis(50),
          13,
          2,
          20,
          Duration.ofMillis(600),
          LeaseSettings.DEFAULT,
          2,
          512 << 10,
          16 << 20,
          32 << 20,
          8 << 20,
          64 << 20,
          32 << 20,
          Duration.ofSeconds(30),
          512 << 10,
          32L << 20,
          Duration.ofSeconds(10));

  /// Entries of at least this total size are applied on a bulk worker.
  int bulkApplyBytes() {
    return snapshotChunkBytes / 4;
  }

  /// For tests.
  public LoopSettings withLimits(long groupLog, long flushLog, Duration flushEvery, int chunk) {
    return new LoopSettings(
        tick,
        electionTicks,
        heartbeatTicks,
        sleepAfterTicks,
        promise,
        lease,
        applyWorkers,
        messageBytes,
        inflightBytes,
        uncommittedBytes,
        applyBytes,
        groupLog,
        flushLog,
        flushEvery,
        chunk,
        snapshotBytesPerSecond,
        snapshotTimeout);
  }

  /// For tests.
  public LoopSettings withSleepAfterTicks(int after) {
    return with(after, lease);
  }

  public LoopSettings withLease(LeaseSettings other) {
    return with(sleepAfterTicks, other);
  }

  private LoopSettings with(int after, LeaseSettings leases) {
    return new LoopSettings(
        tick,
        electionTicks,
        heartbeatTicks,
        after,
        promise,
        leases,
        applyWorkers,
        messageBytes,
        inflightBytes,
        uncommittedBytes,
        applyBytes,
        groupLogBytes,
        flushLogBytes,
        flushInterval,
        snapshotChunkBytes,
        snapshotBytesPerSecond,
        snapshotTimeout);
  }

  /// For tests.
  public LoopSettings withSnapshotRate(long bytesPerSecond) {
    return new LoopSettings(
        tick,
        electionTicks,
        heartbeatTicks,
        sleepAfterTicks,
        promise,
        lease,
        applyWorkers,
        messageBytes,
        inflightBytes,
        uncommittedBytes,
        applyBytes,
        groupLogBytes,
        flushLogBytes,
        flushInterval,
        snapshotChunkBytes,
        bytesPerSecond,
        snapshotTimeout);
  }
}
