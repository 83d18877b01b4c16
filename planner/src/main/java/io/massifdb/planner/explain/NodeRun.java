package io.massifdb.planner.explain;

/// The run-time statistics of one plan node. All figures are totals over its loops.
///
/// @param loops how often it was started
/// @param nanosToFirst the time until the first batch
/// @param nanos the time spent in it and in its inputs
public record NodeRun(
    long loops, long rows, long nanosToFirst, long nanos, long spilledBytes, Traffic traffic) {}
