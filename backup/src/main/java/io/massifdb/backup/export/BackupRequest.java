package io.massifdb.backup.export;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.kvapi.Timestamp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What a statement or a schedule asks to be backed up.
 *
 * @param chain that an incremental backup continues; null for the latest
 * @param end null for the present
 * @param description of the job, without secrets
 * @param historyKept how long an incremental backup stays possible after this one; null for {@link
 *     BackupSettings#HISTORY_RETENTION}
 */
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
