package io.massifdb.cluster.job;

/**
 * How far a job has come.
 *
 * @param fraction from 0 to 1, an estimate
 */
public record JobProgress(double fraction, long rows, long bytes) {
  public static final JobProgress NONE = new JobProgress(0, 0, 0);
}
