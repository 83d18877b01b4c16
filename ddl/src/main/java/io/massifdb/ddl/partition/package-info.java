/// DDL of partitioned tables: [PartitionedTables] creates, [Attachments] attaches and detaches,
/// [PartitionAlterations] and [PartitionUpkeep] pass changes down.
@NullMarked
package io.massifdb.ddl.partition;

import org.jspecify.annotations.NullMarked;
