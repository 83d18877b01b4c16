package io.massifdb.expression.search;

import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.LongTexts;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// A text as code points with the classes that the parser of documents asks for. Beyond the end
/// stands 0, which no text holds.

final class Characters {
  private final int[] points;
  private final LongLoop loop = new LongLoop();

  Characters(String text) {
    points = LongTexts.codePoints(text);
  }

  int at(int index) {
    loop.turn();
    return index < points.length ? points[index] : 0;
  }

  String between(int from, int to) {
    return new String(points, from, to - from);
  }

  boolean is(int index, String oneOf) {
    return oneOf.indexOf(at(index)) >= 0;
  }

  boolean startsWith(int index, String prefix) {
    return IntStream.range(0, prefix.length()).allMatch(i -> at(index + i) == prefix.charAt(i));
  }

  boolean isDigit(int index) {
    return at(index) >= '0' && at(index) <= '9';
  }

  boolean isAsciiLetter(int index) {
    return at(index) < 128 && Character.isLetter(at(index));
  }

  boolean isAsciiAlphanumeric(int index) {
    return isAsciiLetter(index) || isDigit(index);
  }

  boolean isLetter(int index) {
    return Character.isAlphabetic(at(index)) || (at(index) > 127 && Character.isDigit(at(index)));
  }

  boolean isAlphanumeric(int index) {
    return isLetter(index) || isDigit(index);
  }

  /// Letters, and the marks that may follow them.
  boolean continuesWord(int index) {
    int type = Character.getType(at(index));
    return isLetter(index)
        || type == Character.NON_SPACING_MARK
        || type == Character.ENCLOSING_MARK;
  }

  boolean isSpace(int index) {
    return Character.isWhitespace(at(index));
  }

  /// The first index from this one on that fails the test.
  int skip(int index, IntPredicate test) {
    int end = index;
    while (end < points.length && test.test(end)) {
      end++;
    }
    return end;
  }

  int skipDigits(int index) {
    return skip(index, this::isDigit);
  }
}
