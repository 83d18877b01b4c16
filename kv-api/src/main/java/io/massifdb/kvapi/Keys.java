package io.massifdb.kvapi;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// The layout of the key space. The first byte names the area:
///
/// ```
/// 0x01 system area (range 1): unversioned entries: node registry, directory root, oracle window, settings
/// 0x02 range directory, second level: unversioned entries, start key of a range -> its descriptor
/// 0x03 transactional system data: the SQL catalog (versioned)
/// 0x04.. tables, from here to the end: prefix-free varint storage id, index id, key columns (versioned)
/// ```
///
/// No key of the store is a proper prefix of another.
public final class Keys {
  public static final Key SYSTEM_START = Key.of(0x01);
  public static final Key DIRECTORY_START = Key.of(0x02);
  public static final Key CATALOG_START = Key.of(0x03);
  public static final Key TABLES_START = Key.of(0x04);

  /// Upper end (exclusive) of the timestamps that the oracle may issue (8 bytes big-endian),
  /// followed by its evictions.
  public static final Key ORACLE_WINDOW = Key.of(0x01, 0x10);

  /// Prefix of the node registry: + 4 bytes node id -> encoded [NodeDescriptor].
  public static final Key NODE_REGISTRY = Key.of(0x01, 0x20);

  /// Prefix + node id (4 bytes) -> the node's membership status (1 byte). Absent if it never
  /// started.
  public static final Key NODE_STANDING = Key.of(0x01, 0x21);

  /// Prefix + node id (4 bytes) -> the oldest and newest format version it supports (4 bytes each).
  public static final Key NODE_VERSIONS = Key.of(0x01, 0x22);

  /// Prefix + node id (4 bytes) -> a timestamp (8 bytes). The node's transactions that began at or
  /// before it may have lost row locks.
  public static final Key LOCK_LOSSES = Key.of(0x01, 0x23);

  /// The last range id given out; 8 bytes big-endian.
  public static final Key LAST_RANGE_ID = Key.of(0x01, 0x30);

  /// Cluster id and other facts of the bootstrap.
  public static final Key CLUSTER = Key.of(0x01, 0x40);

  /// The cluster's active format version; 4 bytes big-endian. Absent: 1.
  public static final Key ACTIVE_VERSION = Key.of(0x01, 0x41);

  /// Prefix of the cluster settings: + UTF-8 name and a zero byte -> UTF-8 value.
  public static final Key SETTINGS = Key.of(0x01, 0x50);

  /// First level of the directory, in range 1: + start key -> descriptor of a range of the second
  /// level.
  public static final Key DIRECTORY_ROOT = Key.of(0x01, 0x60);

  private Keys() {}

  public static Key nodeRegistry(NodeId node) {
    return append(NODE_REGISTRY, ByteBuffer.allocate(4).putInt(node.value()).array());
  }

  public static Key nodeStanding(NodeId node) {
    return append(NODE_STANDING, ByteBuffer.allocate(4).putInt(node.value()).array());
  }

  public static Key setting(String name) {
    return append(SETTINGS, (name + "\0").getBytes(StandardCharsets.UTF_8));
  }

  /// Returns the directory key for the descriptor of the range that starts at `start`.
  public static Key directoryEntry(Key start) {
    boolean firstLevel = start.compareTo(CATALOG_START) < 0;
    return append(firstLevel ? DIRECTORY_ROOT : DIRECTORY_START, start.bytes());
  }

  public static Key append(Key prefix, byte[] suffix) {
    byte[] bytes = Arrays.copyOf(prefix.bytes(), prefix.length() + suffix.length);
    System.arraycopy(suffix, 0, bytes, prefix.length(), suffix.length);
    return new Key(bytes);
  }

  /// The id with which all keys of a table start: one byte below 240, else 240 + n and n + 1 bytes.
  public static Key tablePrefix(Key key) {
    return new Key(Arrays.copyOf(key.bytes(), endOfId(key, 0)));
  }

  /// The two ids with which all keys of an index start.
  public static Key indexPrefix(Key key) {
    return new Key(Arrays.copyOf(key.bytes(), indexPrefixLength(key)));
  }

  /// Returns the length of the key's [#indexPrefix].
  public static int indexPrefixLength(Key key) {
    return endOfId(key, endOfId(key, 0));
  }

  /// Whether all keys of the span have the same [#indexPrefix].
  public static boolean isWithinOneIndex(KeySpan span) {
    Key prefix = indexPrefix(span.start());
    // A start that ends before its second id does is followed by keys with longer prefixes.
    return indexPrefixLength(prefix.next()) == prefix.length()
        && span.end().compareTo(prefix.prefixEnd()) <= 0;
  }

  private static int endOfId(Key key, int start) {
    if (start == key.length()) {
      return start;
    }
    int first = key.bytes()[start] & 0xFF;
    return Math.min(key.length(), start + (first < 240 ? 1 : first - 238));
  }
}
