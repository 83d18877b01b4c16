package io.massifdb.expression.hashtable;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.vector.LongVector;
import io.massifdb.expression.vector.Vector;
import org.jspecify.annotations.Nullable;

/// A join filter over the integers, dates or times of a join's known side. It may have false
/// positives but no false negatives. Immutable.
///
/// A dense set of numbers uses one bit each. Otherwise it is a Bloom filter in which each number
/// sets three bits of one word, so that a test reads memory once.
public final class KeyFilter {
  /// Limits the filter, which is sent with each page of a scan, to 256 KiB.
  private static final int WORDS_MAX = 1 << 15;

  private static final int WORDS_MIN = 32;
  private static final int NUMBERS_PER_WORD = 4;

  /// At this density, the largest filter still rejects four in five non-matching numbers.
  private static final int NUMBERS_PER_WORD_MAX = 16;

  private final long minimum;
  private final long maximum;
  private final boolean exact;
  private final long[] words;

  private KeyFilter(long minimum, long maximum, boolean exact, long[] words) {
    this.minimum = minimum;
    this.maximum = maximum;
    this.exact = exact;
    this.words = words;
  }

  /// Builds a filter of the non-NULL keys. Returns null if they are not held as longs or are too
  /// many.
  public static @Nullable KeyFilter of(Vector keys) {
    if (!(keys instanceof LongVector numbers)) {
      return null;
    }
    long minimum = Long.MAX_VALUE;
    long maximum = Long.MIN_VALUE;
    int count = 0;
    for (int row = 0; row < numbers.size(); row++) {
      if (!numbers.isNull(row)) {
        minimum = Math.min(minimum, numbers.getLong(row));
        maximum = Math.max(maximum, numbers.getLong(row));
        count++;
      }
    }
    long shared =
        Math.min(WORDS_MAX, Long.highestOneBit(Math.max(WORDS_MIN, count / NUMBERS_PER_WORD)) * 2);
    long direct = count == 0 ? 1 : ((maximum - minimum) >>> 6) + 1;
    boolean exact = direct <= Math.clamp(shared * 4, 1024, WORDS_MAX);
    if (!exact && count > WORDS_MAX * NUMBERS_PER_WORD_MAX) {
      return null;
    }
    KeyFilter filter =
        new KeyFilter(minimum, maximum, exact, new long[(int) (exact ? direct : shared)]);
    for (int row = 0; row < numbers.size(); row++) {
      if (!numbers.isNull(row)) {
        filter.add(numbers.getLong(row));
      }
    }
    return filter;
  }

  private void add(long number) {
    if (exact) {
      long place = number - minimum;
      words[(int) (place >>> 6)] |= 1L << place;
    } else {
      long hash = hash(number);
      words[word(hash)] |= bits(hash);
    }
  }

  /// If false, the number certainly has no join partner.
  public boolean mayHave(long number) {
    if (number < minimum || number > maximum) {
      return false;
    }
    if (exact) {
      long place = number - minimum;
      return (words[(int) (place >>> 6)] & (1L << place)) != 0;
    }
    long hash = hash(number);
    long bits = bits(hash);
    return (words[word(hash)] & bits) == bits;
  }

  private static long hash(long number) {
    long mixed = number * 0x9E3779B97F4A7C15L;
    return (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
  }

  /// The number of words is a power of two.
  private int word(long hash) {
    return (int) (hash >>> 40) & (words.length - 1);
  }

  private static long bits(long hash) {
    return (1L << hash) | (1L << (hash >>> 6)) | (1L << (hash >>> 12));
  }

  public void writeTo(ByteWriter out) {
    out.writeLong(minimum);
    out.writeLong(maximum);
    out.writeByte(exact ? 1 : 0);
    out.writeVarint(words.length);
    for (long word : words) {
      out.writeLong(word);
    }
  }

  public static KeyFilter readFrom(ByteReader in) {
    long minimum = in.readLong();
    long maximum = in.readLong();
    boolean exact = in.readByte() == 1;
    int count = in.readCount();
    if (count > in.remaining() / Long.BYTES) {
      throw ByteReader.corrupted();
    }
    long[] words = new long[count];
    for (int i = 0; i < words.length; i++) {
      words[i] = in.readLong();
    }
    return new KeyFilter(minimum, maximum, exact, words);
  }
}
