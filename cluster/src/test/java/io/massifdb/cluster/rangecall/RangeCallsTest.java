package io.massifdb.cluster.rangecall;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.admission.Account;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.kvapi.admission.AdmissionSettings;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.RangeClient;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.trace.Tracer;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A sender and a range in virtual time; a step of the range takes 1 ms.
class RangeCallsTest {
  private static final NodeId N1 = new NodeId(1);
  private static final NodeId N2 = new NodeId(2);
  private static final Duration TIMEOUT = Duration.ofMillis(3_500);
  private static final AdmissionSettings SETTINGS =
      new AdmissionSettings(1, Duration.ofMillis(5), 100, Duration.ofMillis(1));
  private static final BatchRequest BATCH =
      new BatchRequest(
          RangeId.SYSTEM,
          new RangeEpoch(1, 1),
          null,
          List.of(new Request.MetaGet(new Key(new byte[] {1}))),
          3_000);

  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final SimulatedNetwork network = new SimulatedNetwork(timeline, new SeededRandom(2));
  private final SimulatedScheduler sender = new SimulatedScheduler(timeline, "n1");
  private final SimulatedScheduler receiver = new SimulatedScheduler(timeline, "n2");
  private final Account statement = new Account(new Priority(false, 7_000_000));
  private final List<BatchResult> results = new ArrayList<>();
  private final List<@Nullable Priority> priorities = new ArrayList<>();
  private final Admission gateway;
  private final RangeClient.Tries tries;
  private Runnable evaluation = () -> {};
  private Answer answer = new Answer.Done();
  private List<Contention> contention = List.of();
  private int running;
  private int runningMax;

  RangeCallsTest() {
    VirtualClock near = new VirtualClock(timeline, sender);
    VirtualClock far = new VirtualClock(timeline, receiver);
    gateway = new Admission(SETTINGS, near, sender);
    Transport transport = network.join(N1, sender, near);
    tries =
        new TransportRangeClient(
                transport, this::execute, near, new SeededRandom(3), new PeerWatch(transport, near))
            .tries();
    new RangeCallServer(
            this::execute, new Admission(SETTINGS, far, receiver), far, receiver, Tracer.OFF)
        .register(network.join(N2, receiver, far));
  }

  private BatchResult execute(BatchRequest batch) {
    priorities.add(Work.priority());
    runningMax = Math.max(runningMax, ++running);
    try {
      evaluation.run();
      return new BatchResult.Answers(List.of(answer), null, Waits.NONE, contention);
    } finally {
      running--;
    }
  }

  private static Runnable computing(int millis) {
    return () -> {
      for (int i = 0; i < millis; i++) {
        Work.step();
      }
    };
  }

  private Scheduler.Task send(int times) {
    return sender.spawn(
        "statement",
        () -> {
          try (Work _ = gateway.begin(statement, StopSignal.NEVER)) {
            for (int i = 0; i < times; i++) {
              results.add(tries.send(N2, BATCH, TIMEOUT));
            }
          }
        });
  }

  private void run(int millis) {
    timeline.runFor(Duration.ofMillis(millis));
  }

  @AfterEach
  void noThreadFailed() {
    sender.rethrowFailure();
    receiver.rethrowFailure();
  }

  @Test
  void priorityTravelsWithTheCallAndProcessorTimeComesBack() {
    evaluation = computing(100);
    send(1);
    run(200);
    assertThat(priorities).containsExactly(new Priority(false, 7_000_000));
    assertThat(statement.usedNanos()).isGreaterThanOrEqualTo(107_000_000);
  }

  @Test
  void aCallFromOutsideAdmittedWorkIsNotAdmitted() {
    sender.spawn("heartbeat", () -> results.add(tries.send(N2, BATCH, TIMEOUT)));
    run(100);
    assertThat(priorities).singleElement().isNull();
    assertThat(results).singleElement().isInstanceOf(BatchResult.Answers.class);
  }

  @Test
  void aSlowBatchThatMakesProgressIsAwaited() {
    evaluation = computing(20_000);
    send(1);
    run(21_000);
    assertThat(results).singleElement().isInstanceOf(BatchResult.Answers.class);
  }

  @Test
  void anInterruptedSenderStopsTheBatch() {
    evaluation = computing(60_000);
    Scheduler.Task task = send(1);
    run(100);
    assertThat(running).isOne();
    task.interrupt();
    run(20);
    assertThat(running).isZero();
    assertThat(results).singleElement().isInstanceOf(BatchResult.Ambiguous.class);
  }

  @Test
  void aCancelledWaitNamesItsBlockerAlthoughTheRangeAnswersLate() {
    CompletableFuture<Boolean> scheduled = new CompletableFuture<>();
    evaluation = scheduled::join;
    answer = new Answer.Refused(Answer.Reason.CANCELLED, "cancelled");
    contention =
        List.of(
            new Contention(
                Contention.Kind.GAVE_UP, new Key(new byte[] {1}), null, false, false, 1));
    Scheduler.Task task = send(1);
    run(1_000);
    task.interrupt();
    run(200);
    scheduled.complete(true);
    run(20);
    assertThat(results)
        .singleElement()
        .isInstanceOfSatisfying(
            BatchResult.Answers.class, it -> assertThat(it.contention()).isEqualTo(contention));
  }

  @Test
  void theBatchOfADeadSenderStops() {
    evaluation = computing(60_000);
    send(1);
    run(100);
    sender.kill();
    run(7_000);
    assertThat(priorities).hasSize(1);
    assertThat(running).isZero();
  }

  @Test
  void aStuckBatchIsGivenUpAndItsRetryWaitsForIt() {
    CompletableFuture<Boolean> unstuck = new CompletableFuture<>();
    evaluation = unstuck::join;
    send(2);
    run(5_000);
    assertThat(results).singleElement().isInstanceOf(BatchResult.Ambiguous.class);
    assertThat(tries.silentNodes()).containsExactly(N2);
    assertThat(priorities).hasSize(1);

    unstuck.complete(true);
    run(100);
    assertThat(results.getLast()).isInstanceOf(BatchResult.Answers.class);
    assertThat(tries.silentNodes()).isEmpty();
    assertThat(runningMax).isOne();
  }

  @Test
  void aRetryStopsTheFirstTryWhenTheCancelMessageIsLost() {
    network.silence(N2, Transport.Channel.KV_CONTROL);
    evaluation = computing(60_000);
    send(2);
    run(3_600);
    assertThat(priorities).hasSize(2);
    assertThat(runningMax).isOne();
  }

  @Test
  void anOversizedAnswerOrRequestIsRefused() {
    byte[] oversized = new byte[Transport.PAYLOAD_BYTES_MAX];
    answer = new Answer.Value(oversized, Timestamp.ZERO);
    Request put = new Request.MetaPut(new Key(new byte[] {1}), oversized, null);
    BatchRequest large = new BatchRequest(BATCH.range(), BATCH.epoch(), null, List.of(put), 3_000);
    sender.spawn("large", () -> results.add(tries.send(N2, large, TIMEOUT)));
    send(1);
    run(100);
    assertThat(results)
        .hasSize(2)
        .map(result -> (Answer.Refused) ((BatchResult.Answers) result).answers().getFirst())
        .allMatch(refused -> refused.reason() == Answer.Reason.TOO_LARGE);
    assertThat(priorities).as("only the read was executed").hasSize(1);
  }
}
