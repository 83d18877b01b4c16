package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.prefetch.PrefetchQueue.Prefetched;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.SendOutcome;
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
  private final PrefetchQueue ranges;
  private boolean worthwhile;
  private volatile boolean closed;

  public RangePrefetcher(RangeCache cache, Scheduler scheduler) {
    this.cache = cache;
    this.ranges = new PrefetchQueue(scheduler);
  }

  public @Nullable Prefetched take(Key start, Timestamp snapshot) {
    return ranges.take(start, snapshot);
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
  public @Nullable KeySpan gap(KeySpan rest) {
    Key first = ranges.start();
    if (first == null) {
      return rest;
    }
    return rest.start().compareTo(first) < 0 ? new KeySpan(rest.start(), first) : null;
  }

  /// Starts to prefetch the ranges after the one that holds `reached`.
  ///
  /// @param reached the key up to which the scan is read or being read
  public void fetch(Key reached, KeySpan rest, Timestamp snapshot, ScanPart source) {
    while (worthwhile && ranges.size() < RANGES_MAX) {
      Key last = ranges.end();
      KeySpan next = nextRange(last == null ? endOfRange(reached) : last, rest.end());
      if (next == null) {
        return;
      }
      ranges.add(next, snapshot, () -> readToTheEnd(next, source));
    }
  }

  /// Returns the span from `start` to the end of its range, if that range is cached.
  private @Nullable KeySpan nextRange(@Nullable Key start, Key end) {
    if (start == null || start.compareTo(end) >= 0) {
      return null;
    }
    RangeLocation range = cache.find(start);
    return range == null ? null : new KeySpan(start, end).intersect(range.descriptor().span());
  }

  private @Nullable Key endOfRange(Key key) {
    RangeLocation range = cache.find(key);
    return range == null ? null : range.descriptor().span().end();
  }

  /// Joins the outputs of all pages into one answer. It stops before a page that fails, so that the
  /// scan meets that failure itself.
  private SendOutcome readToTheEnd(KeySpan span, ScanPart source) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    long rows = 0;
    long visited = 0;
    Key next = span.start();
    while (true) {
      SendOutcome outcome = source.read(KeySpans.of(new KeySpan(next, span.end())));
      if (!(outcome instanceof SendOutcome.Answered(List<Answer> answers, boolean _, var _)
          && answers.getFirst() instanceof Answer.Output page)) {
        return next.equals(span.start()) ? outcome : answered(output, rows, visited, next);
      }
      output.writeBytes(page.output());
      rows += page.rows();
      visited += page.visited();
      Key resume = page.resume();
      if (resume == null || output.size() >= HELD_BYTES_MAX || closed) {
        return answered(output, rows, visited, resume);
      }
      next = resume;
    }
  }

  private static SendOutcome answered(
      ByteArrayOutputStream output, long rows, long visited, @Nullable Key resume) {
    Answer answer = new Answer.Output(output.toByteArray(), rows, visited, List.of(), resume);
    return new SendOutcome.Answered(List.of(answer), false, null);
  }

  /// Stops the prefetching.
  public void close() {
    closed = true;
  }
}
