package io.massifdb.execution.usage;

/// Is told what plans read and write. Work that is later rolled back is told too.
public interface TableUsage {
  /// In the place of an index id: a scan of all rows, a sequential scan to PostgreSQL.
  int WHOLE_TABLE = -1;

  /// Counts nothing.
  TableUsage NONE = new TableUsage() {};

  /// What happens to a row.
  enum Change {
    INSERT,
    UPDATE,
    DELETE
  }

  /// @param scans begun; each key that is looked up is one
  /// @param entries looked at, whether or not they passed a filter
  default void read(long tableId, int indexId, long scans, long entries) {}

  /// Rows were fetched for the entries of a secondary index.
  default void fetched(long tableId, int indexId, long rows) {}

  default void written(long tableId, Change change, long rows) {}
}
