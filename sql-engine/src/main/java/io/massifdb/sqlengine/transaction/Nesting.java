package io.massifdb.sqlengine.transaction;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tracks whether the current statement runs inside a routine, and the effects of routines that
/// prevent a retry.
public final class Nesting {
  private final Repetition repetition = new Repetition();
  private final Runnable preventRepeat;
  private boolean nested;
  private long outerStatementMicros;
  private long nestedEffects;
  private long lastingEffects;

  /// @param preventRepeat rules out a repeat of the transaction
  Nesting(Runnable preventRepeat) {
    this.preventRepeat = preventRepeat;
  }

  public void setNested(boolean inRoutine) {
    nested = inRoutine;
  }

  boolean isNested() {
    return nested;
  }

  /// Returns when the client's statement began: now, unless the current statement is nested.
  public long statementMicros(long nowMicros) {
    if (!nested) {
      outerStatementMicros = nowMicros;
    }
    return outerStatementMicros;
  }

  /// Runs work as if it were a statement of the client, which leaves no trace here.
  <T extends @Nullable Object> T aside(Supplier<T> work) {
    boolean wasNested = nested;
    long micros = outerStatementMicros;
    nested = false;
    try {
      return work.get();
    } finally {
      nested = wasNested;
      outerStatementMicros = micros;
    }
  }

  /// Notes an effect of a routine that a restart of the transaction undoes, but a restart of the
  /// statement does not.
  public void noteNestedEffect() {
    nestedEffects++;
  }

  public long nestedEffects() {
    return nestedEffects;
  }

  /// Notes an effect that nothing undoes, such as a commit, so that neither the statement nor its
  /// transaction runs again. Throws if one of them is running again already.
  public void neverRepeat() {
    noteLasting();
    preventRepeat.run();
  }

  /// Like [#neverRepeat], for an effect that the transaction's repeat skips ([DrawnValues#once]).
  public void noteLasting() {
    repetition.refuse();
    nestedEffects++;
    lastingEffects++;
  }

  Repetition repetition() {
    return repetition;
  }

  public long lastingEffects() {
    return lastingEffects;
  }
}
