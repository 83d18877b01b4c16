/// The simulated twins of the seams, and the tools that the tests of several modules share.
///
/// A [Timeline] runs all threads of all simulated nodes one at a time, in an order drawn from a
/// seed, so the same seed gives the same run. Code under it must take time, randomness and threads
/// from the seams, and must not block in `synchronized` or in the JDK's timed waits.
///
/// | twin | what a test can do to it |
/// |---|---|
/// | [SimulatedScheduler] | kill or pause a node |
/// | [SimulatedNetwork] | delay, lose and duplicate messages; cut a link in one direction |
/// | [SimulatedDisk] | crash, which loses some of what was not synced |
/// | [MemoryEngine] | crash, which loses some of what was not flushed |
///
/// `script` runs data-driven tests, and writes their outputs anew with `-Drewrite=true`. `history`
/// checks recorded transactions for anomalies. [ThrowawayPostgres] starts a PostgreSQL to compare
/// with. [Await] waits for a condition in real time.
@NullMarked
package io.massifdb.testkit;

import org.jspecify.annotations.NullMarked;
