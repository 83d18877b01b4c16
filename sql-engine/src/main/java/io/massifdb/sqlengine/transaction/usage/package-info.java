/// Counts what sessions run, read and write, for the `pg_stat_` views and for automatic ANALYZE.
/// Each node counts in memory ([NodeUsage]).
@NullMarked
package io.massifdb.sqlengine.transaction.usage;

import org.jspecify.annotations.NullMarked;
