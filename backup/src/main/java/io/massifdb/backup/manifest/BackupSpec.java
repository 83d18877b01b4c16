package io.massifdb.backup.manifest;

import io.massifdb.backup.archive.Seal;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Everything that a node needs to run a backup. The URI and the seal are secret.
///
/// @param parent null for a full backup
/// @param start the parent's end, or [Timestamp#ZERO]
/// @param series identifies the backups of the same objects into the same collection. The newest of
///   a series protects the history that the next one needs.
/// @param historyKept how long that history is protected
public record BackupSpec(
    String uri,
    Seal seal,
    String chain,
    String name,
    @Nullable String parent,
    Timestamp start,
    Timestamp end,
    boolean revisions,
    BackupScope scope,
    String series,
    Duration historyKept) {

  public BackupSpec withScope(BackupScope other) {
    return new BackupSpec(
        uri, seal, chain, name, parent, start, end, revisions, other, series, historyKept);
  }

  public String folder() {
    return BackupNames.folder(chain, name);
  }

  /// Whether the backup has all versions after its start.
  public boolean coversInterval() {
    return parent != null && revisions;
  }

  /// Returns the time from which the backup covers its catalog and its new indexes.
  public Timestamp base() {
    return coversInterval() ? start : end;
  }

  @Override
  public String toString() {
    return "backup " + name;
  }
}
