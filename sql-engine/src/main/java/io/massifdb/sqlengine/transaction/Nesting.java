package io.massifdb.sqlengine.transaction;

/** Whether a routine runs the session's statement, and what routines did that hinders a retry. */
public final class Nesting {
  private boolean nested;
  private long outerStatementMicros;
  private long nestedEffects;
  private long lastingEffects;

  Nesting() {}

  public void setNested(boolean inRoutine) {
    nested = inRoutine;
  }

  public boolean isNested() {
    return nested;
  }

  /** When the client's statement began, for one that begins now or is nested in it. */
  public long statementMicros(long nowMicros) {
    if (!nested) {
      outerStatementMicros = nowMicros;
    }
    return outerStatementMicros;
  }

  /**
   * A routine does what only a restart of the whole transaction undoes, not one of the statement.
   */
  public void noteNestedEffect() {
    nestedEffects++;
  }

  public long nestedEffects() {
    return nestedEffects;
  }

  /** A routine has done what nothing undoes, such as a commit: its statement must not run again. */
  public void neverRepeat() {
    nestedEffects++;
    lastingEffects++;
  }

  public long lastingEffects() {
    return lastingEffects;
  }
}
