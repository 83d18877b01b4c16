/// The gateway's half of transactions. It depends on `kv-api` alone.
///
/// `TransactionCoordinator` begins a [Transaction], which one thread then reads and writes through,
/// and commits or rolls back. A transaction is one attempt: after a [TransactionRetryException] the
/// caller rolls back and runs its work again in a new one. After a [CommitAmbiguousException]
/// nobody knows the outcome yet, and the caller must not run the work again.
///
/// ## The life of a transaction
///
/// 1. Reads see the snapshot of the begin timestamp. `ReadSet` remembers what they covered.
/// 2. Writes stay in the `WriteBuffer`. When that is full, `WriteThrough` writes them as intents.
/// 3. When the timestamp has to move, `Refresher` checks that no read has changed in between.
/// 4. `Committer` commits in one round where it can; its comment lists the forms.
/// 5. `Cleanup` frees the locks and turns the intents into versions, while the client goes on.
///
/// | package | holds |
/// |---|---|
/// | `coordinator` | the implementation of transactions; this package has their API |
/// | `footprint` | what a transaction has read, locked and written |
/// | `mirror` | the gateway's mirrors of tables that are rarely written |
/// | `prefetch` | the pages that a scan requests ahead of its reader |
/// | `routing` | the cache of ranges, and the sender that follows splits and leases |
/// | `cleanup` | the announcement of commits, and the resolution of their intents in batches |
/// | `oracle` | the source of timestamps |
/// | `deadlock` | the detector of cycles among waiting transactions |
/// | `ingest` | bulk loads as sorted files |
@NullMarked
package io.massifdb.txnlayer;

import org.jspecify.annotations.NullMarked;
