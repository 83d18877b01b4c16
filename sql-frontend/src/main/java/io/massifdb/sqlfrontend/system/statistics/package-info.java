/// The statistics views and functions: `pg_stat_statements`, `pg_stat_database`, those of tables
/// and indexes, `pg_stats`, and the jobs. The server gives them their figures through
/// [StatisticsPort]. A figure that MassifDB does not have is NULL.
@NullMarked
package io.massifdb.sqlfrontend.system.statistics;

import org.jspecify.annotations.NullMarked;
