/// One node's storage: its replicas over one engine, one Raft log and one Raft loop.
///
/// The host opens a [Store] with its [StoreSeams] and [StorePorts], starts it, and hands it batches
/// through [Store#execute] from any thread. The store knows keys and timestamps, but no SQL: a
/// scan's program runs through a port.
///
/// ## The path of a write
///
/// 1. `replica` checks the lease, and `concurrency` takes latches and waits for locks.
/// 2. `evaluation` runs the requests against `mvcc`. The result is a command of plain effects.
/// 3. `loop` proposes it, and `log` makes it durable, with one sync for all ranges.
/// 4. `state` applies it to the `engine` of each replica in log order. Then the leaseholder
///    answers.
///
/// A read ends after step 2, and checks the lease once more. The engine has no write-ahead log of
/// its own: after a crash the store applies the Raft log again from the last flush.
///
/// ## In the background
///
/// [SplitQueue] and [MergeQueue] keep ranges near their size, and [HistoryUpkeep] looks after old
/// versions. `deadspans` lets scans skip deleted rows, `erasures` stores many deletions as one, and
/// `caches` says when a cache is valid. Where replicas live is decided in `cluster`.
///
/// Keys, commands and the log are stored data: docs/internals/formats specifies them.
@NullMarked
package io.massifdb.rangestore;

import org.jspecify.annotations.NullMarked;
