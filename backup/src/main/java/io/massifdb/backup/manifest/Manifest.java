package io.massifdb.backup.manifest;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one backup consists of.
 *
 * @param parent the backup that it continues; null for a full one
 * @param start the parent's end; {@link Timestamp#ZERO} for a full backup
 * @param revisions it has every version after its start, and not only the newest
 * @param systemEntries unversioned entries, such as the positions of sequences, as they were at
 *     some time after the end
 * @param spans of the public indexes and large objects that it covers, in key order
 * @param files in key order. Two share a key only if its versions did not fit into one
 */
public record Manifest(
    String chain,
    String name,
    @Nullable String parent,
    String clusterId,
    Timestamp start,
    Timestamp end,
    boolean revisions,
    BackupScope scope,
    CatalogHistory catalog,
    List<KeyValue> systemEntries,
    List<KeySpan> spans,
    List<DataFile> files,
    List<ObjectSize> sizes) {

  public boolean isFull() {
    return parent == null;
  }

  /** Where its files lie in the collection. */
  public String folder() {
    return BackupNames.folder(chain, name);
  }

  /** Whether it and the backups before it give the state at that moment. */
  public boolean covers(Timestamp moment) {
    return moment.equals(end)
        || (!isFull() && revisions && moment.isAfter(start) && moment.isBefore(end));
  }
}
