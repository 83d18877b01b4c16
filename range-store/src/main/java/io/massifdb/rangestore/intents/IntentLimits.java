package io.massifdb.rangestore.intents;

/// Bounds the memory and the work per request that large transactions cost a store.
///
/// @param indexEntries the most entries in a replica's [IntentIndex]
/// @param pageIntents the most intents that one request examines
/// @param many a transaction with more intents or locks than this in one place is treated as large
/// @param finishedTransactions how many transaction outcomes a store caches
/// @param storeLocks the number of row locks in a store beyond which large transactions get no more
public record IntentLimits(
    int indexEntries,
    int pageIntents,
    int many,
    int finishedTransactions,
    int storeLocks,
    RunLimits runs) {
  public static final IntentLimits DEFAULT = new IntentLimits(1_024, 4_096, 32, 4_096, 200_000);

  /// Bytes of intents that one request looks at.
  public static final int PAGE_BYTES = 1 << 20;

  public IntentLimits(
      int indexEntries, int pageIntents, int many, int finishedTransactions, int storeLocks) {
    this(indexEntries, pageIntents, many, finishedTransactions, storeLocks, RunLimits.DEFAULT);
  }

  public IntentLimits withRuns(RunLimits next) {
    return new IntentLimits(
        indexEntries, pageIntents, many, finishedTransactions, storeLocks, next);
  }
}
