package io.massifdb.cluster.job;

/** A run must end: its job was paused, cancelled or taken by another node, or this node stops. */
public final class JobStoppedException extends RuntimeException {
  JobStoppedException(long id) {
    super("job " + id + " no longer runs here", null, false, false);
  }
}
