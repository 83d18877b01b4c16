/// Statistics for the planner: [TableStatistics] are made from a [StatisticsSample] of a table's
/// rows, and [StatisticsCodec] encodes them.
@NullMarked
package io.massifdb.planner.statistics;

import org.jspecify.annotations.NullMarked;
