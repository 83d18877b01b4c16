package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.prefetch.PrefetchQueue.Prefetched;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeLocation;
import org.jspecify.annotations.Nullable;

/// Prefetches a few pages of a long forward scan, so that the gateway and the ranges work in
/// parallel.
///
/// A page's end is unknown before it is read, so each is assumed to cover as much key space as the
/// last full page. A wrong guess costs a request but never loses a row: the scan reads the rest of
/// an overfull span itself, and a sparse page makes the next one longer. Confined to the
/// transaction's thread.
public final class PagePrefetcher {
  /// How many prefetched pages a scan may hold in memory.
  static final int PAGES_MAX = 3;

  /// A page with fewer rows than a full one divided by this factor counts as sparse.
  private static final int SPARSE = 4;

  private final RangeCache cache;
  private final PrefetchQueue pages;
  private @Nullable KeyStride stride;
  private long fullRows;
  private @Nullable Key fullUntil;

  public PagePrefetcher(RangeCache cache, Scheduler scheduler) {
    this.cache = cache;
    this.pages = new PrefetchQueue(scheduler, ScanOrder.ASCENDING);
  }

  public @Nullable Prefetched take(KeySpans rest, ScanPart.View view, long rowLimit) {
    return pages.take(rest, view, rowLimit);
  }

  public KeySpans before(KeySpans part) {
    return pages.before(part);
  }

  /// Returns the end of the last prefetched page, or null if there is none.
  public @Nullable Key end() {
    return pages.end();
  }

  /// Adjusts the stride after a page was read.
  ///
  /// @param full whether the page ended at a limit
  public void learn(KeySpan covered, long rows, boolean full) {
    if (!full) {
      stride = stride != null && rows * SPARSE < fullRows ? stride.doubled() : stride;
    } else if (covered.start().equals(fullUntil)) {
      // Only a page that starts at a row is measured, since any amount of empty key space may
      // precede the first row. The stride is shortened so that a prefetched span usually fits into
      // one page.
      KeyStride length = KeyStride.of(covered);
      stride = length == null ? null : length.shortened();
      // A page can be full of versions that the scan does not see. The stride must still grow after
      // empty pages.
      fullRows = Math.max(1, rows);
    }
    fullUntil = full ? covered.end() : null;
  }

  @Nullable KeyStride stride() {
    return stride;
  }

  /// Starts to prefetch the next pages.
  public void fetch(KeySpan rest, ScanPart.Source source) {
    KeyStride length = stride;
    while (length != null && pages.size() < PAGES_MAX) {
      Key last = pages.end();
      Key start = last == null ? rest.start() : last;
      RangeLocation range = start.compareTo(rest.end()) < 0 ? cache.find(start) : null;
      if (range == null) {
        return;
      }
      Key end = length.after(start);
      KeySpan guessed = new KeySpan(start, end == null ? rest.end() : end).intersect(rest);
      KeySpan span = guessed == null ? null : guessed.intersect(range.descriptor().span());
      if (span == null) {
        return;
      }
      ScanPart part = source.partOf(KeySpans.of(span));
      pages.add(part, () -> part.reader().read(part.spans(), part.rowLimit()));
    }
  }
}
