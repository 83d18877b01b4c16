/// The views of what sessions wait for: `pg_locks`, `pg_stat_ssl`, current lock waits and recent
/// contention. [Activity] is the port through which they learn it; they decide who may see what.
@NullMarked
package io.massifdb.sqlfrontend.system.activity;

import org.jspecify.annotations.NullMarked;
