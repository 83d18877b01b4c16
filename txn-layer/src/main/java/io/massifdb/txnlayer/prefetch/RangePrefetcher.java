package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.prefetch.PrefetchQueue.Prefetched;
import io.massifdb.txnlayer.routing.RangeCache;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads several ranges in parallel for a scan that visits many rows and returns little, such as a
/// pushed-down aggregation or a selective filter. While the scan reads one range, the next ones are
/// read to their ends in the background. [PagePrefetcher] covers the keys before those.
///
/// Confined to the transaction's thread, except [#readToTheEnd].
public final class RangePrefetcher {
  /// How many ranges are read in the background.
  static final int RANGES_MAX = 4;

  /// Prefetching ranges pays off only while a page's output is at most this large.
  private static final int LITTLE_BYTES = 64 << 10;

  /// The prefetch of a range stops after this much output.
  private static final int HELD_BYTES_MAX = 1 << 20;

  private final RangeCache cache;
  private final ScanOrder order;
  private final PrefetchQueue ranges;
  private boolean worthwhile;
  private volatile boolean closed;

  public RangePrefetcher(RangeCache cache, Scheduler scheduler, ScanOrder order) {
    this.cache = cache;
    this.order = order;
    this.ranges = new PrefetchQueue(scheduler, order);
  }

  public @Nullable Prefetched take(KeySpans rest, ScanPart.View view, long rowLimit) {
    return ranges.take(rest, view, rowLimit);
  }

  public KeySpans before(KeySpans part) {
    return ranges.before(part);
  }

  /// Decides from the size of a page's output whether to prefetch.
  public void learn(int outputBytes) {
    worthwhile = outputBytes <= LITTLE_BYTES;
  }

  /// Prefetches although no page has shown the size of the output yet.
  public void expectLittle() {
    worthwhile = true;
  }

  /// Returns the part of `rest` before the first prefetched range, or null if it is empty.
  public @Nullable KeySpans gap(KeySpans rest) {
    Key first = ranges.start();
    return first == null ? rest : order.before(rest, first);
  }

  /// Starts to prefetch the ranges after the one that the scan reads next.
  ///
  /// @param reached the key up to which pages of `rest` are being prefetched, if any are
  public void fetch(KeySpans rest, @Nullable Key reached, ScanPart.Source source) {
    while (worthwhile && ranges.size() < RANGES_MAX) {
      Key last = ranges.end();
      KeySpans next = nextPart(rest, last != null ? last : endOfCurrent(rest, reached));
      if (next == null) {
        return;
      }
      ScanPart part = source.partOf(next);
      ranges.add(part, () -> readToTheEnd(part));
    }
  }

  private @Nullable Key endOfCurrent(KeySpans rest, @Nullable Key reached) {
    KeySpans current =
        reached == null ? order.firstCachedPart(rest, cache) : nextPart(rest, reached);
    return current == null ? null : order.end(current);
  }

  /// Returns what one request reads from the boundary on, if its range is cached.
  private @Nullable KeySpans nextPart(KeySpans rest, @Nullable Key boundary) {
    KeySpans after = boundary == null ? null : order.after(rest, boundary);
    return after == null ? null : order.firstCachedPart(after, cache);
  }

  /// Joins the outputs of all pages into one answer. It stops before a page that fails, so that the
  /// scan meets that failure itself.
  private @Nullable Answer readToTheEnd(ScanPart part) {
    Answer first = part.reader().read(part.spans(), part.rowLimit());
    if (!(first instanceof Answer.Output head) || head.resume() == null) {
      return first;
    }
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    output.writeBytes(head.output());
    long rows = head.rows();
    long visited = head.visited();
    Key resume = head.resume();
    long limit = part.rowLimit();
    while (resume != null
        && (limit == 0 || rows < limit)
        && output.size() < HELD_BYTES_MAX
        && !closed) {
      KeySpans rest = order.after(part.spans(), resume);
      if (rest == null
          || !(part.reader().read(rest, limit == 0 ? 0 : limit - rows)
              instanceof Answer.Output page)) {
        break;
      }
      output.writeBytes(page.output());
      rows += page.rows();
      visited += page.visited();
      resume = page.resume();
    }
    return new Answer.Output(
        output.toByteArray(), rows, visited, List.of(), resume, head.rowsBehind());
  }

  /// Stops the prefetching.
  public void close() {
    closed = true;
  }
}
