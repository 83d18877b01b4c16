package io.massifdb.sqlengine.transaction;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;

/// Whether a driver is sending a statement again whose answer it lost with another session (ADR
/// 0164). Between `SET massif.repeating = on` and `off`, the session refuses all that may have left
/// a trace in the first run.
public final class Repetition {
  public static final String SETTING = "massif.repeating";

  private boolean isOn;
  private boolean hasRefused;

  Repetition() {}

  public boolean isOn() {
    return isOn;
  }

  /// No rollback undoes this. Turning it off fails if anything was refused, because a routine may
  /// have caught that error.
  public void turn(String value) {
    if (!value.equals("on") && !value.equals("off")) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "parameter \"" + SETTING + "\" must be on or off");
    }
    boolean fails = hasRefused;
    isOn = value.equals("on");
    hasRefused = false;
    if (fails && !isOn) {
      throw refusal();
    }
  }

  /// Throws during a repetition.
  public void refuse() {
    if (isOn) {
      hasRefused = true;
      throw refusal();
    }
  }

  private static SqlException refusal() {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "the statement is not repeated, because its first run may have had an effect");
  }
}
