package io.massifdb.sqlfrontend.deparse;

/// Line breaks and indentation, by the rules of PostgreSQL's `appendContextKeyword`. The stored
/// style and the expression of RETURN are one line.
final class Layout {
  static final int STEP = 8;
  static final int HALF_STEP = 4;

  /// Deeper levels are indented less.
  private static final int LEVEL_MAX = 40;

  /// Stands for a line break until [#finish], which removes the blanks before it. No constant holds
  /// this character, and only the stored style has references.
  private static final char BREAK = '\0';

  private final boolean indents;
  private final int width;
  private int level;

  /// @param width beyond which lists go on in a new line; negative for never
  Layout(boolean indents, int width) {
    this.indents = indents;
    this.width = width;
  }

  int level() {
    return level;
  }

  void setLevel(int other) {
    level = other;
  }

  /// Indents one step, for a SELECT or WITH.
  String enter() {
    level += STEP;
    return indents ? " " : "";
  }

  /// Starts a new line with the word.
  ///
  /// @param before added to the level before the word
  /// @param after added to the level after it
  /// @param plus extra indentation for this line only
  String line(String word, int before, int after, int plus) {
    if (!indents) {
      return word.startsWith(" ") ? word : " " + word;
    }
    level += before;
    int blanks =
        level < LEVEL_MAX
            ? Math.max(level, 0)
            : (LEVEL_MAX + (level - LEVEL_MAX) / HALF_STEP) % LEVEL_MAX;
    level = Math.max(0, level + after);
    return BREAK + " ".repeat(blanks + plus) + word;
  }

  String line(String word) {
    return line(word, 0, 0, 0);
  }

  /// The keyword of a clause of the present query.
  String clause(String word, int plus) {
    return line(word, -STEP, STEP, plus);
  }

  /// Appends a further item of a select list or of FROM, in a new line if it does not fit.
  ///
  /// @param force whether the item before it took several lines
  void appendItem(StringBuilder list, String item, boolean force) {
    list.append(", ");
    if (indents && width >= 0 && item.charAt(0) != BREAK) {
      int used = list.length() - list.lastIndexOf(String.valueOf(BREAK)) - 1;
      if (force || used + item.length() > width) {
        list.append(clause("", HALF_STEP));
      }
    }
    list.append(item);
  }

  static boolean hasSeveralLines(String item) {
    return item.indexOf(BREAK, 1) > 0;
  }

  String finish(String text) {
    if (!indents) {
      return text.strip();
    }
    StringBuilder result = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      while (c == BREAK && !result.isEmpty() && result.charAt(result.length() - 1) == ' ') {
        result.setLength(result.length() - 1);
      }
      result.append(c == BREAK ? '\n' : c);
    }
    return result.toString();
  }
}
