package io.massifdb.cluster.job;

import java.util.Locale;

/**
 * Where a resumable job stands. Records hold the constant's name.
 *
 * <pre>
 * PAUSED <-> RUNNING -> SUCCEEDED
 *    |          |
 *    '----> REVERTING -> FAILED or CANCELED
 * </pre>
 */
public enum JobStatus {
  RUNNING,
  PAUSED,
  /** It failed or was cancelled, and removes what it has made. */
  REVERTING,
  SUCCEEDED,
  FAILED,
  CANCELED;

  public boolean isFinished() {
    return this == SUCCEEDED || this == FAILED || this == CANCELED;
  }

  /** As users see it. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
