/// A gateway's copies of the tables that have `local_reads` (R14). The SQL layer loads them and
/// locks them, through [LocalCopies] and [CopyLocks].
@NullMarked
package io.massifdb.txnlayer.copy;

import org.jspecify.annotations.NullMarked;
