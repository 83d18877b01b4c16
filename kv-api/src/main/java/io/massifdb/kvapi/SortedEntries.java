package io.massifdb.kvapi;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Keys in strictly ascending order with their values, packed into one array. Never empty.
///
/// ```
/// for each entry: key length (4), key, value length (4), value
/// ```
///
/// @param span from the first key to just after the last
public record SortedEntries(KeySpan span, byte[] packed) {
  private static final int LENGTH_BYTES = 4;

  public interface Visitor {
    void visit(Key key, byte[] value);
  }

  /// Reads packed entries that came from outside.
  ///
  /// @throws IllegalArgumentException when they are malformed or out of order
  public static SortedEntries decode(byte[] packed) {
    Key[] bounds = {Key.MAX, Key.MIN};
    forEach(
        packed,
        (key, _) -> {
          if (key.compareTo(bounds[1]) <= 0) {
            throw new IllegalArgumentException("entries out of order at " + key);
          }
          bounds[0] = key.compareTo(bounds[0]) < 0 ? key : bounds[0];
          bounds[1] = key;
        });
    return new SortedEntries(new KeySpan(bounds[0], bounds[1].next()), packed);
  }

  public void forEach(Visitor visitor) {
    forEach(packed, visitor);
  }

  /// Visits the entries of [#packed] without their span.
  public static void forEach(byte[] packed, Visitor visitor) {
    ByteBuffer buffer = ByteBuffer.wrap(packed);
    while (buffer.hasRemaining()) {
      Key key = new Key(take(buffer));
      visitor.visit(key, take(buffer));
    }
  }

  private static byte[] take(ByteBuffer buffer) {
    int length = buffer.remaining() < LENGTH_BYTES ? -1 : buffer.getInt();
    if (length < 0 || length > buffer.remaining()) {
      throw new IllegalArgumentException("entries end within an entry");
    }
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return bytes;
  }

  /// The entries below the key and those from it on; a part without entries is left out.
  public List<SortedEntries> splitAt(Key splitPoint) {
    Builder left = new Builder();
    Builder right = new Builder();
    forEach((key, value) -> (key.compareTo(splitPoint) < 0 ? left : right).add(key, value));
    List<SortedEntries> parts = new ArrayList<>(2);
    for (Builder part : List.of(left, right)) {
      if (part.count() > 0) {
        parts.add(part.take());
      }
    }
    return parts;
  }

  @Override
  public String toString() {
    return packed.length + " bytes of entries in " + span;
  }

  /// Collects entries, which the caller adds in key order.
  public static final class Builder {
    private ByteBuffer buffer = ByteBuffer.allocate(256);
    private Key first = Key.MIN;
    private Key last = Key.MIN;
    private int count;

    public void add(Key key, byte[] value) {
      int needed = buffer.position() + 2 * LENGTH_BYTES + key.length() + value.length;
      if (needed > buffer.capacity()) {
        buffer = ByteBuffer.allocate(Math.max(needed, 2 * buffer.capacity())).put(buffer.flip());
      }
      buffer.putInt(key.length()).put(key.bytes()).putInt(value.length).put(value);
      first = count++ == 0 ? key : first;
      last = key;
    }

    public int count() {
      return count;
    }

    public int bytes() {
      return buffer.position();
    }

    /// Returns the entries added so far and resets the builder. There must be at least one.
    public SortedEntries take() {
      byte[] packed = Arrays.copyOf(buffer.array(), buffer.position());
      buffer.clear();
      count = 0;
      return new SortedEntries(new KeySpan(first, last.next()), packed);
    }
  }
}
