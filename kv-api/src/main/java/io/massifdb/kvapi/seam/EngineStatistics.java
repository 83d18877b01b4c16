package io.massifdb.kvapi.seam;

/// The state of a log-structured [Engine], over all families. Counts are since it was opened.
///
/// @param levelZeroFiles of the family that has most; a read looks into each of them
/// @param pendingCompactionBytes an estimate of what compactions have yet to rewrite
/// @param stalledSeconds how long writes were held up for flushes and compactions to catch up
/// @param writtenBytes of the batches
/// @param compactionWrittenBytes what flushes and compactions wrote
public record EngineStatistics(
    long fileBytes,
    long memtableBytes,
    long cacheBytes,
    long cacheCapacityBytes,
    long levelZeroFiles,
    long pendingCompactionBytes,
    long runningCompactions,
    long runningFlushes,
    long backgroundErrors,
    double stalledSeconds,
    long writtenBytes,
    long compactionReadBytes,
    long compactionWrittenBytes) {}
