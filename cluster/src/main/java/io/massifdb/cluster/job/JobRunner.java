package io.massifdb.cluster.job;

/// The work of one [JobKind]. It runs on any node at background priority, or by [Jobs#run] on the
/// thread of a statement.
public interface JobRunner {
  /// Does the work and returns a small result. It is called again after a crash, a pause or a
  /// transient error, and should then resume from [JobRun#checkpoints].
  byte[] run(JobRun run);

  /// Removes what a failed or cancelled job has created. It is called again after a crash or a
  /// transient error. After the point of no return only the runner of a statement is called, so
  /// that it can undo the work that the statement had not reached.
  void cleanUp(JobRun run);

  /// Whether this node may claim a job whose claim has run out. It must not wait for locks.
  default boolean mayTakeOver(Job job) {
    return true;
  }

  /// Whether a paused job has nothing left to work on, so that the cluster should cancel it.
  default boolean isObsolete(Job job) {
    return false;
  }
}
