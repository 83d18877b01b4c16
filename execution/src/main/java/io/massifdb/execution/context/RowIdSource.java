package io.massifdb.execution.context;

/// Allocates the hidden keys of tables without a primary key. Each number is unique in the cluster.
@FunctionalInterface
public interface RowIdSource {
  long next();
}
