package io.massifdb.backup.export;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The parameters of a backup that a statement or a schedule requests.
///
/// @param chain the chain that an incremental backup continues; null for the latest
/// @param end null for the present
/// @param description the job's description, without secrets
/// @param historyKept how long an incremental backup stays possible after this one; null for
///   [BackupSettings#HISTORY_RETENTION]
public record BackupRequest(
    BackupScope scope,
    String uri,
    @Nullable String passphrase,
    boolean incremental,
    @Nullable String chain,
    @Nullable Timestamp end,
    boolean revisions,
    String description,
    String owner,
    @Nullable Duration historyKept) {
  @Override
  public String toString() {
    return description;
  }
}
