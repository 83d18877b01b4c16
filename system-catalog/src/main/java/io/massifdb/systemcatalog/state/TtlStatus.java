package io.massifdb.systemcatalog.state;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// One row of `massif_internal.massif_row_ttl`. Times are milliseconds since 1970.
///
/// @param nextRunMillis null while no job may start, and until the cluster has seen a new schedule
/// @param lagMillis how long the table has been behind its schedule; null unless it has one
/// @param jobId the unfinished job, if there is one
/// @param last null before the first job has ended
public record TtlStatus(
    long tableId,
    State state,
    @Nullable Long nextRunMillis,
    @Nullable Long lagMillis,
    @Nullable Long jobId,
    @Nullable LastJob last) {
  public enum State {
    /// It waits for its next job.
    SCHEDULED,
    /// It has an unfinished job.
    RUNNING,
    /// It has `ttl_pause`.
    PAUSED,
    /// A subscription fills the table.
    SUBSCRIBED,
    /// The cluster setting keeps all jobs from running.
    DISABLED;

    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param rowsLeft the expired rows that it could not delete; null if it did not get to the end
  /// @param error null unless it has failed
  public record LastJob(
      long id,
      String status,
      long finishedMillis,
      long rowsDeleted,
      @Nullable Long rowsLeft,
      @Nullable String error) {}

  /// Whether the table should have jobs, and the last one has failed.
  public boolean isFailing() {
    return lagMillis != null && last != null && last.error() != null;
  }
}
