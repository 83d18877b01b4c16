package io.massifdb.execution.spill;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.SortedEntries;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;

/// Entries in one array, sorted by four bytes of their keys at a time. Sorting numbers instead of
/// objects spares the processor's caches and the garbage collector. Confined to one thread.
final class SortBuffer {
  /// The low bits of a sort word hold the entry's number. Sorting more entries would run too long
  /// without a checkpoint.
  private static final int ENTRY_BITS = 18;

  private static final int DIGIT_BYTES = 4;

  /// The bits between the digit and the entry number hold the key's remaining length, so that a
  /// prefix sorts first.
  private static final int LENGTH_BITS = 3;

  private static final int KEY_GOES_ON = DIGIT_BYTES + 1;

  private byte[] bytes = new byte[256];

  /// Entry `i` has its key from `offsets[2i]`, and its value from `offsets[2i + 1]` to the next
  /// key.
  private int[] offsets = new int[33];

  private int count;

  /// Sort words whose keys are equal in their first `depth` bytes.
  private record Group(int from, int to, int depth) {}

  /// Returns an upper bound on an entry's memory, allowing for arrays that grow by doubling.
  static long bytesOf(Key key, byte[] value) {
    return 2L * (key.length() + value.length + 2 * Integer.BYTES) + Long.BYTES;
  }

  boolean isFull() {
    return count == 1 << ENTRY_BITS;
  }

  void add(Key key, byte[] value) {
    int keyAt = offsets[2 * count];
    int valueAt = keyAt + key.length();
    int end = valueAt + value.length;
    if (end > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
    }
    if (2 * count + 2 >= offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * offsets.length - 1);
    }
    System.arraycopy(key.bytes(), 0, bytes, keyAt, key.length());
    System.arraycopy(value, 0, bytes, valueAt, value.length);
    offsets[2 * count + 1] = valueAt;
    offsets[2 * count + 2] = end;
    count++;
  }

  void forEach(SortedEntries.Visitor visitor) {
    for (long word : sorted()) {
      Work.checkpoint();
      int at = 2 * entryOf(word);
      visitor.visit(
          new Key(Arrays.copyOfRange(bytes, offsets[at], offsets[at + 1])),
          Arrays.copyOfRange(bytes, offsets[at + 1], offsets[at + 2]));
    }
  }

  private long[] sorted() {
    long[] words = new long[count];
    Arrays.setAll(words, entry -> entry);
    Deque<Group> unsorted = new ArrayDeque<>();
    for (Group group = new Group(0, count, 0); group != null; group = unsorted.poll()) {
      Work.checkpoint();
      for (int i = group.from; i < group.to; i++) {
        words[i] = word(entryOf(words[i]), group.depth);
      }
      Arrays.sort(words, group.from, group.to);
      addTies(words, group, unsorted);
    }
    return words;
  }

  private static void addTies(long[] words, Group group, Deque<Group> unsorted) {
    int to;
    for (int from = group.from; from < group.to; from = to) {
      long digit = words[from] >> ENTRY_BITS;
      to = from + 1;
      while (to < group.to && words[to] >> ENTRY_BITS == digit) {
        to++;
      }
      if (to - from > 1 && digit % (1 << LENGTH_BITS) == KEY_GOES_ON) {
        unsorted.push(new Group(from, to, group.depth + DIGIT_BYTES));
      }
    }
  }

  private long word(int entry, int depth) {
    int at = offsets[2 * entry] + depth;
    int left = offsets[2 * entry + 1] - at;
    long digit = 0;
    for (int i = 0; i < DIGIT_BYTES; i++) {
      digit = (digit << Byte.SIZE) | (i < left ? bytes[at + i] & 0xFF : 0);
    }
    return (((digit << LENGTH_BITS) | Math.min(left, KEY_GOES_ON)) << ENTRY_BITS) | entry;
  }

  private static int entryOf(long word) {
    return (int) (word & ((1 << ENTRY_BITS) - 1));
  }
}
