package io.massifdb.changefeed.feed;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.SpanUnion;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.TransactionUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the transactions that commit after a timestamp, whole and in the order of their commit
 * timestamps. It works in windows of time:
 *
 * <pre>
 * choose the end   a little behind the present, so that few open transactions are pushed
 * plan             which spans count when in the window                      ({@link WindowPlan})
 * fill             every range answers its changes; afterwards it can get no more there
 * deliver          sorted by timestamp, which tells transactions apart        ({@link Window})
 * </pre>
 *
 * Its whole state is one timestamp, so a feed on any node goes on after the last {@code Commit} or
 * {@code Resolved} that was handled. It takes no hold on history, and works only within {@link
 * #next}. Confined to one thread.
 */
public final class ChangeFeed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeFeed.class);
  private static final long POLL_NANOS_MAX = Duration.ofMillis(100).toNanos();
  private static final long REST_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  private final FeedServices services;
  private final FeedScope scope;

  /** Everything at or below it has been delivered. */
  private Timestamp resolved;

  /** The spans after {@code resolved}; null until the scope was asked. */
  private @Nullable List<KeySpan> spans;

  private @Nullable Window window;
  private Timestamp hurried = Timestamp.ZERO;
  private long begunNanos;
  private long dueNanos;

  public ChangeFeed(FeedServices services, FeedScope scope, Timestamp after) {
    this.services = services;
    this.scope = scope;
    this.resolved = after;
    this.dueNanos = nanos();
  }

  /** Reads up to {@code at}, which the oracle has issued, without waiting for the usual lag. */
  public void hurryTo(Timestamp at) {
    hurried = Timestamp.max(hurried, at);
  }

  /**
   * The next event, or null if there is none within about {@code wait}. Ranges that do not answer
   * and commits in progress delay the feed, but do not fail it. After an exception that is not the
   * scope's, close the feed and open another.
   *
   * @throws SnapshotTooOldException if garbage collection has removed what comes next
   */
  public @Nullable FeedEvent next(Duration wait) throws InterruptedException {
    if (window == null || !window.isFull()) {
      Deadline deadline = Deadline.in(services.clock(), wait);
      while (!fill(deadline)) {
        if (deadline.hasPassed()) {
          return null;
        }
      }
    }
    Window full = Objects.requireNonNull(window);
    FeedEvent event = full.next();
    if (event instanceof FeedEvent.Resolved(Timestamp upTo)) {
      resolved = upTo;
      spans = full.spansAtEnd();
      close();
    }
    return event;
  }

  /** One step towards a full window; true when there is one. */
  private boolean fill(Deadline deadline) throws InterruptedException {
    Work.checkpoint();
    try {
      Window filling = window != null ? window : open(deadline);
      window = filling;
      if (filling == null || !filling.fill()) {
        return false;
      }
    } catch (TransactionUnavailableException e) {
      LOG.debug("a change feed waits: after={}", resolved, e);
      services.clock().sleep(deadline.remainingUpTo(Duration.ofNanos(pollNanos())));
      return false;
    } catch (RuntimeException e) {
      close(); // a page may be missing from the window
      throw e;
    }
    // Windows that are costly, as beside a huge open transaction, take at most half of the time.
    long spent = nanos() - begunNanos;
    dueNanos = begunNanos + Math.max(pollNanos(), spent + Math.min(spent, REST_NANOS_MAX));
    return true;
  }

  /** Null if the next window is not due yet. */
  private @Nullable Window open(Deadline deadline) throws InterruptedException {
    long early = dueNanos - nanos();
    if (early > 0 && !hurried.isAfter(resolved)) {
      services.clock().sleep(deadline.remainingUpTo(Duration.ofNanos(early)));
      return null;
    }
    begunNanos = nanos();
    dueNanos = begunNanos + pollNanos();
    long lagMillis = services.settings().get(FeedServices.LAG).toMillis();
    Timestamp lagging =
        Timestamp.endOfMillis(services.reader().now().minusMillis(lagMillis).millis());
    Timestamp end = Timestamp.max(lagging, hurried);
    if (!end.isAfter(resolved)) {
      return null;
    }
    List<KeySpan> first = spans != null ? spans : SpanUnion.of(scope.spansAfter(resolved));
    spans = first;
    return new Window(services, WindowPlan.of(services.reader(), scope, first, resolved, end));
  }

  private long pollNanos() {
    return Math.min(POLL_NANOS_MAX, services.settings().get(FeedServices.LAG).toNanos());
  }

  private long nanos() {
    return services.clock().monotonicNanos();
  }

  /** Removes the temporary files. */
  @Override
  public void close() {
    Window open = window;
    window = null;
    if (open != null) {
      open.close();
    }
  }
}
