package io.massifdb.cluster.job;

/// The kinds of resumable jobs. Records store the constant's name.
public enum JobKind {
  BACKUP,
  RESTORE,
  /// A restore from the history that CREATE DATABASE with a TEMPLATE runs.
  CLONE,
  CREATE_INDEX,
  DROP_INDEX,
  SUBSCRIPTION,
  /// One pass over a table that deletes its expired rows.
  ROW_LEVEL_TTL;

  /// Whether the job works on one index, which its [Job.Target] names.
  public boolean isOnIndex() {
    return this == CREATE_INDEX || this == DROP_INDEX;
  }

  /// Whether migrations and test runners start such jobs in great numbers.
  public boolean isPartOfDdl() {
    return isOnIndex() || this == CLONE;
  }

  /// Whether the job begins past its point of no return: it only completes a committed statement.
  boolean isIrreversible() {
    return this == DROP_INDEX;
  }

  /// The name that users see.
  public String text() {
    return name().replace('_', ' ');
  }
}
