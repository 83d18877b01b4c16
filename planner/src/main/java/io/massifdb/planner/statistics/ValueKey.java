package io.massifdb.planner.statistics;

import io.massifdb.catalog.name.Recollation;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyWriter;
import io.massifdb.expression.type.SqlType;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes values as index keys, whose unsigned byte order is that of the values. Long keys are
/// truncated, so values that differ only after the cut count as one. An instance serves one column
/// and is confined to one thread.
public final class ValueKey {
  private static final int LENGTH_MAX = 48;

  private final KeyWriter writer = new KeyWriter();
  private final KeyColumn column;
  private final boolean hasKeys;

  ValueKey(SqlType type) {
    this.column = new KeyColumn(type, false, false);
    this.hasKeys = isSupported(type);
  }

  boolean hasKeys() {
    return hasKeys;
  }

  /// A stale collation has no keys here, and a query that only reads must still get a plan.
  private static boolean isSupported(SqlType type) {
    return KeyCodec.isSupported(type) && !Recollation.isStale(type);
  }

  /// The key of a value that is not NULL; null when the type has no keys.
  public static byte @Nullable [] of(Object value, SqlType type) {
    return new ValueKey(type).keyOf(value);
  }

  byte @Nullable [] keyOf(Object value) {
    if (!hasKeys) {
      return null;
    }
    // Stored statistics have the form of an index key, so each begins with two ids.
    byte[] key = writer.clear().writeId(1).writeId(1).write(value, column).toBytes();
    return key.length <= LENGTH_MAX ? key : Arrays.copyOf(key, LENGTH_MAX);
  }

  /// The value of a key; null when the key may have been cut, or is of a type that the column had
  /// before.
  public static @Nullable Object value(byte[] key, SqlType type) {
    if (key.length >= LENGTH_MAX || !isSupported(type)) {
      return null;
    }
    try {
      Object value = KeyCodec.decode(key, List.of(new KeyColumn(type, false, false)))[0];
      return value != null && Arrays.equals(key, of(value, type)) ? value : null;
    } catch (RuntimeException _) {
      return null;
    }
  }
}
