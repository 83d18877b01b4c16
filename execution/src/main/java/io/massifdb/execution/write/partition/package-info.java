/// Routes the writes of a partitioned table to its leaves. Start with [PartitionedWriteOperator].
@NullMarked
package io.massifdb.execution.write.partition;

import org.jspecify.annotations.NullMarked;
