package io.massifdb.cluster.job;

/// The progress of a job.
///
/// @param fraction an estimate from 0 to 1
public record JobProgress(double fraction, long rows, long bytes) {
  public static final JobProgress NONE = new JobProgress(0, 0, 0);

  /// Adds the rows and bytes of a step, and takes its estimate unless this one is further.
  public JobProgress plus(JobProgress step) {
    return new JobProgress(Math.max(fraction, step.fraction), rows + step.rows, bytes + step.bytes);
  }
}
