package io.massifdb.sqlfrontend.bind;

/// What asks a new row to satisfy a condition.
public enum CheckKind {
  CONSTRAINT,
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
