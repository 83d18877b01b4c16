package io.massifdb.sqlfrontend.bind.result;

/// The origin of a condition that a new row must satisfy.
public enum CheckKind {
  CONSTRAINT,
  /// NOT NULL of a virtual generated column, whose name the check has.
  NOT_NULL,
  /// The bounds of a partition that the statement names.
  PARTITION,
  /// The bounds of the partition that a row was routed to before it changed.
  ROUTED,
  /// WITH CHECK OPTION.
  VIEW,
  /// A policy, of the row that INSERT proposes or UPDATE makes.
  POLICY,
  /// A policy, of the row that ON CONFLICT DO UPDATE makes.
  POLICY_AFTER_CONFLICT;

  public boolean isPolicy() {
    return this == POLICY || this == POLICY_AFTER_CONFLICT;
  }
}
