package io.massifdb.expression.function.fuzzy;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;

/// The edit distance in characters, with a cost for each kind of edit. Commons Text has no costs,
/// and counts a character beyond the basic plane twice.
record Levenshtein(long insertion, long deletion, long substitution) {
  static final Levenshtein PLAIN = new Levenshtein(1, 1, 1);

  private static final int LENGTH_MAX = 255;

  long between(String source, String target) {
    return between(source, target, -1);
  }

  /// @param bound a greater distance may be given as one more than this; negative for no bound
  long between(String source, String target, long bound) {
    int sourceLength = source.codePointCount(0, source.length());
    int targetLength = target.codePointCount(0, target.length());
    if (sourceLength == 0 || targetLength == 0) {
      return inRange(sourceLength * deletion + targetLength * insertion);
    }
    if (Math.max(sourceLength, targetLength) > LENGTH_MAX) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "levenshtein argument exceeds maximum length of " + LENGTH_MAX + " characters");
    }
    int growth = targetLength - sourceLength;
    if (bound >= 0 && (growth < 0 ? -growth * deletion : growth * insertion) > bound) {
      return inRange(bound + 1);
    }
    long distance = distance(source.codePoints().toArray(), target.codePoints().toArray());
    return inRange(bound < 0 ? distance : Math.min(distance, bound + 1));
  }

  private long distance(int[] source, int[] target) {
    Work.checkpoint();
    long[] row = new long[source.length + 1];
    for (int i = 0; i < row.length; i++) {
      row[i] = i * deletion;
    }
    for (int wanted : target) {
      long diagonal = row[0];
      row[0] += insertion;
      for (int i = 1; i < row.length; i++) {
        long replaced = diagonal + (source[i - 1] == wanted ? 0 : substitution);
        diagonal = row[i];
        row[i] = Math.min(replaced, Math.min(row[i] + insertion, row[i - 1] + deletion));
      }
    }
    return row[source.length];
  }

  private static long inRange(long distance) {
    if (distance != (int) distance) {
      throw new SqlException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "levenshtein distance out of range");
    }
    return distance;
  }
}
