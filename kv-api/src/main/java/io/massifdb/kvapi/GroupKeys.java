package io.massifdb.kvapi;

import java.nio.ByteBuffer;
import java.util.Arrays;

/// Finds the tenant group of a key without the catalog.
///
/// The keys of a table begin with its storage id, which is `group << 30 | table id`. The tables of
/// one group are therefore neighbours, and all groups lie above the tables that have none.
public final class GroupKeys {
  /// The group number of a table that belongs to no group.
  public static final long NONE = 0;

  public static final long LAST_GROUP = 0xFFFF_FFFFL;
  public static final int TABLE_ID_BITS = 30;

  /// The keys of all groups.
  public static final KeySpan ALL = new KeySpan(start(1), start(LAST_GROUP + 1));

  private static final int LONG_ID_MARK = 239;

  private GroupKeys() {}

  /// Returns the group whose [#span] contains the key, or [#NONE].
  public static long group(Key key) {
    if (!ALL.contains(key)) {
      return NONE;
    }
    byte[] bytes = key.bytes();
    int count = (bytes[0] & 0xFF) - LONG_ID_MARK;
    long id = 0;
    for (int i = 1; i <= count; i++) {
      id = id << 8 | (i < bytes.length ? bytes[i] & 0xFF : 0);
    }
    // The start of a range may end within the id, and then sorts before the id that was padded.
    long leastOfLength = 1L << (8 * (count - 1));
    if (id < leastOfLength) {
      return (leastOfLength >>> TABLE_ID_BITS) - 1;
    }
    long group = id >>> TABLE_ID_BITS;
    return bytes.length <= count && key.compareTo(start(group)) < 0 ? group - 1 : group;
  }

  /// The keys of all tables of a group.
  public static KeySpan span(long group) {
    if (group <= NONE || group > LAST_GROUP) {
      throw new IllegalArgumentException("no tenant group has the number " + group);
    }
    return new KeySpan(start(group), start(group + 1));
  }

  /// Whether the key is where the span of some group begins or ends.
  public static boolean isEdge(Key key) {
    long group = group(key);
    return key.equals(group == NONE ? ALL.end() : start(group));
  }

  private static Key start(long group) {
    long id = group << TABLE_ID_BITS;
    int count = (71 - Long.numberOfLeadingZeros(id)) / 8;
    byte[] padded = ByteBuffer.allocate(9).put((byte) 0).putLong(id).array();
    byte[] bytes = Arrays.copyOfRange(padded, 8 - count, 9);
    bytes[0] = (byte) (LONG_ID_MARK + count);
    return new Key(bytes);
  }
}
