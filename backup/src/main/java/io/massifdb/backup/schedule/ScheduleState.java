package io.massifdb.backup.schedule;

import org.jspecify.annotations.Nullable;

/**
 * Where a schedule stands. Times are the oracle's.
 *
 * @param nextRunMillis from then on a backup is due
 * @param nextFullMillis a backup that starts then or later is a full one
 * @param chain the newest complete one of this schedule, which incremental backups continue
 * @param running the job that was started last, until the schedule has noted its end
 * @param successMillis the moment that the newest complete backup shows; 0 if there is none
 * @param cleanupError why old backups could not be deleted last time; empty if they could
 */
public record ScheduleState(
    boolean paused,
    long nextRunMillis,
    long nextFullMillis,
    @Nullable String chain,
    @Nullable Run running,
    @Nullable Result last,
    long successMillis,
    String cleanupError) {
  /** A job, and the name of the backup that it makes. */
  public record Run(long jobId, String chain, String backup) {
    public boolean isFull() {
      return backup.equals(chain);
    }
  }

  /**
   * How a run has ended.
   *
   * @param jobId 0 if no job could be started
   * @param status as of a job
   */
  public record Result(long millis, long jobId, String status, String error) {}

  public static ScheduleState firstRunAt(long millis) {
    return new ScheduleState(false, millis, 0, null, null, null, 0, "");
  }

  /** However many runs were missed, one is due. None is while the last one goes on. */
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

  /**
   * @param thenFull the next backup is to be a full one
   */
  public ScheduleState failed(Result result, boolean thenFull) {
    long fullMillis = thenFull ? 0 : nextFullMillis;
    return new ScheduleState(
        paused, nextRunMillis, fullMillis, chain, null, result, successMillis, cleanupError);
  }
}
