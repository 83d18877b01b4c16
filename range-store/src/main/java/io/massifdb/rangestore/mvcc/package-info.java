/// The engine formats of versions, intents and transaction records, and the reads and writes over
/// them. This package uses no locks, clocks or proposals: a reader works on a snapshot, and a
/// writer fills a write batch. Read [MvccReader] first.
@NullMarked
package io.massifdb.rangestore.mvcc;

import org.jspecify.annotations.NullMarked;
