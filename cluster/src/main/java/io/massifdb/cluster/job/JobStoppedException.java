package io.massifdb.cluster.job;

/// Ends a run because its job was paused, cancelled or claimed by another node, or because this
/// node is stopping.
public final class JobStoppedException extends RuntimeException {
  public JobStoppedException(long id) {
    super("job " + id + " no longer runs here", null, false, false);
  }
}
