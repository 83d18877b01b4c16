package io.massifdb.rangestore.engine;

import java.util.Map;

/// How much of an engine's folder is plain, and how much is encrypted under each data key. Files
/// that never hold data, such as the lock file, do not count.
///
/// @param byKey by the id of the data key
public record KeyUsage(Amount plain, Map<Long, Amount> byKey) {
  /// @param bytes the size on disk
  public record Amount(long files, long bytes) {
    public static final Amount NONE = new Amount(0, 0);

    public Amount plus(Amount other) {
      return new Amount(files + other.files, bytes + other.bytes);
    }
  }

  public KeyUsage {
    byKey = Map.copyOf(byKey);
  }
}
