/// The leaseholder's side of the transaction protocol (docs/internals/transactions.md). A replica
/// evaluates requests under latches and locks, proposes their effects as commands, and applies
/// commands in log order. Read [Replica] first, then [Evaluator].
///
/// In these comments, B, S and C are a transaction's begin, read and commit timestamps. F is a
/// [FreshTimestamp], and M is the low-water mark of a lease. A foreign intent or version is one of
/// another transaction. The scenarios, such as F34, are listed in
/// docs/internals/transaction-scenarios.md.
@NullMarked
package io.massifdb.rangestore.replica;

import org.jspecify.annotations.NullMarked;
