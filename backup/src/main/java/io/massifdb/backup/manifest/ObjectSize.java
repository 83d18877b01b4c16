package io.massifdb.backup.manifest;

/// The size in a backup of one table, or of one database's large objects.
///
/// @param rows the number of versions and deletions in the primary index
/// @param bytes the uncompressed size of the keys and values of all indexes
public record ObjectSize(long id, long rows, long bytes) {
  public ObjectSize plus(ObjectSize other) {
    return new ObjectSize(id, rows + other.rows, bytes + other.bytes);
  }
}
