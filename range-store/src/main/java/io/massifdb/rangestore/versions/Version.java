package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A committed version of a row. `writer` is the begin timestamp of the attempt that wrote it (R9);
/// `value` is null for a deletion.
///
/// ```
/// engine value: 1 byte flags (1 = deletion, 2 = writer stored), [8 bytes writer's B], value
/// ```
///
/// The writer is stored only when it differs from the commit timestamp.
public record Version(Timestamp timestamp, TransactionId writer, byte @Nullable [] value) {
  private static final int DELETION = 1;
  private static final int WRITER = 2;

  /// Marks a deletion that the engine does not hold, because an erasure stands for it.
  private static final int ERASED = 4;

  public static byte[] encode(Timestamp timestamp, TransactionId writer, byte @Nullable [] value) {
    boolean storesWriter = !writer.begin().equals(timestamp);
    int length = value == null ? 0 : value.length;
    byte[] bytes = new byte[1 + (storesWriter ? 8 : 0) + length];
    bytes[0] = (byte) ((value == null ? DELETION : 0) | (storesWriter ? WRITER : 0));
    int position = 1;
    if (storesWriter) {
      long begin = writer.begin().value();
      for (int shift = 56; shift >= 0; shift -= 8) {
        bytes[position++] = (byte) (begin >>> shift);
      }
    }
    if (value != null) {
      System.arraycopy(value, 0, bytes, position, length);
    }
    return bytes;
  }

  public static Version decode(Timestamp timestamp, byte[] encoded) {
    return decode(timestamp, encoded, 0);
  }

  /// Decodes the engine value that fills the array from `start` on.
  public static Version decode(Timestamp timestamp, byte[] bytes, int start) {
    return new Version(timestamp, writerOf(timestamp, bytes, start), valueOf(bytes, start));
  }

  /// Returns the engine value that a reader sees for a row of an erasure.
  public static byte[] encodeErased(Timestamp timestamp, TransactionId writer) {
    byte[] bytes = encode(timestamp, writer, null);
    bytes[0] |= ERASED;
    return bytes;
  }

  /// Whether this is a deletion that lasts only as long as the value beneath it is in DATA.
  public static boolean isErased(byte[] encoded) {
    return (encoded[0] & ERASED) != 0;
  }

  /// Returns the engine value in the form in which it can be stored.
  public static byte[] toStore(byte[] encoded) {
    if (!isErased(encoded)) {
      return encoded;
    }
    byte[] stored = encoded.clone();
    stored[0] &= ~ERASED;
    return stored;
  }

  public static boolean isDeletion(byte[] encoded) {
    return (encoded[0] & DELETION) != 0;
  }

  static boolean isDeletion(ByteBuffer encoded) {
    return (encoded.get(encoded.position()) & DELETION) != 0;
  }

  public static byte @Nullable [] valueOf(byte[] encoded) {
    return valueOf(encoded, 0);
  }

  public static byte @Nullable [] valueOf(ByteBuffer encoded) {
    byte flags = encoded.get(encoded.position());
    if ((flags & DELETION) != 0) {
      return null;
    }
    int from = encoded.position() + ((flags & WRITER) != 0 ? 9 : 1);
    byte[] value = new byte[encoded.limit() - from];
    encoded.get(from, value);
    return value;
  }

  private static byte @Nullable [] valueOf(byte[] bytes, int start) {
    if ((bytes[start] & DELETION) != 0) {
      return null;
    }
    int from = start + ((bytes[start] & WRITER) != 0 ? 9 : 1);
    return Arrays.copyOfRange(bytes, from, bytes.length);
  }

  public static TransactionId writerOf(Timestamp timestamp, byte[] encoded) {
    return writerOf(timestamp, encoded, 0);
  }

  private static TransactionId writerOf(Timestamp timestamp, byte[] bytes, int start) {
    if ((bytes[start] & WRITER) == 0) {
      return new TransactionId(timestamp);
    }
    long begin = 0;
    for (int i = 1; i <= 8; i++) {
      begin = begin << 8 | (bytes[start + i] & 0xFF);
    }
    return new TransactionId(new Timestamp(begin));
  }
}
