package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanPage;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutingUnavailableException;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Reads the first pages of many short scans in one round. The scans of one range share a batch. A
/// scan that meets anything unusual gets no page, and is left to a [RangeScanCursor].
final class FirstPages {
  /// Bounds a batch, which holds the latches of all its scans until the last is done.
  private static final int BATCH_SCANS_MAX = 256;

  private static final long PAGE_BYTES = 64 << 10;
  private static final int OVERLAY_MAX = 64;
  private static final long OVERLAY_BYTES_MAX = 8 << 10;

  private final TransactionContext context;
  private final WriteSet writes;
  private final ReadSet reads;
  private final RangeSender sender;
  private final ReadView view;
  private final List<ScanSpec> specs;

  private record Part(int index, Request.Scan scan) {}

  FirstPages(
      TransactionContext context,
      WriteSet writes,
      ReadSet reads,
      ReadView view,
      List<ScanSpec> specs) {
    this.context = context;
    this.writes = writes;
    this.reads = reads;
    this.sender = context.gateway.sender();
    this.view = view;
    this.specs = specs;
  }

  List<@Nullable ScanPage> read() {
    context.failIfCancelled();
    TransactionHeader header = writes.header(view.position());
    List<List<Part>> batches = batches();
    List<Supplier<SendOutcome>> tasks = new ArrayList<>();
    for (List<Part> batch : batches) {
      List<Request> requests = batch.stream().<Request>map(Part::scan).toList();
      tasks.add(
          () -> sender.sendToOneRange(header, requests, context.deadline(), context.cancellation));
    }
    List<SendOutcome> outcomes = sender.fanout().run("scans", tasks);
    writes.requireAlive();
    @Nullable ScanPage[] pages = new @Nullable ScanPage[specs.size()];
    for (int b = 0; b < batches.size(); b++) {
      List<Answer> answers = answers(outcomes.get(b));
      for (int i = 0; i < answers.size(); i++) {
        Part part = batches.get(b).get(i);
        pages[part.index()] = page(specs.get(part.index()), part.scan().spans(), answers.get(i));
      }
    }
    return Arrays.asList(pages);
  }

  private List<List<Part>> batches() {
    List<List<Part>> batches = new ArrayList<>();
    Map<KeySpan, List<Part>> filling = new LinkedHashMap<>();
    Deadline deadline = context.deadline();
    for (int i = 0; i < specs.size(); i++) {
      KeySpan range = firstRange(specs.get(i), deadline);
      Request.Scan scan = request(specs.get(i), range);
      if (scan != null) {
        List<Part> batch = filling.get(range);
        if (batch == null || batch.size() == BATCH_SCANS_MAX) {
          batch = new ArrayList<>();
          filling.put(range, batch);
          batches.add(batch);
        }
        batch.add(new Part(i, scan));
      }
    }
    return batches;
  }

  private KeySpan firstRange(ScanSpec spec, Deadline deadline) {
    KeySpan hull = spec.spans().hull();
    try {
      return (spec.reverse()
              ? sender.locateBefore(hull.end(), deadline, context.cancellation)
              : sender.locate(hull.start(), deadline, context.cancellation))
          .descriptor()
          .span();
    } catch (RoutingUnavailableException e) {
      throw lost(String.valueOf(e.getMessage()));
    }
  }

  /// Returns null if the request would have to carry too many buffered writes.
  private Request.@Nullable Scan request(ScanSpec spec, KeySpan range) {
    if (spec.lock() != LockStrength.NONE || spec.seesOwnStatement()) {
      throw new AssertionError("only plain scans share a batch");
    }
    KeySpans part = Objects.requireNonNull(spec.spans().within(range));
    List<KeyValue> overlay = writes.overlay(part, view.position(), OVERLAY_MAX + 1, spec.reverse());
    long bytes = 0;
    for (KeyValue own : overlay) {
      byte[] value = own.value();
      bytes += own.key().length() + (value == null ? 0 : value.length);
    }
    return overlay.size() > OVERLAY_MAX || bytes > OVERLAY_BYTES_MAX
        ? null
        : new Request.Scan(
            part,
            spec.reverse(),
            spec.program(),
            spec.rowLimit(),
            PAGE_BYTES,
            LockStrength.NONE,
            spec.waitPolicy(),
            List.copyOf(overlay));
  }

  /// Returns no answers if the batch failed but its scans may still succeed one by one.
  private List<Answer> answers(SendOutcome outcome) {
    return switch (outcome) {
      case SendOutcome.Answered answered -> answered.answers();
      case SendOutcome.Split _ -> List.of();
      case SendOutcome.Lost(String message) -> throw lost(message);
      case SendOutcome.NotDone(Answer.Reason reason, String message) -> {
        context.failIfCancelled();
        if (reason != Answer.Reason.LOCK_TIMEOUT) {
          throw Refusals.exception(new Answer.Refused(reason, message));
        }
        yield List.of();
      }
    };
  }

  private TransactionException lost(String message) {
    context.failIfCancelled();
    return new TransactionUnavailableException(message);
  }

  private @Nullable ScanPage page(ScanSpec spec, KeySpans part, Answer answer) {
    return switch (answer) {
      case Answer.Pairs(List<KeyValue> pairs, Key resume) ->
          new ScanPage(new ScanChunk.Pairs(pairs), pairs.size(), advance(spec, part, resume));
      case Answer.Output page ->
          new ScanPage(
              new ScanChunk.Output(page.output(), page.rows()),
              page.visited(),
              advance(spec, part, page.resume()));
      default -> null;
    };
  }

  /// Records the page's span as read, and returns the rest of the scan.
  private @Nullable KeySpans advance(ScanSpec spec, KeySpans part, @Nullable Key resume) {
    KeySpan hull = part.hull();
    Key boundary = resume != null ? resume : spec.reverse() ? hull.start() : hull.end();
    KeySpans read = spec.reverse() ? from(part, boundary) : before(part, boundary);
    if (read != null) {
      read.all().forEach(span -> reads.noteScan(span, spec.filter(), spec.guard()));
    }
    return spec.reverse() ? before(spec.spans(), boundary) : from(spec.spans(), boundary);
  }

  private static @Nullable KeySpans before(KeySpans spans, Key boundary) {
    Key start = spans.hull().start();
    return start.compareTo(boundary) < 0 ? spans.within(new KeySpan(start, boundary)) : null;
  }

  private static @Nullable KeySpans from(KeySpans spans, Key boundary) {
    Key end = spans.hull().end();
    return boundary.compareTo(end) < 0 ? spans.within(new KeySpan(boundary, end)) : null;
  }
}
