/// Runs transactions at their gateway. [TransactionCoordinator] begins them. [BufferedTransaction]
/// implements one.
///
/// Each part of a transaction's state has one owner, which alone writes it (ADR 0145). An owner
/// holds only owners that are listed before it.
///
/// | owner | holds |
/// |---|---|
/// | [TransactionContext] | the isolation level, the lock timeout, the cancellation and observers |
/// | [Steps] | the order of locks and guards, by which they are undone |
/// | [Statements] | the running statement's [ReadView], and the positions that others still see |
/// | [Timestamps] | the id and the read timestamp |
/// | [WriteSet] | the buffered writes, the flushed intents and their record |
/// | [ReadSet] | the reads that must be validated |
/// | [KnownRows] | the rows that can be read without a request |
/// | [HeldLocks] | the row locks |
///
/// The other classes read, lock, refresh and commit through the owners that they are given. Five of
/// them are the transaction's face (ADR 0180): [MergedReads], [ConstraintChecks], [BufferedWrites],
/// [StatementControl] and [Ending]. [IsolationPolicy] tells all of them what the level decides, and
/// the owners raise the events of the [Lifecycle].
@NullMarked
package io.massifdb.txnlayer.coordinator;

import org.jspecify.annotations.NullMarked;
