package io.massifdb.cluster.job;

/// The progress of a job.
///
/// @param fraction an estimate from 0 to 1
public record JobProgress(double fraction, long rows, long bytes) {
  public static final JobProgress NONE = new JobProgress(0, 0, 0);
}
