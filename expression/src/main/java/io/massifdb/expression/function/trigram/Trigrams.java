package io.massifdb.expression.function.trigram;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.search.LegacyChecksum;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.text.Texts;
import io.massifdb.kvapi.admission.Work;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// The trigrams of a text, in its order. A trigram is three bytes in an `int`: its characters, or a
/// hash of them if they are not all ASCII.
///
/// @param wordStarts the places of the first trigram of each word, and the end
@SuppressWarnings("ArrayRecordComponent")
record Trigrams(int[] all, BitSet wordStarts) {

  static Trigrams of(String text) {
    Headroom.require(16L * text.length());
    IntStream.Builder all = IntStream.builder();
    BitSet starts = new BitSet();
    int[] points = LongTexts.codePoints(Texts.lower(text));
    int count = 0;
    int first = ' ';
    int second = ' ';
    for (int i = 0; i <= points.length; i++) {
      LongLoop.turn(i);
      int third = i < points.length && isOfWord(points[i]) ? points[i] : ' ';
      if (second == ' ') {
        first = ' ';
        starts.set(count);
      }
      if (second != ' ' || third != ' ') {
        all.add(pack(first, second, third));
        count++;
      }
      first = second;
      second = third;
    }
    starts.set(count);
    return new Trigrams(all.build().toArray(), starts);
  }

  static boolean isOfWord(int point) {
    return Character.isAlphabetic(point) || Character.isDigit(point);
  }

  static int pack(int first, int second, int third) {
    if ((first | second | third) < 128) {
      return first << 16 | second << 8 | third;
    }
    int hash =
        LegacyChecksum.of(new String(new int[] {first, second, third}, 0, 3).getBytes(UTF_8));
    return Integer.reverseBytes(hash) >>> 8;
  }

  static byte[] bytes(int trigram) {
    return new byte[] {(byte) (trigram >> 16), (byte) (trigram >> 8), (byte) trigram};
  }

  /// Returns the distinct trigrams in ascending order.
  int[] distinct() {
    int[] sorted = all.clone();
    Arrays.sort(sorted);
    int count = 0;
    for (int trigram : sorted) {
      if (count == 0 || sorted[count - 1] != trigram) {
        sorted[count++] = trigram;
      }
    }
    return Arrays.copyOf(sorted, count);
  }

  /// Returns the number of shared trigrams divided by the size of their union.
  float similarity(Trigrams other) {
    int[] own = distinct();
    int[] theirs = other.distinct();
    int shared = 0;
    for (int trigram : own) {
      shared += Arrays.binarySearch(theirs, trigram) >= 0 ? 1 : 0;
    }
    return shared == 0 ? 0 : (float) shared / (own.length + theirs.length - shared);
  }

  /// The greatest similarity with a stretch of the other. As in PostgreSQL the stretch's start only
  /// moves forward, to wherever it is best for the present end.
  ///
  /// @param wholeWords whether the stretch begins and ends with words
  float wordSimilarity(Trigrams other, boolean wholeWords) {
    int[] wanted = distinct();
    int[] known = other.distinct();
    int[] countedAt = new int[known.length];
    int[] ids = IntStream.of(other.all).map(it -> Arrays.binarySearch(known, it)).toArray();
    IntPredicate isWanted = at -> Arrays.binarySearch(wanted, other.all[at]) >= 0;
    float best = 0;
    int start = 0;
    for (int end = 0; end < ids.length; end++) {
      if (wholeWords ? !other.wordStarts.get(end + 1) : !isWanted.test(end)) {
        continue;
      }
      Work.checkpoint();
      float present = 0;
      int shared = 0;
      int size = 0;
      for (int at = end, earliest = start; at >= earliest; at--) {
        if (countedAt[ids[at]] != end + 1) {
          countedAt[ids[at]] = end + 1;
          size++;
          shared += isWanted.test(at) ? 1 : 0;
        }
        float similarity = (float) shared / (wanted.length + size - shared);
        if (similarity >= present && (!wholeWords || other.wordStarts.get(at))) {
          present = similarity;
          start = at;
        }
      }
      best = Math.max(best, present);
    }
    return best;
  }
}
