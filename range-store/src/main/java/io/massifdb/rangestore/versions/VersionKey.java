package io.massifdb.rangestore.versions;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The engine key of a version: the row's key and 8 bytes, big-endian, of the complement of its
/// timestamp, so that the newest version comes first.
///
/// No key of the store is a proper prefix of another, hence engine order is key order. A bound,
/// unlike a key, may be an extension of a key (`key.next()`): [#lowerBound] and [#upperBound] give
/// a range that holds all versions of the span's keys and at most those of one neighbour at either
/// end, which the reader drops after looking at the decoded key.
public final class VersionKey {
  private static final int SUFFIX_BYTES = 8;

  private VersionKey() {}

  public static byte[] encode(Key key, Timestamp timestamp) {
    byte[] bytes = Arrays.copyOf(key.bytes(), key.length() + SUFFIX_BYTES);
    long inverted = ~timestamp.value();
    for (int i = bytes.length - 1; i >= key.length(); i--) {
      bytes[i] = (byte) inverted;
      inverted >>>= 8;
    }
    return bytes;
  }

  public static Key keyOf(byte[] encoded) {
    return new Key(Arrays.copyOf(encoded, encoded.length - SUFFIX_BYTES));
  }

  public static Key keyOf(ByteBuffer encoded) {
    byte[] key = new byte[encoded.remaining() - SUFFIX_BYTES];
    encoded.get(encoded.position(), key);
    return new Key(key);
  }

  public static Timestamp timestampOf(byte[] encoded) {
    long inverted = 0;
    for (int i = encoded.length - SUFFIX_BYTES; i < encoded.length; i++) {
      inverted = inverted << 8 | (encoded[i] & 0xFF);
    }
    return new Timestamp(~inverted);
  }

  public static Timestamp timestampOf(ByteBuffer encoded) {
    return new Timestamp(~encoded.getLong(encoded.limit() - SUFFIX_BYTES));
  }

  public static boolean isVersionOf(Key key, byte[] encoded) {
    int length = key.length();
    return encoded.length == length + SUFFIX_BYTES
        && Arrays.equals(encoded, 0, length, key.bytes(), 0, length);
  }

  /// Returns an engine key above all versions of the key, and at or below those of the next key.
  public static byte[] afterAllVersions(Key key) {
    byte[] bytes = Arrays.copyOf(key.bytes(), key.length() + SUFFIX_BYTES + 1);
    Arrays.fill(bytes, key.length(), key.length() + SUFFIX_BYTES, (byte) 0xFF);
    return bytes;
  }

  /// Returns an engine key after the key's versions at or above the timestamp, and before its older
  /// ones.
  public static byte[] afterVersion(Key key, Timestamp timestamp) {
    return Arrays.copyOf(encode(key, timestamp), key.length() + SUFFIX_BYTES + 1);
  }

  /// Returns the rows of which the bound may be an engine key, or the successor of one, at a
  /// timestamp up to `newest`. Any key can look like that, so they need not exist.
  public static List<Key> rowsCutBy(byte[] bound, Timestamp newest) {
    List<Key> rows = new ArrayList<>(0);
    boolean isSuccessor = bound.length > 0 && bound[bound.length - 1] == 0;
    for (int length = bound.length - (isSuccessor ? 1 : 0); length <= bound.length; length++) {
      if (length > SUFFIX_BYTES) {
        long at = ~ByteBuffer.wrap(bound).getLong(length - SUFFIX_BYTES);
        if (at == 0) {
          return rows; // The bound lies after all versions of a row.
        }
        if (at > 0 && at <= newest.value()) {
          rows.add(new Key(Arrays.copyOf(bound, length - SUFFIX_BYTES)));
        }
      }
    }
    return rows;
  }

  public static byte[] lowerBound(Key start) {
    return start.bytes();
  }

  /// Returns a key at or below every row that has versions above the bound. It inverts
  /// [#lowerBound].
  public static Key firstAbove(byte[] bound) {
    int length = bound.length;
    boolean isSuccessor = length > 0 && bound[length - 1] == 0;
    return new Key(isSuccessor ? Arrays.copyOf(bound, length - 1) : bound);
  }

  /// A bound that ends in 0 may be the successor of a key whose versions sort above the bound.
  public static byte[] upperBound(Key end) {
    int length = end.length();
    if (length == 0 || end.bytes()[length - 1] != 0) {
      return end.bytes();
    }
    return afterAllVersions(new Key(Arrays.copyOf(end.bytes(), length - 1)));
  }

  /// Returns the upper bound for a span whose end may be a [Key#guessedEnd], and so may have a
  /// row's key as its prefix.
  public static byte[] upperBound(EngineReader engine, KeySpan span) {
    Key end = span.end();
    Key cut = end.isGuessedEnd() ? rowAcross(engine, end, aboveRowsAcrossEnd(span)) : null;
    return cut == null ? upperBound(end) : afterAllVersions(cut);
  }

  /// A row of the span that is a prefix of its end is the start itself, or holds the first byte in
  /// which the two differ. This bound keeps each page of a scan from passing the tombstones of all
  /// later pages.
  private static Key aboveRowsAcrossEnd(KeySpan span) {
    byte[] start = span.start().bytes();
    byte[] end = span.end().bytes();
    int shortest = Math.min(Arrays.mismatch(start, end) + 1, start.length);
    return new Key(Arrays.copyOf(end, shortest)).prefixEnd();
  }

  /// Returns the key's newest version at or below `at` in one family. The tight bounds keep the
  /// seek out of other keys' tombstones.
  public static @Nullable Version newestIn(
      EngineReader engine, Family family, Key key, Timestamp at) {
    try (EngineIterator iterator =
        engine.iterator(family, encode(key, at), afterAllVersions(key))) {
      iterator.seekToFirst();
      if (!iterator.isValid()) {
        return null;
      }
      byte[] found = iterator.key();
      // The start of a single-key span may be just a prefix of stored keys.
      return isVersionOf(key, found) ? Version.decode(timestampOf(found), iterator.value()) : null;
    }
  }

  /// Returns the row whose key is below the bound but whose versions sort above it, or null.
  public static @Nullable Key rowAcross(EngineReader engine, Key bound) {
    return rowAcross(engine, bound, Key.MAX);
  }

  private static @Nullable Key rowAcross(EngineReader engine, Key bound, Key limit) {
    try (EngineIterator iterator = AllVersions.open(engine, bound.bytes(), limit.bytes())) {
      iterator.seekToFirst();
      Key row = iterator.isValid() ? keyOf(iterator.key()) : null;
      return row != null && row.compareTo(bound) < 0 ? row : null;
    }
  }
}
