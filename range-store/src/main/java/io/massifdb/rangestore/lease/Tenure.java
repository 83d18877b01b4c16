package io.massifdb.rangestore.lease;

import io.massifdb.rangestore.changes.HoldFence;

/**
 * What a leaseholder keeps in memory for one lease (one term is one lease, R7): it starts with the
 * low-water mark M over everything and ends with the lease.
 */
public record Tenure(
    long term,
    TimestampCache cache,
    RecentWrites written,
    RecordLiveness liveness,
    ClosingTracker closing,
    HoldFence holds) {}
