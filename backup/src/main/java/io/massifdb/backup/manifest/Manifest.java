package io.massifdb.backup.manifest;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Describes the contents of one backup.
///
/// @param parent the backup that it continues; null for a full one
/// @param clusterFormat the format version that was active; 0 if a release before 0.4.0 wrote it
/// @param start the parent's end; [Timestamp#ZERO] for a full backup
/// @param revisions whether it has every version after its start, and not only the newest
/// @param systemEntries unversioned entries, such as the positions of sequences, as of some time
///   after the end
/// @param spans the spans of the indexes and large objects that it covers, in key order
/// @param files in key order. Two share a key only if its versions did not fit into one.
public record Manifest(
    String chain,
    String name,
    @Nullable String parent,
    String clusterId,
    int clusterFormat,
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

  /// Returns the folder of its files in the collection.
  public String folder() {
    return BackupNames.folder(chain, name);
  }

  /// Whether this backup and its ancestors can restore the moment.
  public boolean covers(Timestamp moment) {
    return moment.equals(end)
        || (!isFull() && revisions && moment.isAfter(start) && moment.isBefore(end));
  }
}
