package io.massifdb.kvapi.admission;

import java.time.Duration;

/// How busy a node is.
///
/// @param running long tasks that hold a slot
/// @param waiting long tasks that wait for one
/// @param overloaded the queue is full, so new long statements are refused
/// @param waits how often a task had to wait, since the node started
/// @param refusals statements refused since the node started
/// @param stall how long a new thread has been waiting to run. Near zero on a node that can serve,
///   however long the queue is
public record Load(
    int running, int waiting, boolean overloaded, long waits, long refusals, Duration stall) {}
