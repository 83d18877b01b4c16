package io.massifdb.cluster.job;

/** The work of one {@link JobKind}. Both methods run at background priority, on any node. */
public interface JobRunner {
  /**
   * Does the work and returns a small result. It is called again after a crash, a pause or a
   * transient error, and should then go on from {@link JobRun#checkpoints}.
   */
  byte[] run(JobRun run);

  /**
   * Removes what a job that failed or was cancelled has made, unless the job has passed its point
   * of no return. It is called again after a crash or a transient error.
   */
  void cleanUp(JobRun run);
}
