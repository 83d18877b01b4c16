package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Walks the intents of a span: the single ones, and those of runs that no single one shadows.
/// Confined to one thread; close it.
public final class IntentCursor implements AutoCloseable {
  private final SingleIntentCursor singles;
  private final @Nullable RunCursor runs;
  private final boolean reverse;
  private boolean hasSingle;
  private boolean hasPacked;

  /// Which of the two cursors are at the current key. Both are before the first step.
  private boolean atSingle = true;

  private boolean atPacked = true;

  IntentCursor(SingleIntentCursor singles, @Nullable RunCursor runs, boolean reverse) {
    this.singles = singles;
    this.runs = runs;
    this.reverse = reverse;
  }

  public boolean advance() {
    if (atSingle) {
      hasSingle = singles.advance();
    }
    if (atPacked) {
      hasPacked = runs != null && runs.advance();
    }
    int order = !hasPacked ? -1 : !hasSingle ? 1 : compare(singles.key(), packed().key());
    atSingle = hasSingle && order <= 0;
    atPacked = hasPacked && order >= 0;
    return atSingle || atPacked;
  }

  private int compare(Key left, Key right) {
    return reverse ? right.compareTo(left) : left.compareTo(right);
  }

  public Key key() {
    return atSingle ? singles.key() : packed().key();
  }

  /// Decodes the intent anew on each call.
  public Intent intent() {
    return atSingle ? singles.intent() : packed().intent();
  }

  /// Returns the stored size of the current intent.
  public int bytes() {
    return atSingle ? singles.bytes() : packed().bytes();
  }

  /// Returns the run that holds the current intent, or null if it is a single one.
  public RunDirectory.@Nullable Entry run() {
    return atSingle ? null : packed().entry();
  }

  private RunCursor packed() {
    return Objects.requireNonNull(runs);
  }

  @Override
  public void close() {
    singles.close();
  }
}
