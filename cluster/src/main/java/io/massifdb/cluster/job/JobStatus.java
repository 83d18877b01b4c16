package io.massifdb.cluster.job;

import java.util.Locale;

/// The status of a resumable job. Records store the constant's name.
///
/// A job moves between RUNNING and PAUSED, and from RUNNING to SUCCEEDED. From either it can go to
/// REVERTING, which ends in FAILED or CANCELED.
public enum JobStatus {
  RUNNING,
  PAUSED,
  /// The job has failed or was cancelled, and is removing what it created.
  REVERTING,
  SUCCEEDED,
  FAILED,
  CANCELED;

  public boolean isFinished() {
    return this == SUCCEEDED || this == FAILED || this == CANCELED;
  }

  /// Returns the name that users see.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
