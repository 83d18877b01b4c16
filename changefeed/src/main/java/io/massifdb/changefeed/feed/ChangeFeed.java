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

/// Delivers the transactions that commit after a timestamp, each complete and in commit order. It
/// works in time windows:
///
/// - Choose an end slightly behind the present, so that few open transactions are pushed.
/// - Plan which spans to read in which part of the window ([WindowPlan]).
/// - Read the changes of every range, after which the range accepts no more writes in the window.
/// - Deliver them sorted by timestamp, which identifies the transaction ([Window]).
///
/// The only state is one timestamp, so a feed on any node can resume after the last `Commit` or
/// `Resolved` that was handled. The feed does not protect history from garbage collection, and does
/// work only inside [#next]. Confined to one thread.
public final class ChangeFeed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ChangeFeed.class);
  private static final long POLL_NANOS_MAX = Duration.ofMillis(100).toNanos();
  private static final long REST_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  private final FeedServices services;
  private final FeedScope scope;

  /// Everything at or below it has been delivered.
  private Timestamp resolved;

  /// The spans to read after `resolved`; null until the scope has been asked.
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

  /// Reads up to `at`, which the oracle has issued, without waiting for the usual lag.
  public void hurryTo(Timestamp at) {
    hurried = Timestamp.max(hurried, at);
  }

  /// Returns the next event, or null if there is none within about `wait`. Unavailable ranges and
  /// commits in progress delay the feed but do not fail it. After an exception that did not come
  /// from the scope, close the feed and open another.
  ///
  /// @throws SnapshotTooOldException if garbage collection has removed the next changes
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

  /// Does one step of filling the window. Returns true once it is full.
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
    // Pause after an expensive window (next to a huge open transaction, say), so that windows take
    // at most half of the time.
    long spent = nanos() - begunNanos;
    dueNanos = begunNanos + Math.max(pollNanos(), spent + Math.min(spent, REST_NANOS_MAX));
    return true;
  }

  /// Null if the next window is not due yet.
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

  /// Removes the temporary files.
  @Override
  public void close() {
    Window open = window;
    window = null;
    if (open != null) {
      open.close();
    }
  }
}
