package io.massifdb.rangestore.lease;

import io.massifdb.rangestore.changes.HoldFence;

/// The in-memory state of one lease. Each term has one lease (R7). It starts with every key counted
/// as read at the low-water mark M, and is discarded with the lease.
public record LeaseState(
    long term,
    TimestampCache cache,
    RecentWrites written,
    RecordLiveness liveness,
    ClosingTracker closing,
    HoldFence holds,
    CounterWindows counters) {}
