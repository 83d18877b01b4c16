package io.massifdb.txnlayer.prefetch;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Scheduler;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A queue of scan pages that other threads prefetch, in the order of the scan. A page is used only
/// if the scan still has the view with which it was read, and wants all of its rows. Otherwise the
/// scan reads that part itself.
///
/// Confined to the transaction's thread. The background tasks have their own copies of what they
/// need.
public final class PrefetchQueue {
  private final Scheduler scheduler;
  private final ScanOrder order;
  private final Deque<Page> pages = new ArrayDeque<>();

  private record Page(ScanPart part, CompletableFuture<@Nullable Answer> answer) {}

  /// A prefetched answer for spans that start where the scan continues.
  public record Prefetched(KeySpans part, Answer answer) {}

  PrefetchQueue(Scheduler scheduler, ScanOrder order) {
    this.scheduler = scheduler;
    this.order = order;
  }

  int size() {
    return pages.size();
  }

  /// Returns the start of the first page, or null if the queue is empty.
  @Nullable Key start() {
    return pages.isEmpty() ? null : order.start(pages.getFirst().part().spans());
  }

  /// Returns the end of the last page, or null if the queue is empty.
  @Nullable Key end() {
    return pages.isEmpty() ? null : order.end(pages.getLast().part().spans());
  }

  /// Starts to prefetch a part that follows all queued ones.
  void add(ScanPart part, Supplier<@Nullable Answer> read) {
    pages.addLast(new Page(part, started(read)));
  }

  /// Waits for the page with which `rest` begins. Returns null if the scan can use none.
  ///
  /// @param rowLimit 0 means no limit
  @Nullable Prefetched take(KeySpans rest, ScanPart.View view, long rowLimit) {
    if (!order.start(rest).equals(start())) {
      return null;
    }
    Page first = pages.removeFirst();
    if (!first.part().view().equals(view)) {
      pages.clear();
      return null;
    }
    Answer answer;
    try (var _ = Work.waiting()) {
      answer = first.answer().join();
    } catch (CompletionException e) {
      return null; // the regular read reports the error
    }
    // A page that goes beyond the last wanted row would make the commit validate needless keys.
    return answer != null
            && (rowLimit == 0 || rowLimit == first.part().rowLimit() || rowsOf(answer) < rowLimit)
        ? new Prefetched(first.part().spans(), answer)
        : null;
  }

  private static long rowsOf(Answer page) {
    return page instanceof Answer.Output output
        ? output.rows()
        : ((Answer.Pairs) page).pairs().size();
  }

  /// Returns the part of the spans that precedes the first queued page.
  KeySpans before(KeySpans part) {
    Key first = start();
    KeySpans rest = first == null ? part : order.before(part, first);
    if (rest == null) {
      throw new AssertionError("a page ahead lies behind the scan");
    }
    return rest;
  }

  private CompletableFuture<@Nullable Answer> started(Supplier<@Nullable Answer> read) {
    CompletableFuture<@Nullable Answer> answer = new CompletableFuture<>();
    scheduler.spawn(
        "page ahead",
        Work.inherit(() -> {
          try {
            answer.complete(read.get());
          } catch (RuntimeException | Error e) {
            answer.completeExceptionally(e);
          }
        }));
    return answer;
  }
}
