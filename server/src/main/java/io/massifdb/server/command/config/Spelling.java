package io.massifdb.server.command.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// Finds the name that was probably meant.
public final class Spelling {
  private Spelling() {}

  /// A near miss, or else a name that contains the word or is part of it.
  public static Optional<String> suggestion(String word, Collection<String> names) {
    return nearMiss(word, names, word.length())
        .or(() ->
            names.stream()
                .filter(name -> word.contains(name) || name.contains(word))
                .min(Comparator.comparingInt(name -> distance(word, name))));
  }

  /// The closest name within one edit, or two if the word has more than five `letters`.
  static Optional<String> nearMiss(String word, Collection<String> names, int letters) {
    return names.stream()
        .min(Comparator.comparingInt(name -> distance(word, name)))
        .filter(name -> distance(word, name) <= (letters > 5 ? 2 : 1));
  }

  /// Insertions, deletions, replacements and swaps of neighbours.
  private static int distance(String a, String b) {
    int[][] edits = new int[a.length() + 1][b.length() + 1];
    for (int i = 0; i <= a.length(); i++) {
      for (int j = 0; j <= b.length(); j++) {
        if (i == 0 || j == 0) {
          edits[i][j] = i + j;
          continue;
        }
        int replaced = edits[i - 1][j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
        }
      }
    }
    return edits[a.length()][b.length()];
  }
}
