package io.massifdb.expression.call;

/// The side effects of a call, from the weakest to the strongest.
public enum Effect {
  /// The time of the call cannot be observed: `now()`, `random()`, `gen_random_uuid()`.
  NONE,
  /// The call reads what other calls may change: `current_setting`, or a stable routine.
  OBSERVES,
  /// A volatile routine that only computes. It could fail, so it must not run for a row that is not
  /// needed.
  COMPUTES,
  /// `nextval`. Its order matters only to other users of the sequence.
  DRAWS,
  /// The call uses the session's state: `currval`, `set_config`, an advisory lock, a notice.
  SESSION,
  /// The call runs statements, which see the rows that its own statement has written so far.
  TABLES;

  /// The stronger of the two.
  public Effect and(Effect other) {
    return isAtLeast(other) ? this : other;
  }

  public boolean isAtLeast(Effect other) {
    return compareTo(other) >= 0;
  }
}
