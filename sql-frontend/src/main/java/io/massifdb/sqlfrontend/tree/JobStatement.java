package io.massifdb.sqlfrontend.tree;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A statement that starts, inspects or controls a resumable job. Options have lower-case names.
public sealed interface JobStatement extends Statement {

  /// Its first words, for messages.
  default String command() {
    return switch (this) {
      case Backup _ -> "BACKUP";
      case Restore _ -> "RESTORE";
      case ShowBackups _ -> "SHOW BACKUPS";
      case ShowBackup _ -> "SHOW BACKUP";
      case ControlJob it -> it.action() + " JOB";
      case CreateSchedule _ -> "CREATE SCHEDULE";
      case ShowSchedules _ -> "SHOW SCHEDULES";
      case ControlSchedule it -> it.action() + " SCHEDULE";
    };
  }

  default boolean isShow() {
    return command().startsWith("SHOW");
  }

  @Override
  default String tag() {
    return isShow() ? "SHOW" : command();
  }

  /// @param incremental INTO LATEST IN
  record Backup(
      BackupTargets targets,
      boolean incremental,
      TextArgument uri,
      @Nullable TextArgument asOf,
      Map<String, TextArgument> options)
      implements JobStatement {}

  /// @param chain null for LATEST
  /// @param uri null without FROM, when the source is the cluster's own history
  record Restore(
      BackupTargets targets,
      @Nullable TextArgument chain,
      @Nullable TextArgument uri,
      @Nullable TextArgument asOf,
      Map<String, TextArgument> options)
      implements JobStatement {
    /// Whether it brings tables back from the history, which their owners may do.
    public boolean isForOwners() {
      return uri == null && targets.kind() == BackupTargets.Kind.TABLES;
    }
  }

  record ShowBackups(TextArgument uri) implements JobStatement {}

  /// @param chain null for LATEST
  record ShowBackup(
      @Nullable TextArgument chain, TextArgument uri, Map<String, TextArgument> options)
      implements JobStatement {}

  record ControlJob(Action action, TextArgument job) implements JobStatement {
    /// The word before JOB.
    public enum Action {
      PAUSE,
      RESUME,
      CANCEL
    }
  }

  sealed interface ScheduleStatement extends JobStatement {}

  /// @param full null without FULL BACKUP, and with ALWAYS
  record CreateSchedule(
      TextArgument name,
      boolean ifNotExists,
      Backup backup,
      TextArgument recurring,
      @Nullable TextArgument full,
      boolean alwaysFull,
      Map<String, TextArgument> options)
      implements ScheduleStatement {}

  record ShowSchedules() implements ScheduleStatement {}

  /// @param schedule its name or id
  record ControlSchedule(Verb action, TextArgument schedule, boolean ifExists)
      implements ScheduleStatement {
    public enum Verb {
      PAUSE,
      RESUME,
      DROP
    }
  }
}
