package io.massifdb.rangestore.services;

import java.time.Duration;

/// The timeouts and limits of a replica.
///
/// @param recordTimeout the silence after which a coordinator counts as gone (R10)
/// @param timestampCacheEntries the entries kept per range before the low-water mark rises
/// @param freshTimestampBudget how long latches may be held while F is allocated
/// @param firstPushDelay how long to wait for an intent's resolution before the first push
/// @param waitRound how often a waiting request reports its edges and pushes again
/// @param holderInquiry how long to wait before asking the gateway of a lock's or intent's holder
///   (scenario F34)
/// @param refreshWait how long a refresh waits for intents that cannot be pushed
/// @param proposalWait the minimum time that a request waits for its command
public record ReplicaSettings(
    Duration recordTimeout,
    int timestampCacheEntries,
    Duration freshTimestampBudget,
    Duration firstPushDelay,
    Duration waitRound,
    Duration holderInquiry,
    Duration refreshWait,
    Duration proposalWait) {
  public static ReplicaSettings defaults() {
    return new ReplicaSettings(
        Duration.ofSeconds(5),
        65_536,
        Duration.ofSeconds(2),
        Duration.ofMillis(3),
        Duration.ofMillis(50),
        Duration.ofMillis(500),
        Duration.ofMillis(200),
        Duration.ofSeconds(5));
  }

  /// Returns how long a read stays in the timestamp cache at least, unless the cache is full.
  public Duration readsKept() {
    return recordTimeout.multipliedBy(2);
  }

  public ReplicaSettings with(Duration timeoutOfRecords, int entriesOfTimestampCache) {
    return new ReplicaSettings(
        timeoutOfRecords,
        entriesOfTimestampCache,
        freshTimestampBudget,
        firstPushDelay,
        waitRound,
        holderInquiry,
        refreshWait,
        proposalWait);
  }
}
