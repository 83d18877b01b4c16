package io.massifdb.changefeed.feed;

import io.massifdb.kvapi.Change;
import io.massifdb.kvapi.ChangeMode;
import io.massifdb.kvapi.ChangePage;
import io.massifdb.kvapi.ChangePosition;
import io.massifdb.kvapi.ChangeQuery;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.txnlayer.TransactionUnavailableException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The changes of one [WindowPlan]: first read from all ranges, then delivered as events. A window
/// that grows too large moves its end back to a commit. Confined to one thread.
final class Window implements AutoCloseable {
  /// Bounds the pages that are in memory at once.
  private static final int READS_AT_ONCE = 8;

  private final FeedServices services;
  private final WindowPlan plan;
  private final Deque<ChangeQuery> uncut;
  private final Deque<Read> unread = new ArrayDeque<>();
  private final Deque<Timestamp> triggers;
  private final SortedChanges changes;
  private Timestamp end;

  /// The commit whose rows are being delivered.
  private @Nullable Timestamp open;

  private record Read(ChangeQuery query, @Nullable ChangePosition resume) {}

  /// Either a page, or the exception that delayed it.
  private record Outcome(
      Read read, @Nullable ChangePage page, @Nullable TransactionUnavailableException delay) {}

  Window(FeedServices services, WindowPlan plan) {
    this.services = services;
    this.plan = plan;
    uncut = new ArrayDeque<>(plan.queries());
    triggers = new ArrayDeque<>(plan.triggers());
    changes = new SortedChanges(services);
    end = plan.to();
  }

  boolean isFull() {
    return uncut.isEmpty() && unread.isEmpty();
  }

  /// Reads a few more pages, and returns true when all are read.
  ///
  /// @throws TransactionUnavailableException if a page could not be read; a later call retries it
  boolean fill() {
    while (!uncut.isEmpty()) {
      ChangeQuery query = uncut.getFirst();
      for (KeySpans part : services.reader().byRange(query.spans(), WindowPlan.BUDGET)) {
        unread.add(new Read(query.over(part), null));
      }
      uncut.removeFirst();
    }
    List<Supplier<Outcome>> reads = new ArrayList<>();
    while (reads.size() < READS_AT_ONCE && !unread.isEmpty()) {
      Read read = withinEnd(unread.removeFirst());
      if (read != null) {
        reads.add(() -> send(read));
      }
    }
    TransactionUnavailableException delay = null;
    for (Outcome outcome : services.reader().fanout().run("read changes", reads)) {
      if (outcome.page() != null) {
        take(outcome.read().query(), outcome.page());
      } else {
        unread.addLast(outcome.read());
        delay = outcome.delay();
      }
    }
    if (delay != null) {
      throw delay;
    }
    return isFull();
  }

  private @Nullable Read withinEnd(Read read) {
    ChangeQuery query = read.query();
    if (!query.to().isAfter(end)) {
      return read;
    }
    return query.mode() == ChangeMode.ALL && query.from().isBefore(end)
        ? new Read(query.upTo(end), read.resume())
        : null;
  }

  private Outcome send(Read read) {
    try {
      return new Outcome(
          read, services.reader().page(read.query(), read.resume(), WindowPlan.BUDGET), null);
    } catch (TransactionUnavailableException e) {
      return new Outcome(read, null, e);
    }
  }

  private void take(ChangeQuery query, ChangePage page) {
    for (Change read : page.changes()) {
      Change change =
          query.mode() == ChangeMode.LIVE
              ? new Change(read.key(), query.to(), read.writer(), read.value(), null)
              : read;
      // A write that was rolled back to a savepoint repeats the version beneath it (ADR 0010).
      if (!change.at().isAfter(end) && !Arrays.equals(change.value(), change.before())) {
        changes.add(change);
        end = changes.affordableEnd(end);
      }
    }
    if (page.resume() != null) {
      unread.addFirst(new Read(query, page.resume()));
    }
  }

  /// Returns the next event of a full window. The last event is `Resolved`.
  FeedEvent next() {
    Change change = changes.peek();
    Timestamp commit = open;
    if (commit != null) {
      if (change != null && change.at().equals(commit)) {
        changes.remove();
        return new FeedEvent.Row(change);
      }
      open = null;
      return new FeedEvent.Commit(commit);
    }
    Timestamp trigger = triggers.isEmpty() ? Timestamp.MAX : triggers.getFirst();
    commit = change == null ? trigger : Timestamp.min(trigger, change.at());
    if (commit.isAfter(end)) {
      return new FeedEvent.Resolved(end);
    }
    if (commit.equals(trigger)) {
      triggers.removeFirst();
    }
    open = commit;
    return new FeedEvent.Begin(commit, commit.equals(trigger));
  }

  List<KeySpan> spansAtEnd() {
    return plan.spansAfter(end);
  }

  @Override
  public void close() {
    changes.close();
  }
}
