package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A queue, in key order, of scan pages that other threads prefetch. A page is used only at the
/// snapshot at which it was read. Any answer other than rows is discarded, and the scan then reads
/// that part itself.
///
/// Confined to the transaction's thread. The background tasks have their own copies of what they
/// need.
public final class PrefetchQueue {
  private final Scheduler scheduler;
  private final Deque<Page> pages = new ArrayDeque<>();

  private record Page(KeySpan span, Timestamp at, CompletableFuture<@Nullable Answer> answer) {}

  /// A prefetched answer for a span that starts where the scan continues.
  public record Prefetched(KeySpans part, Answer answer) {}

  PrefetchQueue(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  int size() {
    return pages.size();
  }

  /// Returns the start of the first page, or null if the queue is empty.
  @Nullable Key start() {
    return pages.isEmpty() ? null : pages.getFirst().span().start();
  }

  /// Returns the end of the last page, or null if the queue is empty.
  @Nullable Key end() {
    return pages.isEmpty() ? null : pages.getLast().span().end();
  }

  /// Starts to prefetch a span that follows all queued ones.
  void add(KeySpan span, Timestamp snapshot, Supplier<SendOutcome> request) {
    pages.addLast(new Page(span, snapshot, started(request)));
  }

  /// Waits for the page that starts at the key. Returns null if there is none for this snapshot.
  @Nullable Prefetched take(Key start, Timestamp snapshot) {
    Page first = pages.peekFirst();
    if (first == null || !first.span().start().equals(start)) {
      return null;
    }
    if (!first.at().equals(snapshot)) {
      pages.clear();
      return null;
    }
    pages.removeFirst();
    Answer answer;
    try (var _ = Work.waiting()) {
      answer = first.answer().join();
    } catch (CompletionException e) {
      return null; // the regular read reports the error
    }
    return answer == null ? null : new Prefetched(KeySpans.of(first.span()), answer);
  }

  /// Returns the part of the spans that precedes the first queued page.
  KeySpans before(KeySpans part) {
    Page first = pages.peekFirst();
    if (first == null || first.span().start().compareTo(part.hull().end()) >= 0) {
      return part;
    }
    KeySpans rest = part.within(new KeySpan(part.hull().start(), first.span().start()));
    if (rest == null) {
      throw new AssertionError("a page ahead lies behind the scan");
    }
    return rest;
  }

  private CompletableFuture<@Nullable Answer> started(Supplier<SendOutcome> request) {
    CompletableFuture<@Nullable Answer> answer = new CompletableFuture<>();
    scheduler.spawn(
        "page ahead",
        Work.inherit(() -> {
          try {
            answer.complete(plain(request.get()));
          } catch (RuntimeException | Error e) {
            answer.completeExceptionally(e);
          }
        }));
    return answer;
  }

  private static @Nullable Answer plain(SendOutcome outcome) {
    return outcome instanceof SendOutcome.Answered answered
            && (answered.answers().getFirst() instanceof Answer.Pairs
                || answered.answers().getFirst() instanceof Answer.Output)
        ? answered.answers().getFirst()
        : null;
  }
}
