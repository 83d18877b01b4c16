package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.PartOfRow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows of which a serializable transaction has read only some columns. Such a read is valid at
/// a later timestamp if rereading the row there gives the same values in those columns (ADR 0062).
/// Confined to the transaction's thread.
public final class PartialReads {
  private static final int READS_MAX = 256;
  private static final long BYTES_MAX = 1 << 20;

  private final List<Read> reads = new ArrayList<>();
  private long bytes;

  public record Read(Key key, byte[] seen, PartOfRow part, Timestamp validAt) {
    public boolean holdsFor(byte @Nullable [] now) {
      return now != null && (Arrays.equals(seen, now) || part.isSame(seen, now));
    }
  }

  /// Returns false if there is no room. The caller must then record a read of the whole row.
  public boolean add(Read read) {
    if (reads.size() == READS_MAX || bytes + read.seen().length > BYTES_MAX) {
      return false;
    }
    bytes += read.seen().length;
    return reads.add(read);
  }

  public List<Read> all() {
    return reads;
  }

  public void allValidAt(Timestamp at) {
    reads.replaceAll(
        it -> new Read(it.key(), it.seen(), it.part(), Timestamp.max(it.validAt(), at)));
  }

  /// Drops the reads within the span that were valid at `since` or later, without making room for
  /// others.
  public void forget(KeySpan span, Timestamp since) {
    reads.removeIf(read -> span.contains(read.key()) && !read.validAt().isBefore(since));
  }

  /// Drops all but the oldest reads.
  public void keepFirst(int count) {
    while (reads.size() > count) {
      bytes -= reads.removeLast().seen().length;
    }
  }

  public void clear() {
    reads.clear();
    bytes = 0;
  }
}
