package io.massifdb.importer.compare;

import java.util.Locale;

/// An LSN of a MassifDB publisher. Subscribers store such positions, so their map to timestamps is
/// a fixed format (`docs/internals/formats/replication.md`), which a client may rely on.
public record StreamPosition(long lsn) {
  private static final long EPOCH_MILLIS = 1_577_836_800_000L;
  private static final int POSITION_BITS = 22;
  private static final int COUNTER_BITS = 18;
  private static final int WIDE_COUNTERS = 256;
  private static final long WIDE = 8192;
  private static final long NARROW = 8;

  /// Reads the text of a `pg_lsn`.
  static StreamPosition of(String text) {
    String[] halves = text.split("/", 2);
    return new StreamPosition(Long.parseLong(halves[0], 16) << 32 | Long.parseLong(halves[1], 16));
  }

  String text() {
    return String.format(Locale.ROOT, "%X/%X", lsn >>> 32, lsn & 0xffff_ffffL);
  }

  boolean isBefore(StreamPosition other) {
    return lsn < other.lsn;
  }

  /// The publisher's timestamp at which a snapshot shows exactly the commits before this position.
  public long timestamp() {
    long position = lsn + 1;
    long offset = position & ((1L << POSITION_BITS) - 1);
    long counter =
        offset < WIDE_COUNTERS * WIDE
            ? offset / WIDE
            : WIDE_COUNTERS + (offset - WIDE_COUNTERS * WIDE) / NARROW;
    long millis = EPOCH_MILLIS + (position >>> POSITION_BITS);
    return (millis << COUNTER_BITS) + Math.min(counter, (1L << COUNTER_BITS) - 1) - 1;
  }
}
