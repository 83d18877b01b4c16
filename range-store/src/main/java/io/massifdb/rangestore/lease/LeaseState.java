package io.massifdb.rangestore.lease;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.changes.HoldFence;

/// The in-memory state of one lease. Each term has one lease (R7). It starts with every key counted
/// as read at the low-water mark M, and is discarded with the lease.
///
/// @param lowWaterMark is above all that was written under earlier leases
public record LeaseState(
    long term,
    Timestamp lowWaterMark,
    TimestampCache cache,
    RecentWrites written,
    RecordLiveness liveness,
    ClosingTracker closing,
    HoldFence holds,
    CounterWindows counters) {}
