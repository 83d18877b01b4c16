/// What a transaction has read, locked and written, as data structures without I/O. Read
/// [WriteBuffer] and [ReadSpans] first.
@NullMarked
package io.massifdb.txnlayer.footprint;

import org.jspecify.annotations.NullMarked;
