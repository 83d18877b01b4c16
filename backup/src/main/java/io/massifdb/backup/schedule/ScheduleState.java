package io.massifdb.backup.schedule;

import org.jspecify.annotations.Nullable;

/// The changing state of a schedule. Times come from the oracle.
///
/// @param nextRunMillis when the next backup is due
/// @param nextFullMillis a backup that starts at or after this time is a full one
/// @param chain the schedule's newest complete chain, which incremental backups continue
/// @param running the last job that was started, until the schedule has recorded its end
/// @param successMillis the end time of the newest complete backup; 0 if there is none
/// @param cleanupError why the last deletion of old backups failed; empty if it did not
public record ScheduleState(
    boolean paused,
    long nextRunMillis,
    long nextFullMillis,
    @Nullable String chain,
    @Nullable Run running,
    @Nullable Result last,
    long successMillis,
    String cleanupError) {
  public record Run(long jobId, String chain, String backup) {
    public boolean isFull() {
      return backup.equals(chain);
    }
  }

  /// The result of a run.
  ///
  /// @param jobId 0 if no job could be started
  /// @param status the text of a job status
  public record Result(long millis, long jobId, String status, String error) {}

  public static ScheduleState firstRunAt(long millis) {
    return new ScheduleState(false, millis, 0, null, null, null, 0, "");
  }

  /// Missed runs add up to only one due run. No run is due while the previous one is running.
  public boolean isDue(long nowMillis) {
    return !paused && running == null && nextRunMillis <= nowMillis;
  }

  public ScheduleState withPaused(boolean isPaused) {
    return new ScheduleState(
        isPaused, nextRunMillis, nextFullMillis, chain, running, last, successMillis, cleanupError);
  }

  public ScheduleState withTimes(long runMillis, long fullMillis) {
    return new ScheduleState(
        paused, runMillis, fullMillis, chain, running, last, successMillis, cleanupError);
  }

  public ScheduleState withCleanupError(String error) {
    return new ScheduleState(
        paused, nextRunMillis, nextFullMillis, chain, running, last, successMillis, error);
  }

  public ScheduleState started(Run run) {
    return new ScheduleState(
        paused, nextRunMillis, nextFullMillis, chain, run, last, successMillis, cleanupError);
  }

  public ScheduleState succeeded(Result result, String newestChain, long endMillis) {
    return new ScheduleState(
        paused, nextRunMillis, nextFullMillis, newestChain, null, result, endMillis, cleanupError);
  }

  /// @param thenFull whether the next backup must be a full one
  public ScheduleState failed(Result result, boolean thenFull) {
    long fullMillis = thenFull ? 0 : nextFullMillis;
    return new ScheduleState(
        paused, nextRunMillis, fullMillis, chain, null, result, successMillis, cleanupError);
  }
}
