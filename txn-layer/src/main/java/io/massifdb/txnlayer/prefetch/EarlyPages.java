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

/**
 * Parts of a scan that are read on other threads before they are asked for, in key order. A part
 * counts only at the snapshot at which it was read. Whatever is not a plain answer is forgotten,
 * and the part is read again in turn. Confined to the transaction's thread; what runs beside it has
 * its own copy of all it needs.
 */
public final class EarlyPages {
  private final Scheduler scheduler;
  private final Deque<Page> pages = new ArrayDeque<>();

  private record Page(KeySpan span, Timestamp at, CompletableFuture<@Nullable Answer> answer) {}

  /** What was read of a span that begins where the scan goes on. */
  public record Early(KeySpans part, Answer answer) {}

  EarlyPages(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  int size() {
    return pages.size();
  }

  /** Where the first one starts; null when there is none. */
  @Nullable Key start() {
    return pages.isEmpty() ? null : pages.getFirst().span().start();
  }

  /** Where the last one ends; null when there is none. */
  @Nullable Key end() {
    return pages.isEmpty() ? null : pages.getLast().span().end();
  }

  /** Starts to read a part behind all others. */
  void add(KeySpan span, Timestamp snapshot, Supplier<SendOutcome> request) {
    pages.addLast(new Page(span, snapshot, started(request)));
  }

  /** The part that begins at the key, if it was read at that snapshot; waits for it. */
  @Nullable Early take(Key start, Timestamp snapshot) {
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
      return null; // whoever reads it in turn meets the same, and tells
    }
    return answer == null ? null : new Early(KeySpans.of(first.span()), answer);
  }

  /** What has to be read before the first part that is on its way. */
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
