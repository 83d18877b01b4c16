/// A session's transaction as SQL sees it. [SessionTransaction] builds its parts, and commits and
/// rolls them back together. Each part owns its state, and knows only those above it in this list:
///
/// - [Nesting]: whether a routine runs, and which of its effects prevent a retry.
/// - [DeferredWork]: the checks, triggers and notifications that wait for the commit.
/// - [KvTransaction]: the KV transaction, and the time at which it reads.
/// - [Characteristics]: the isolation level and the access mode.
/// - [BlockStatus]: idle, implicit, in a block or failed, and whether the client has seen results.
/// - [TransactionSchema]: the catalog lease and the transaction's DDL. Readers get a [CatalogView].
/// - [TransactionLocks]: the locks on tables and other objects.
/// - [Savepoints]: a stack of the marks that the other parts make.
@NullMarked
package io.massifdb.sqlengine.transaction;

import org.jspecify.annotations.NullMarked;
