package io.massifdb.backup.schedule;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.kvapi.archive.DestinationUris;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A recurring backup. Only its state and its owner ever change.
///
/// @param command the BACKUP statement for display, without secrets
public record Schedule(
    long id,
    String name,
    String owner,
    long createdMillis,
    String command,
    Task task,
    Timing timing,
    ScheduleState state) {
  /// The objects to back up and the destination. The URI and the passphrase are secret.
  public record Task(
      BackupScope scope, String uri, @Nullable String passphrase, boolean revisions) {
    @Override
    public String toString() {
      return scope + " into " + DestinationUris.redact(uri);
    }
  }

  /// The cron expressions of the backups, and how long those are kept.
  ///
  /// @param full null if every backup is a full one
  /// @param retention null to keep them for ever
  public record Timing(String recurring, @Nullable String full, @Nullable Duration retention) {}

  public Schedule with(ScheduleState next) {
    return new Schedule(id, name, owner, createdMillis, command, task, timing, next);
  }

  Schedule withOwner(String role) {
    return new Schedule(id, name, role, createdMillis, command, task, timing, state);
  }
}
