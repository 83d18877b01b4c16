/// The statistics views and functions: `pg_stat_statements`, `pg_stat_database`, those of tables
/// and indexes, `pg_stats`, and the jobs. A figure that MassifDB does not have is NULL.
@NullMarked
package io.massifdb.systemcatalog.statistics;

import org.jspecify.annotations.NullMarked;
