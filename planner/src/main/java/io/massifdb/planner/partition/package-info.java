/// Plans over partitioned tables: scans of the partitions that conditions leave ([PartitionReads]),
/// and the way of rows to them ([PartitionKeys]).
@NullMarked
package io.massifdb.planner.partition;

import org.jspecify.annotations.NullMarked;
