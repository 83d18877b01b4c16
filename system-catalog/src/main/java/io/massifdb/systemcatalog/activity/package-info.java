/// The views of what sessions do and wait for: `pg_stat_activity`, `pg_locks`, progress, cursors,
/// lock waits and recent contention. They decide who may see what.
@NullMarked
package io.massifdb.systemcatalog.activity;

import org.jspecify.annotations.NullMarked;
