/// Trees of partitions: which tables belong to one ([PartitionTree]), and where rows lie
/// ([PartitionScheme]).
@NullMarked
package io.massifdb.catalog.partition;

import org.jspecify.annotations.NullMarked;
