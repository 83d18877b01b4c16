package io.massifdb.sqllocks.lock;

import java.util.List;

/// PostgreSQL's eight lock modes, weakest first. Their names are stored and sent.

public enum LockMode {
  ACCESS_SHARE("AccessShareLock", ".......#"),
  ROW_SHARE("RowShareLock", "......##"),
  ROW_EXCLUSIVE("RowExclusiveLock", "....####"),
  SHARE_UPDATE_EXCLUSIVE("ShareUpdateExclusiveLock", "...#####"),
  SHARE("ShareLock", "..##.###"),
  SHARE_ROW_EXCLUSIVE("ShareRowExclusiveLock", "..######"),
  EXCLUSIVE("ExclusiveLock", ".#######"),
  ACCESS_EXCLUSIVE("AccessExclusiveLock", "########");

  static final List<LockMode> ALL = List.of(values());

  private final String text;
  private final String conflicts;

  LockMode(String text, String conflicts) {
    this.text = text;
    this.conflicts = conflicts;
  }

  /// The name in `pg_locks`.
  public String text() {
    return text;
  }

  @SuppressWarnings("EnumOrdinal") // The table above has a column for each mode.
  public boolean conflictsWith(LockMode other) {
    return conflicts.charAt(other.ordinal()) == '#';
  }

  /// Whether this is one of the modes of queries and DML, which never conflict with each other.
  public boolean isWeak() {
    return compareTo(ROW_EXCLUSIVE) <= 0;
  }

  /// Whether this mode conflicts with a weak one. Every strong mode blocks writers.
  public boolean isStrong() {
    return conflictsWith(ROW_EXCLUSIVE);
  }

  /// Returns the weakest mode that conflicts with everything that either mode does.
  public LockMode with(LockMode other) {
    LockMode higher = compareTo(other) >= 0 ? this : other;
    return higher == SHARE && conflictsWith(other) ? SHARE_ROW_EXCLUSIVE : higher;
  }
}
