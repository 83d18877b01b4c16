package io.massifdb.planner.plan;

import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.expression.ShownValues;
import io.massifdb.expression.tree.Expression;
import java.util.List;

/// The tree that routes a row from a partitioned table to its leaves, which are numbered from 0.
public sealed interface Routing {
  /// A table that stores rows.
  record Target(int number) implements Routing {}

  /// A partitioned table.
  ///
  /// @param keys over the row of the table at the top
  /// @param partitions in the order of the scheme's partitions
  record Level(
      long tableId,
      String schemaName,
      String tableName,
      PartitionScheme scheme,
      List<Expression> keys,
      List<String> keyNames,
      ShownValues keyColumns,
      List<Routing> partitions)
      implements Routing {}
}
