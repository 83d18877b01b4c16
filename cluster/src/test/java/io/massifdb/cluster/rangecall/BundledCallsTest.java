package io.massifdb.cluster.rangecall;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.admission.Bundle;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.kvapi.trace.Tracer;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Three calls that leave as a bundle, in virtual time. The number of its range names a call.
class BundledCallsTest {
  private static final NodeId N2 = new NodeId(2);

  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final SimulatedNetwork network = new SimulatedNetwork(timeline, new SeededRandom(2));
  private final SimulatedScheduler sender = new SimulatedScheduler(timeline, "n1");
  private final SimulatedScheduler receiver = new SimulatedScheduler(timeline, "n2");
  private final Transport transport =
      network.join(new NodeId(1), sender, new VirtualClock(timeline, sender));
  private final List<Set<Long>> turns = new ArrayList<>();
  private final Bundle.Destination<Long> raft = ranges -> turns.add(Set.copyOf(ranges));
  private final List<Long> answered = new ArrayList<>();
  private final CompletableFuture<Boolean> unlocked = new CompletableFuture<>();
  private long lockedRange;

  BundledCallsTest() {
    VirtualClock clock = new VirtualClock(timeline, receiver);
    AdmissionSettings settings =
        new AdmissionSettings(1, Duration.ofMillis(5), 100, Duration.ofMillis(1));
    new RangeCallServer(
            this::execute, new Admission(settings, clock, receiver), clock, receiver, Tracer.OFF)
        .register(network.join(N2, receiver, clock));
  }

  private BatchResult execute(BatchRequest batch) {
    if (batch.range().value() == lockedRange) {
      try (var _ = Work.waiting()) {
        var _ = unlocked.join();
      }
    }
    Bundle.add(raft, batch.range().value());
    return new BatchResult.Answers(List.of(new Answer.Done()));
  }

  private static byte[] call(long range, @Nullable TraceParent trace) {
    List<Request> get = List.of(new Request.MetaGet(new Key(new byte[] {1})));
    return CallCodec.call(
        new CallId(range, 0),
        null,
        trace,
        new BatchRequest(new RangeId(range), new RangeEpoch(1, 1), null, get, 3_000));
  }

  /// The tasks come one after the other, so that only the bundle can bring them together.
  private void sendBundle() {
    Bundle bundle = new Bundle(3);
    for (long range : List.of(1L, 2L, 3L)) {
      sender.spawn(
          "part",
          () -> {
            try (var _ = bundle.enter()) {
              var _ = new OutgoingCalls(transport, N2).call(call(range, null)).join();
              answered.add(range);
            }
          });
      run(10);
    }
  }

  private void run(int millis) {
    timeline.runFor(Duration.ofMillis(millis));
    sender.rethrowFailure();
    receiver.rethrowFailure();
  }

  @Test
  void theirProposalsShareATurn() {
    sendBundle();
    assertThat(turns).containsExactly(Set.of(1L, 2L, 3L));
    assertThat(answered).hasSize(3);
  }

  @Test
  void oneThatWaitsHoldsNoOtherBack() {
    lockedRange = 2;
    sendBundle();
    assertThat(answered).containsExactlyInAnyOrder(1L, 3L);
    unlocked.complete(true);
    run(10);
    assertThat(turns).containsExactly(Set.of(1L, 3L), Set.of(2L));
  }

  @Test
  void withoutTheLastTheyStartWithTheNextCallOrAfterASecond() {
    transport.send(N2, Transport.Channel.KV, CallCodec.bundled(call(1, null), 2));
    transport.send(N2, Transport.Channel.KV, call(2, null));
    transport.send(N2, Transport.Channel.KV, CallCodec.bundled(call(3, null), 2));
    run(10);
    assertThat(turns).containsExactlyInAnyOrder(Set.of(1L), Set.of(2L));
    run(1_000);
    assertThat(turns).contains(Set.of(3L));
  }

  @Test
  void theMarkLeavesTheTraceWhereOlderNodesLookForIt() {
    byte[] ones = new byte[TraceParent.BYTES];
    Arrays.fill(ones, (byte) 1);
    TraceParent trace = TraceParent.decode(ByteBuffer.wrap(ones));
    byte[] marked = CallCodec.bundled(call(1, trace), 32);
    assertThat(CallCodec.trace(marked)).isNotNull().isEqualTo(trace);
    assertThat(CallCodec.bundleLeft(marked)).isEqualTo(32);
    assertThat(CallCodec.batch(marked)).isEqualTo(CallCodec.batch(call(1, null)));
  }
}
