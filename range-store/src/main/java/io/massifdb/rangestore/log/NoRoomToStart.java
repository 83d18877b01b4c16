package io.massifdb.rangestore.log;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A store does not start, because its disk is too full. Its files are intact.
public final class NoRoomToStart extends RuntimeException {
  private static final long serialVersionUID = 1;

  /// @param missingBytes by how much the disk falls short, at most
  public NoRoomToStart(long missingBytes, @Nullable Throwable cause) {
    super(message(missingBytes), cause);
  }

  private static String message(long missingBytes) {
    // The log's next segment takes its share of whatever is freed.
    long mebibytes = Math.ceilDiv(missingBytes + missingBytes / 4, 1 << 20);
    return String.format(
        Locale.ROOT,
        "the disk is too full to start: free %d bytes (%d MiB) on it and start again; no data is"
            + " lost",
        mebibytes << 20,
        mebibytes);
  }
}
