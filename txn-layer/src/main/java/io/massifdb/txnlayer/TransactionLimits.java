package io.massifdb.txnlayer;

import java.time.Duration;

/// The limits of a transaction at its gateway.
///
/// @param listedLocksMax how many row locks the gateway lists, so that a new leaseholder can
///   reclaim them
/// @param pageBytesMax the approximate size of a scan page, unless the scan sets one
/// @param requestBudget how long ranges or the oracle may be unreachable before a call fails
/// @param recoveryBudget how long the gateway tries to determine the outcome of a commit with lost
///   replies before it reports it as ambiguous
/// @param heartbeatTrust how long the record counts as alive after an acknowledged heartbeat was
///   sent: less than the shortest time after which a range gives a lost gateway up
public record TransactionLimits(
    long bufferBytesMax,
    int readSpansMax,
    int listedLocksMax,
    int stagedKeysMax,
    long stagedKeyBytesMax,
    long onePhaseBytesMax,
    long pageBytesMax,
    Duration requestBudget,
    Duration recoveryBudget,
    Duration heartbeatInterval,
    Duration heartbeatTrust) {
  public static final TransactionLimits DEFAULT =
      new TransactionLimits(
          8L << 20,
          10_000,
          100_000,
          1_000,
          256L << 10,
          3_400_000,
          1L << 20,
          Duration.ofSeconds(30),
          Duration.ofSeconds(20),
          Duration.ofSeconds(1),
          Duration.ofMillis(750));

  /// Returns the buffer's limit after the first flush. A large buffer then saves no commit round,
  /// and its many small objects lengthen garbage collection pauses on the gateway and the
  /// leaseholder.
  public long laterFlushBytes() {
    return Math.min(bufferBytesMax, 1L << 20);
  }

  /// Returns the number of row locks at which intents replace them. That many take about as much
  /// memory as a full buffer.
  public long locksInMemoryMax() {
    return Math.max(1, bufferBytesMax / 256);
  }

  public TransactionLimits withBudgets(Duration request, Duration recovery) {
    return withTimes(request, recovery, heartbeatInterval, heartbeatTrust);
  }

  public TransactionLimits withHeartbeat(Duration interval, Duration trust) {
    return withTimes(requestBudget, recoveryBudget, interval, trust);
  }

  /// A transaction with more keys writes its intents first, and commits in a second round.
  public TransactionLimits withStagedKeys(int max) {
    return withSizes(bufferBytesMax, readSpansMax, listedLocksMax, max, pageBytesMax);
  }

  /// Beyond this number, neighbouring read spans are merged.
  public TransactionLimits withReadSpans(int max) {
    return withSizes(bufferBytesMax, max, listedLocksMax, stagedKeysMax, pageBytesMax);
  }

  public TransactionLimits withListedLocks(int max) {
    return withSizes(bufferBytesMax, readSpansMax, max, stagedKeysMax, pageBytesMax);
  }

  /// Beyond this size, writes are flushed before the commit.
  public TransactionLimits withBuffer(long bytesMax) {
    return withSizes(bytesMax, readSpansMax, listedLocksMax, stagedKeysMax, pageBytesMax);
  }

  public TransactionLimits withPages(long bytesMax) {
    return withSizes(bufferBytesMax, readSpansMax, listedLocksMax, stagedKeysMax, bytesMax);
  }

  private TransactionLimits withSizes(
      long bufferBytesMax,
      int readSpansMax,
      int listedLocksMax,
      int stagedKeysMax,
      long pageBytesMax) {
    return new TransactionLimits(
        bufferBytesMax,
        readSpansMax,
        listedLocksMax,
        stagedKeysMax,
        stagedKeyBytesMax,
        onePhaseBytesMax,
        pageBytesMax,
        requestBudget,
        recoveryBudget,
        heartbeatInterval,
        heartbeatTrust);
  }

  private TransactionLimits withTimes(
      Duration requestBudget,
      Duration recoveryBudget,
      Duration heartbeatInterval,
      Duration heartbeatTrust) {
    return new TransactionLimits(
        bufferBytesMax,
        readSpansMax,
        listedLocksMax,
        stagedKeysMax,
        stagedKeyBytesMax,
        onePhaseBytesMax,
        pageBytesMax,
        requestBudget,
        recoveryBudget,
        heartbeatInterval,
        heartbeatTrust);
  }
}
