package io.massifdb.expression.text;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.kvapi.admission.Work;
import java.util.List;

/// Operations of [String] that check the size of their result first and can be cancelled.
public final class LongTexts {
  /// The JDK's search takes time in proportion to the product of both lengths, at worst.
  private static final int COMPARISONS_PER_CHECK = 1 << 24;

  private LongTexts() {}

  public static int indexOf(String text, String part, int from) {
    if ((long) (text.length() - from) * part.length() <= COMPARISONS_PER_CHECK) {
      return text.indexOf(part, from);
    }
    int places = Math.max(1, COMPARISONS_PER_CHECK / part.length());
    for (long start = from; start + part.length() <= text.length(); start += places) {
      Work.checkpoint();
      int end = (int) Math.min(text.length(), start + places + part.length() - 1);
      int found = text.indexOf(part, (int) start, end);
      if (found >= 0) {
        return found;
      }
    }
    return -1;
  }

  public static int[] codePoints(String text) {
    Headroom.require((long) Integer.BYTES * text.length());
    int[] points = new int[text.codePointCount(0, text.length())];
    for (int i = 0, at = 0; i < points.length; i++) {
      LongLoop.turn(i);
      points[i] = text.codePointAt(at);
      at += Character.charCount(points[i]);
    }
    return points;
  }

  public static String join(String separator, List<String> parts) {
    long length = (long) separator.length() * Math.max(0, parts.size() - 1);
    for (String part : parts) {
      length += part.length();
    }
    Headroom.require(2 * length);
    return String.join(separator, parts);
  }

  /// Appends a part of any length. A builder that has to grow doubles, and is copied at the end.
  public static void append(StringBuilder out, String part) {
    long length = (long) out.length() + part.length();
    if (length > out.capacity()) {
      Headroom.require(4 * length);
    }
    out.append(part);
  }
}
