package io.massifdb.expression.datatype.ltree;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.text.Texts;
import io.massifdb.kvapi.admission.Work;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An `lquery`: each level takes a number of labels.
record PathPattern(List<Level> levels) {
  static final int LEVELS_MAX = 65_535;
  private static final Pattern LEVEL =
      Pattern.compile("(?:\\*|(!?)([^{*][^{]*+))(?:\\{(?!})([0-9]{0,9})(,?)([0-9]{0,9})})?");

  /// @param variants empty for `*`
  /// @param counted whether the numbers were written
  record Level(List<LabelPattern> variants, boolean negated, int least, int most, boolean counted) {
    boolean takes(String label) {
      Work.checkpoint();
      return variants.isEmpty() || Each.any(variants, it -> it.matches(label)) != negated;
    }

    @Override
    public String toString() {
      String range =
          least == most
              ? "" + least
              : (least == 0 ? "" : least) + "," + (most == LEVELS_MAX ? "" : most);
      return variants.isEmpty()
          ? "*" + (range.equals(",") ? "" : "{" + range + "}")
          : (negated ? "!" : "")
              + String.join("|", LongLoop.map(variants, LabelPattern::toString))
              + (counted ? "{" + range + "}" : "");
    }
  }

  static PathPattern parse(String text) {
    return new PathPattern(LongLoop.map(Texts.split(text, "."), PathPattern::level));
  }

  private static Level level(String text) {
    Matcher it = matched(LEVEL, text);
    boolean star = it.group(2) == null;
    List<LabelPattern> variants =
        star
            ? List.of()
            : LongLoop.map(
                Texts.split(it.group(2), "|"),
                each -> LabelPattern.of(matched(LabelPattern.WITH_FLAGS, each)));
    boolean negated = "!".equals(it.group(1));
    if (it.group(3) == null) {
      return new Level(variants, negated, star ? 0 : 1, star ? LEVELS_MAX : 1, false);
    }
    int least = it.group(3).isEmpty() ? 0 : Integer.parseInt(it.group(3));
    int most =
        it.group(4).isEmpty()
            ? least
            : it.group(5).isEmpty() ? LEVELS_MAX : Integer.parseInt(it.group(5));
    if (Math.max(least, most) > LEVELS_MAX) {
      throw new SqlException(SqlState.PROGRAM_LIMIT_EXCEEDED, "lquery syntax error");
    }
    if (least > most) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "lquery syntax error");
    }
    return new Level(variants, negated, least, most, true);
  }

  private static Matcher matched(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(SearchedText.of(text));
    if (!matcher.matches()) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "lquery syntax error at \"" + LtreeType.swapHyphens(text) + "\"");
    }
    return matcher;
  }

  /// Keeps the set of places in the path that the levels so far can reach.
  boolean matches(List<String> labels) {
    BitSet reached = new BitSet();
    reached.set(0);
    for (Level level : levels) {
      Work.checkpoint();
      BitSet next = new BitSet();
      int end = 0;
      for (int from = reached.nextSetBit(0); from >= 0; from = reached.nextSetBit(from + 1)) {
        end = Math.max(end, from);
        while (end < labels.size() && end - from < level.most() && level.takes(labels.get(end))) {
          end++;
        }
        if (end - from >= level.least()) {
          next.set(from + level.least(), end + 1);
        }
      }
      reached = next;
    }
    return reached.get(labels.size());
  }

  @Override
  public String toString() {
    return String.join(".", LongLoop.map(levels, Level::toString));
  }
}
