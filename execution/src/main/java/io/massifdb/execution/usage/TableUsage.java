package io.massifdb.execution.usage;

/// Counts the reads and writes of plans, including work that is later rolled back.
public interface TableUsage {
  /// Used as the index id for a scan of all rows, which PostgreSQL calls a sequential scan.
  int WHOLE_TABLE = -1;

  TableUsage NONE = new TableUsage() {};

  enum Change {
    INSERT,
    UPDATE,
    DELETE
  }

  /// @param scans the scans started; each key lookup counts as one
  /// @param entries the entries examined, whether or not they passed a filter
  default void read(long tableId, int indexId, long scans, long entries) {}

  default void fetched(long tableId, int indexId, long rows) {}

  default void written(long tableId, Change change, long rows) {}
}
