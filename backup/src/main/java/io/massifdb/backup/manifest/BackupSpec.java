package io.massifdb.backup.manifest;

import io.massifdb.backup.archive.Seal;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * All that a node must know to run a backup. The URI and the seal are secret.
 *
 * @param parent null for a full backup
 * @param start the parent's end, or {@link Timestamp#ZERO}
 * @param series is the same for backups of the same objects into the same collection. The newest of
 *     a series holds history for the next one
 * @param historyKept for how long it does
 */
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

  /** Whether it has all versions after its start. */
  public boolean coversInterval() {
    return parent != null && revisions;
  }

  /** The moment from which its catalog and its new indexes begin. */
  public Timestamp base() {
    return coversInterval() ? start : end;
  }

  @Override
  public String toString() {
    return "backup " + name;
  }
}
