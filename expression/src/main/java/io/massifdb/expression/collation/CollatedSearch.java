package io.massifdb.expression.collation;

import com.ibm.icu.text.Collator;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Searches a text under a nondeterministic collation. A part of the text may then equal a string
/// of another length, so the search compares each candidate as a whole.
public final class CollatedSearch {
  /// A further character can shorten the letters' part of a sort key by a contraction, but never by
  /// this many bytes.
  private static final int CONTRACTION_BYTES = 16;

  private static final int LEVEL_SEPARATOR = 1;

  private final Collator collator;
  private final String text;

  private record Match(int start, int end) {}

  public CollatedSearch(Collation collation, String text) {
    collation.requireThisVersion();
    this.collator = IcuOrder.collator(collation.locale());
    this.text = text;
  }

  /// Returns the index at which the first match begins, or -1.
  public int indexOf(String part) {
    Match match = part.isEmpty() ? new Match(0, 0) : find(new Part(part), 0);
    return match == null ? -1 : match.start();
  }

  /// Returns what lies between the matches, each of which is as long as it can be.
  public List<String> split(String delimiter) {
    Part part = new Part(delimiter);
    List<String> pieces = new ArrayList<>();
    int from = 0;
    for (Match match = find(part, 0); match != null; match = find(part, from)) {
      Headroom.requireNext(pieces.size());
      pieces.add(text.substring(from, match.start()));
      from = match.end();
    }
    pieces.add(text.substring(from));
    return pieces;
  }

  private @Nullable Match find(Part part, int from) {
    for (int start = from; start < text.length(); start = next(start)) {
      int length = part.lengthsAt(start).length() - 1;
      if (length > 0) {
        return new Match(start, start + length);
      }
    }
    return null;
  }

  /// LIKE. `_` takes one code point, and each run of other characters is compared as a whole.
  public boolean isLike(String pattern) {
    // The places in the text up to which the pattern so far can match.
    BitSet reached = new BitSet();
    reached.set(0);
    StringBuilder run = new StringBuilder();
    for (int i = 0; i < pattern.length() && !reached.isEmpty(); i++) {
      char c = pattern.charAt(i);
      if (c == '%' || c == '_') {
        reached = afterWildcard(c, afterRun(run.toString(), reached));
        run.setLength(0);
      } else if (c == '\\' && ++i == pattern.length()) {
        throw new SqlException(
            SqlState.INVALID_ESCAPE_SEQUENCE, "LIKE pattern must not end with escape character");
      } else {
        run.append(pattern.charAt(i));
      }
    }
    return afterRun(run.toString(), reached).get(text.length());
  }

  private BitSet afterRun(String run, BitSet reached) {
    if (run.isEmpty()) {
      return reached;
    }
    Part part = new Part(run);
    BitSet ends = new BitSet();
    reached.stream()
        .filter(start -> start < text.length())
        .forEach(start -> part.lengthsAt(start).stream().forEach(it -> ends.set(start + it)));
    return ends;
  }

  private BitSet afterWildcard(char wildcard, BitSet reached) {
    BitSet ends = new BitSet();
    if (wildcard == '_') {
      reached.stream().filter(it -> it < text.length()).forEach(it -> ends.set(next(it)));
    } else if (!reached.isEmpty()) {
      for (int at = reached.nextSetBit(0); at < text.length(); at = next(at)) {
        ends.set(at);
      }
      ends.set(text.length());
    }
    return ends;
  }

  private int next(int index) {
    Work.step();
    return text.offsetByCodePoints(index, 1);
  }

  /// The bytes of a sort key that stand for the letters, without accents and case.
  private int letterBytes(String string) {
    byte[] key = collator.getCollationKey(string).toByteArray();
    int length = 0;
    while (key[length] != 0 && key[length] != LEVEL_SEPARATOR) {
      length++;
    }
    return length;
  }

  /// A string that is searched for.
  private final class Part {
    private final String string;
    private final int letterBytesMax;

    Part(String string) {
      this.string = string;
      this.letterBytesMax = letterBytes(string) + CONTRACTION_BYTES;
    }

    /// The lengths of the candidates at this index that equal the string.
    BitSet lengthsAt(int start) {
      BitSet lengths = new BitSet();
      int weighedAt = string.length() + CONTRACTION_BYTES;
      for (int end = start; ; end = next(end)) {
        String candidate = text.substring(start, end);
        lengths.set(candidate.length(), collator.equals(candidate, string));
        if (end == text.length()) {
          return lengths;
        }
        // Once a candidate has too many letters, so have all longer ones.
        if (candidate.length() >= weighedAt) {
          if (letterBytes(candidate) > letterBytesMax) {
            return lengths;
          }
          weighedAt *= 2;
        }
      }
    }
  }
}
