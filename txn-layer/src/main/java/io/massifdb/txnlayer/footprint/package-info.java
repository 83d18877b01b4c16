/// The reads, locks and writes of a transaction, as data structures without I/O. Read [WriteBuffer]
/// and [ReadSpans] first.
@NullMarked
package io.massifdb.txnlayer.footprint;

import org.jspecify.annotations.NullMarked;
