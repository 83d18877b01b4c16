package io.massifdb.txnlayer.changes;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSetting;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.SnapshotTooOldException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import io.massifdb.txnlayer.routing.Fanout;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.RoutingUnavailableException;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Answers a [ChangeQuery] page by page, across splits, merges and lease transfers. It keeps no
/// state between pages, so any node can resume from a [ChangePosition]. It does not protect the
/// history from garbage collection. Blocks. Thread-safe.
///
/// A read throws [SnapshotTooOldException] if versions that it needs were collected, and
/// [TransactionUnavailableException] if it times out. It may then be retried.
public final class ChangeReader {
  public static final ClusterSetting<Long> PAGE_BYTES =
      ClusterSetting.bytes(
          "changes.page_size",
          1 << 20,
          1 << 10,
          4 << 20,
          "how much a range answers at once to a backup or a change stream");

  private final RangeSender sender;
  private final TransactionCoordinator transactions;
  private final Clock clock;
  private final ClusterSettings settings;
  private final AtomicReference<Timestamp> issued = new AtomicReference<>(Timestamp.ZERO);

  public ChangeReader(
      RangeSender sender,
      TransactionCoordinator transactions,
      Clock clock,
      ClusterSettings settings) {
    this.sender = sender;
    this.transactions = transactions;
    this.clock = clock;
    this.settings = settings;
  }

  /// Returns a fresh oracle timestamp.
  public Timestamp now() {
    Timestamp now = transactions.now();
    issued.accumulateAndGet(now, Timestamp::max);
    return now;
  }

  /// Reads one page from one range.
  ///
  /// @param resume the previous page's resume position; null for the first page
  /// @throws IllegalArgumentException if the query ends in the future
  public ChangePage page(ChangeQuery query, @Nullable ChangePosition resume, Duration budget) {
    // A new leaseholder's low-water mark would not cover a read above all issued timestamps.
    if (query.to().isAfter(issued.get()) && query.to().isAfter(now())) {
      throw new IllegalArgumentException("changes up to " + query.to() + " lie in the future");
    }
    KeySpans rest = resume == null ? query.spans() : from(query.spans(), resume.key());
    if (rest == null) {
      return new ChangePage(List.of(), null);
    }
    Key start = rest.hull().start();
    Timestamp newest = resume != null && resume.key().equals(start) ? resume.newest() : query.to();
    Deadline deadline = Deadline.in(clock, budget);
    while (true) {
      KeySpan range = rangeOf(start, deadline);
      Request read =
          new Request.Upkeep.ReadChanges(
              query.over(Objects.requireNonNull(rest.within(range))),
              newest,
              settings.get(PAGE_BYTES));
      switch (sender.sendToOneRange(null, List.of(read), deadline, null)) {
        case SendOutcome.Answered answered -> {
          if (!(answered.answers().getFirst() instanceof Answer.Changes(ChangePage page))) {
            throw failure(answered.answers().getFirst());
          }
          KeySpans beyond = page.resume() == null ? from(rest, range.end()) : null;
          return beyond == null
              ? page
              : new ChangePage(
                  page.changes(), new ChangePosition(beyond.hull().start(), query.to()));
        }
        case SendOutcome.Split _ -> {}
        case SendOutcome.Lost(String message) -> throw new TransactionUnavailableException(message);
        case SendOutcome.NotDone(var _, String message) ->
            throw new TransactionUnavailableException(message);
      }
    }
  }

  public void forEach(ChangeQuery query, Duration budgetPerPage, Consumer<Change> sink) {
    ChangePosition resume = null;
    do {
      ChangePage page = page(query, resume, budgetPerPage);
      page.changes().forEach(sink);
      resume = page.resume();
    } while (resume != null);
  }

  /// Returns the ranges that cover the span, with leaseholder hints, as far as this node knows
  /// them.
  public List<RangeLocation> ranges(KeySpan span, Duration budget) {
    try {
      return sender.locate(span, budget);
    } catch (RoutingUnavailableException e) {
      throw new TransactionUnavailableException(String.valueOf(e.getMessage()));
    }
  }

  /// Splits the spans at the range boundaries that this node knows.
  public List<KeySpans> byRange(KeySpans spans, Duration budget) {
    Deadline deadline = Deadline.in(clock, budget);
    List<KeySpans> parts = new ArrayList<>();
    KeySpans rest = spans;
    while (rest != null) {
      KeySpan range = rangeOf(rest.hull().start(), deadline);
      parts.add(Objects.requireNonNull(rest.within(range)));
      rest = from(rest, range.end());
    }
    return parts;
  }

  /// Returns the executor for parallel reads.
  public Fanout fanout() {
    return sender.fanout();
  }

  /// Notifies every range in the spans of a history hold that was just written. Throws unless all
  /// of them still have their history from `at` on.
  public void announceHold(KeySpans spans, Timestamp at, Duration budgetPerRange) {
    Timestamp heldSince = now();
    for (KeySpans part : byRange(spans, budgetPerRange)) {
      Request keep = new Request.Upkeep.KeepHistory(part.hull(), at, heldSince);
      for (RoutedAnswer routed : sender.sendAcross(null, List.of(keep), budgetPerRange, null)) {
        if (!(routed.answer() instanceof Answer.Done)) {
          throw failure(routed.answer());
        }
      }
    }
  }

  private KeySpan rangeOf(Key key, Deadline deadline) {
    try {
      return sender.locate(key, deadline, null).descriptor().span();
    } catch (RoutingUnavailableException e) {
      throw new TransactionUnavailableException(String.valueOf(e.getMessage()));
    }
  }

  private static @Nullable KeySpans from(KeySpans spans, Key key) {
    KeySpan rest = spans.hull().from(key);
    return rest == null ? null : spans.within(rest);
  }

  private static RuntimeException failure(Answer answer) {
    return switch (answer) {
      case Answer.Refused(Answer.Reason reason, String message) ->
          switch (reason) {
            case TOO_OLD -> new SnapshotTooOldException("snapshot too old: " + message);
            case TOO_LARGE, INVALID -> new IllegalStateException(message);
            default -> new TransactionUnavailableException(message);
          };
      case Answer.Unknown(String message) -> new TransactionUnavailableException(message);
      default -> throw new AssertionError("a read of history was answered " + answer);
    };
  }
}
