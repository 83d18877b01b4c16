package io.massifdb.backup.manifest;

/**
 * What a backup holds of a table, or of the large objects of a database.
 *
 * @param rows versions and deletions in the primary index
 * @param bytes of the keys and values of all indexes, uncompressed
 */
public record ObjectSize(long id, long rows, long bytes) {
  public ObjectSize plus(ObjectSize other) {
    return new ObjectSize(id, rows + other.rows, bytes + other.bytes);
  }
}
