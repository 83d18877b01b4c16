package io.massifdb.expression.value;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// About how many bytes a value takes on the heap, with the reference to it.
public final class Footprint {
  private static final long REFERENCE = 8;
  private static final long OBJECT = 32;
  private static final long TEXT = 48;
  private static final long LIST = 96;

  private Footprint() {}

  public static long of(@Nullable Object value) {
    return REFERENCE
        + switch (value) {
          case null -> 0;
          case String text -> TEXT + text.length();
          case byte[] bytes -> OBJECT + bytes.length;
          case ArrayValue array -> LIST + ElementList.of(array.values()).footprint();
          case RecordValue row -> LIST + ofEach(row.values());
          case Numeric number -> OBJECT + number.digitBytes();
          default -> OBJECT;
        };
  }

  public static long ofEach(List<? extends @Nullable Object> values) {
    long bytes = 0;
    for (Object value : values) {
      bytes += of(value);
    }
    return bytes;
  }
}
