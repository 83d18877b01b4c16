package io.massifdb.cluster.rangecall;

import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.Bundle;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.RangeService;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.kvapi.trace.Tracer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the batches that other nodes send, at the priority of their statements. It stops a batch
/// when the sender cancels it, retries it or stops polling. A retry starts only after the earlier
/// try has ended. Thread-safe.
public final class RangeCallServer {
  private static final Logger LOG = LoggerFactory.getLogger(RangeCallServer.class);

  /// A sender that has not polled for this long is taken for dead.
  private static final Duration ORPHAN_AFTER = TransportRangeClient.POLL_INTERVAL.multipliedBy(5);

  /// A larger message waits for a slot before it is decoded.
  private static final int BULK_BYTES = 128 << 10;

  private static final BatchResult CANCELLED = new BatchResult.Ambiguous("the call was cancelled");

  private record BatchId(int sender, long batch) {}

  private final RangeService ranges;
  private final Admission admission;
  private final Clock clock;
  private final IncomingCalls incoming;
  private final Tracer tracer;

  /// The latest try of each batch.
  private final Map<BatchId, RunningCall> calls = new ConcurrentHashMap<>();

  private final AtomicBoolean sweeping = new AtomicBoolean();

  public RangeCallServer(
      RangeService ranges, Admission admission, Clock clock, Scheduler scheduler, Tracer tracer) {
    this.ranges = new AdmittedRanges(ranges);
    this.admission = admission;
    this.clock = clock;
    this.incoming = new IncomingCalls(scheduler);
    this.tracer = tracer;
  }

  public void register(Transport transport) {
    transport.register(Transport.Channel.KV, this::receive);
    transport.register(Transport.Channel.KV_CONTROL, this::control);
  }

  private void receive(NodeId from, byte[] payload, Transport.Reply reply) {
    CallId id = CallCodec.id(payload);
    BatchId batch = new BatchId(from.value(), id.batch());
    Priority priority = CallCodec.priority(payload);
    Account account = new Account(priority == null ? Priority.FRESH : priority);
    RunningCall call = new RunningCall(id.attempt(), account, clock.monotonicNanos());
    RunningCall earlier = calls.putIfAbsent(batch, call);
    while (earlier != null && earlier.attempt < call.attempt) {
      if (calls.replace(batch, earlier, call)) {
        break;
      }
      earlier = calls.putIfAbsent(batch, call);
    }
    if (earlier != null && earlier.attempt >= call.attempt) {
      reply.error("a later try of the batch is running");
      return;
    }
    RunningCall replaced = earlier;
    incoming.arrived(
        from, CallCodec.bundleLeft(payload), () -> serve(batch, call, replaced, payload, reply));
    scheduleSweep();
  }

  private void serve(
      BatchId batch,
      RunningCall call,
      @Nullable RunningCall earlier,
      byte[] payload,
      Transport.Reply reply) {
    try {
      if (earlier != null) {
        earlier.cancel();
        Bundle.leave();
        var _ = earlier.ended.join();
      }
      reply.ok(limitAnswerSize(answer(call, payload), payload));
    } catch (RuntimeException e) {
      if (!call.isCancelled()) {
        LOG.warn("batch from {} failed", new NodeId(batch.sender()), e);
      }
      reply.error(String.valueOf(e.getMessage()));
    } finally {
      calls.remove(batch, call);
      call.ended.complete(true);
    }
  }

  /// Replaces an oversized answer by a refusal. Only reads need this; the answers to writes are
  /// bounded before they apply.
  private static byte[] limitAnswerSize(byte[] answer, byte[] payload) {
    if (answer.length <= Transport.PAYLOAD_BYTES_MAX) {
      return answer;
    }
    BatchRequest batch = CallCodec.batch(payload);
    return batch.isReadOnly()
        ? CallCodec.answer(
            CallCodec.usedNanos(answer), TransportRangeClient.tooLarge(batch, answer))
        : answer;
  }

  private byte[] answer(RunningCall call, byte[] payload) {
    if (CallCodec.priority(payload) == null) {
      return CallCodec.answer(0, execute(call, payload));
    }
    long usedBefore = call.account.usedNanos();
    try (Work work = admission.begin(call.account, StopSignal.NEVER)) {
      call.work = work;
      if (payload.length >= BULK_BYTES) {
        Work.takeSlot();
      }
      BatchResult result = execute(call, payload);
      return CallCodec.answer(call.account.usedNanos() - usedBefore, result);
    }
  }

  /// Reports a cancelled call as ambiguous, so that a sender that is still waiting retries.
  private BatchResult execute(RunningCall call, byte[] payload) {
    BatchRequest batch = CallCodec.batch(payload);
    if (!changesRange(batch)) {
      call.allowInterrupt();
    }
    if (call.isCancelled()) {
      return CANCELLED;
    }
    TraceParent sender = tracer.isOn() ? CallCodec.trace(payload) : null;
    try (Span span = Span.continuing(tracer, BatchSpan.EXECUTE, sender)) {
      BatchResult result = ranges.execute(batch);
      boolean stands =
          !call.isCancelled()
              || (call.isWithdrawn() && TransportRangeClient.isCancelledWait(result));
      return BatchSpan.describe(span, batch, stands ? result : CANCELLED);
    }
  }

  /// Such requests have several steps and their own timeouts, so they are not interrupted.
  private static boolean changesRange(BatchRequest batch) {
    for (Request request : batch.requests()) {
      if (request instanceof Request.Split
          || request instanceof Request.Merge
          || request instanceof Request.TransferLease
          || (request instanceof Request.Upkeep
              && !request.isReadOnly()
              && !(request instanceof Request.Upkeep.MeasureSpan))) {
        return true;
      }
    }
    return false;
  }

  private void control(NodeId from, byte[] payload, Transport.Reply reply) {
    CallId id = CallCodec.id(payload);
    RunningCall call = calls.get(new BatchId(from.value(), id.batch()));
    boolean progress = false;
    if (call != null && call.attempt == id.attempt()) {
      if (CallCodec.isCancel(payload)) {
        call.withdraw();
      } else {
        progress = call.poll(clock.monotonicNanos());
      }
    }
    reply.ok(CallCodec.progress(progress));
  }

  private void scheduleSweep() {
    if (!sweeping.get() && sweeping.compareAndSet(false, true)) {
      var _ = clock.schedule(TransportRangeClient.POLL_INTERVAL, this::sweep);
    }
  }

  private void sweep() {
    sweeping.set(false);
    incoming.startAll();
    long now = clock.monotonicNanos();
    for (RunningCall call : calls.values()) {
      if (!call.isCancelled() && now - call.heardNanos() > ORPHAN_AFTER.toNanos()) {
        call.cancel();
      }
    }
    if (!calls.isEmpty()) {
      scheduleSweep();
    }
  }
}
