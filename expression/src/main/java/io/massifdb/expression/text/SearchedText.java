package io.massifdb.expression.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;

/// A text that counts character reads. A backtracking matcher can run indefinitely, and this is the
/// only hook for stopping it.
public final class SearchedText implements CharSequence {
  private static final int LOOKS_BETWEEN_CHECKS = 1 << 16;

  /// This many reads take a few seconds. A longer search is unlikely to finish.
  private static final long LOOKS_MAX = 1L << 30;

  private static final int SHORT_LENGTH = 256;

  private final String text;
  private final Runnable checkCancelled;
  private long looks;

  public SearchedText(String text, Runnable checkCancelled) {
    this.text = text;
    this.checkCancelled = checkCancelled;
  }

  /// Returns the text to give to a matcher, so that a search through a long one can be cancelled.
  public static CharSequence of(String text) {
    return text.length() < SHORT_LENGTH ? text : new SearchedText(text, Work::checkpoint);
  }

  @Override
  public char charAt(int index) {
    if (++looks % LOOKS_BETWEEN_CHECKS == 0) {
      checkCancelled.run();
      if (looks >= LOOKS_MAX) {
        throw new SqlException(
            SqlState.INVALID_REGULAR_EXPRESSION, "regular expression is too complex");
      }
    }
    return text.charAt(index);
  }

  @Override
  public int length() {
    return text.length();
  }

  @Override
  public CharSequence subSequence(int start, int end) {
    return text.substring(start, end);
  }

  @Override
  public String toString() {
    return text;
  }
}
