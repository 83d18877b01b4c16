package io.massifdb.txnlayer.cleanup;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.routing.Cancellation;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Refreshes, trims or resolves spans of any size. A range processes one page per batch and returns
/// a resume key. The time budget applies per page, so a sweep that makes progress never times out.
/// Each instance is used once.
public final class SpanSweep {
  /// How many ranges are swept in parallel, after the first page of each.
  private static final int RANGES_AT_ONCE = 4;

  private final RangeSender sender;
  private final @Nullable TransactionHeader header;
  private final Duration budget;
  private final @Nullable Cancellation cancellation;
  private volatile @Nullable Answer failure;

  public SpanSweep(
      RangeSender sender,
      @Nullable TransactionHeader header,
      Duration budget,
      @Nullable Cancellation cancellation) {
    this.sender = sender;
    this.header = header;
    this.budget = budget;
    this.cancellation = cancellation;
  }

  /// Returns [Answer.Done] if all requests succeed, or else the answer that ended the sweep.
  public Answer run(List<Request> requests) {
    List<Request> rest = send(requests);
    if (failure == null && !rest.isEmpty()) {
      Queue<Deque<Request>> ranges = byRange(rest);
      List<Supplier<Boolean>> workers = new ArrayList<>();
      for (int i = Math.min(RANGES_AT_ONCE, ranges.size()); i > 0; i--) {
        workers.add(() -> sweepAll(ranges));
      }
      var _ = sender.fanout().run("sweep", workers);
    }
    return Objects.requireNonNullElse(failure, new Answer.Done());
  }

  private Queue<Deque<Request>> byRange(List<Request> requests) {
    Map<KeySpan, Deque<Request>> ranges = new LinkedHashMap<>();
    for (Request request : requests) {
      RangeLocation known = sender.cache().find(request.span().start());
      KeySpan range = known == null ? KeySpan.ALL : known.descriptor().span();
      ranges.computeIfAbsent(range, _ -> new ArrayDeque<>()).add(request);
    }
    return new ConcurrentLinkedQueue<>(ranges.values());
  }

  private boolean sweepAll(Queue<Deque<Request>> ranges) {
    for (Deque<Request> range = ranges.poll(); range != null; range = ranges.poll()) {
      sweep(range);
    }
    return failure == null;
  }

  /// A batch latches all its spans, so it carries only about as many as the range can process in
  /// one page.
  private void sweep(Deque<Request> open) {
    int window = 1;
    while (!open.isEmpty() && failure == null) {
      Work.giveWay();
      List<Request> batch = new ArrayList<>();
      while (batch.size() < window && !open.isEmpty()) {
        batch.add(open.removeFirst());
      }
      List<Request> rest = send(batch);
      rest.reversed().forEach(open::addFirst);
      window = rest.isEmpty() ? 2 * batch.size() : Math.max(0, batch.size() - rest.size()) + 2;
    }
  }

  /// Returns the requests for what remains.
  private List<Request> send(List<Request> requests) {
    List<Request> rest = new ArrayList<>();
    for (RoutedAnswer routed : sender.sendAcross(header, requests, budget, cancellation)) {
      if (routed.answer() instanceof Answer.Partial(Key resume)) {
        rest.add(from(routed.request(), resume));
      } else if (!(routed.answer() instanceof Answer.Done) && failure == null) {
        failure = routed.answer();
      }
    }
    return rest;
  }

  private static Request from(Request request, Key resume) {
    KeySpan span = new KeySpan(resume, request.span().end());
    if (request instanceof Request.Refresh refresh) {
      return refresh.over(span);
    }
    if (request instanceof Request.TrimIntents trim) {
      return new Request.TrimIntents(span, trim.above(), trim.upTo());
    }
    if (request instanceof Request.ResolveIntent resolve) {
      return new Request.ResolveIntent(span, resolve.transaction(), resolve.committedAt());
    }
    throw new AssertionError("a range did a part of " + request);
  }
}
