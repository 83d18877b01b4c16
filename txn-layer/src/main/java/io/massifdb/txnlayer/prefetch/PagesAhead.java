package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.prefetch.EarlyPages.Early;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeLocation;
import org.jspecify.annotations.Nullable;

/**
 * Pages of a long scan that are read before they are asked for, some at a time, so that processors
 * and ranges work side by side. Where a page will end nobody knows before it is read; it is taken
 * to be as long in key space as the full page before. A wrong guess costs a request and no row: of
 * a page that held more the rest is read in turn, one that held little makes the next longer.
 *
 * <p>Confined to the transaction's thread.
 */
public final class PagesAhead {
  /** What a scan may hold in memory at its gateway, in pages. */
  static final int PAGES_MAX = 3;

  /** A page with so many times fewer rows than a full one was cut too short. */
  private static final int SPARSE = 4;

  private final RangeCache cache;
  private final EarlyPages pages;
  private @Nullable KeyStride stride;
  private long fullRows;
  private @Nullable Key fullUntil;

  public PagesAhead(RangeCache cache, Scheduler scheduler) {
    this.cache = cache;
    this.pages = new EarlyPages(scheduler);
  }

  public @Nullable Early take(Key start, Timestamp snapshot) {
    return pages.take(start, snapshot);
  }

  public KeySpans before(KeySpans part) {
    return pages.before(part);
  }

  /** Where the last page ends that is on its way; null when there is none. */
  public @Nullable Key end() {
    return pages.end();
  }

  /** A page was read; {@code full}: it ended at a limit. */
  public void learn(KeySpan covered, long rows, boolean full) {
    if (!full) {
      stride = stride != null && rows * SPARSE < fullRows ? stride.doubled() : stride;
    } else if (covered.start().equals(fullUntil)) {
      // Its start is a row's: before the first row there may be any length of nothing. A page that
      // holds a little less than it may is not cut off just before its end.
      KeyStride length = KeyStride.of(covered);
      stride = length == null ? null : length.shortened();
      // A page can be full of versions that the scan does not see. Empty ones must still grow then.
      fullRows = Math.max(1, rows);
    }
    fullUntil = full ? covered.end() : null;
  }

  @Nullable KeyStride stride() {
    return stride;
  }

  /** Starts to read what comes next. */
  public void fetch(KeySpan rest, Timestamp snapshot, ScanPart source) {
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
      pages.add(span, snapshot, () -> source.read(KeySpans.of(span)));
    }
  }
}
