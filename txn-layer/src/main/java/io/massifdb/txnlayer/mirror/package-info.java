/// A gateway's mirrors of the tables that have `local_reads` (R14). The SQL layer loads them and
/// locks them, through [LocalMirrors] and [MirrorLocks].
@NullMarked
package io.massifdb.txnlayer.mirror;

import org.jspecify.annotations.NullMarked;
