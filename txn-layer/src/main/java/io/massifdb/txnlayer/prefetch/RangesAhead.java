package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.prefetch.EarlyPages.Early;
import io.massifdb.txnlayer.routing.RangeCache;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets ranges work at the same time for a scan that looks at much and answers little: an
 * aggregation beside the data, or a filter that few rows pass. While one range is read in turn, the
 * next ones are read whole, each page by page. What {@link PagesAhead} does within a range goes on
 * before them.
 *
 * <p>Confined to the transaction's thread, but for {@link #readToTheEnd}.
 */
public final class RangesAhead {
  /** Ranges at work beside the one that is read in turn. */
  static final int RANGES_MAX = 4;

  /** A page of no more is little. */
  private static final int LITTLE_BYTES = 64 << 10;

  /** A range that has answered so much waits until it is asked again. */
  private static final int HELD_BYTES_MAX = 1 << 20;

  private final RangeCache cache;
  private final EarlyPages ranges;
  private boolean worthwhile;
  private volatile boolean closed;

  public RangesAhead(RangeCache cache, Scheduler scheduler) {
    this.cache = cache;
    this.ranges = new EarlyPages(scheduler);
  }

  public @Nullable Early take(Key start, Timestamp snapshot) {
    return ranges.take(start, snapshot);
  }

  public KeySpans before(KeySpans part) {
    return ranges.before(part);
  }

  /** A page of a program's output was read. */
  public void learn(int outputBytes) {
    worthwhile = outputBytes <= LITTLE_BYTES;
  }

  /** What of the rest lies before the ranges that are on their way; null = nothing. */
  public @Nullable KeySpan gap(KeySpan rest) {
    Key first = ranges.start();
    if (first == null) {
      return rest;
    }
    return rest.start().compareTo(first) < 0 ? new KeySpan(rest.start(), first) : null;
  }

  /**
   * Starts to read the ranges behind the one of a key.
   *
   * @param reached up to there the scan is read, or being read
   */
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

  /** From the start of a range to its end, if the gateway knows it. */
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

  /**
   * The outputs of all pages as one. When a later page has another answer, the scan meets it again
   * in turn, where this one ends.
   */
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

  /** Nobody wants more. */
  public void close() {
    closed = true;
  }
}
