package io.massifdb.backup.schedule;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.kvapi.archive.DestinationUris;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A backup that the cluster makes again and again. Only its state and its owner change.
 *
 * @param command the BACKUP statement for display, without secrets
 */
public record Schedule(
    long id,
    String name,
    String owner,
    long createdMillis,
    String command,
    Task task,
    Timing timing,
    ScheduleState state) {
  /** What is backed up, and where to. The URI and the passphrase are secret. */
  public record Task(
      BackupScope scope, String uri, @Nullable String passphrase, boolean revisions) {
    @Override
    public String toString() {
      return scope + " into " + DestinationUris.redact(uri);
    }
  }

  /**
   * When backups are made, as cron expressions, and how long they are kept.
   *
   * @param full null if every backup is a full one
   * @param retention null for ever
   */
  public record Timing(String recurring, @Nullable String full, @Nullable Duration retention) {}

  public Schedule with(ScheduleState next) {
    return new Schedule(id, name, owner, createdMillis, command, task, timing, next);
  }

  Schedule withOwner(String role) {
    return new Schedule(id, name, role, createdMillis, command, task, timing, state);
  }
}
