package io.massifdb.sqllocks.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqllocks.lease.NodeLease;
import io.massifdb.sqllocks.lease.Waits;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One node's [KeptQueues], over queues that nobody else writes.
class KeptQueuesTest {
  private static final NodeId SELF = new NodeId(1);
  private static final LockName NAME = LockName.advisory(1, false, 7);

  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "node");
  private final Waits waits = new Waits(new VirtualClock(timeline, scheduler));
  private final Map<Key, byte[]> stored = new HashMap<>();
  private final List<Claim.Id> grantedInMemory = new ArrayList<>();
  private long numbers;
  private final LockServices services =
      new LockServices(
          SELF,
          (_, requests, _) -> requests.stream().map(this::execute).toList(),
          null,
          waits,
          scheduler,
          null,
          null,
          null,
          null);
  private final QueueWriter writer =
      new QueueWriter(services.sender(), scheduler, waits, this::newId, _ -> {});
  private final KeptQueues kept =
      new KeptQueues(
          services,
          writer,
          this::newId,
          it -> it.node().equals(SELF),
          queue ->
              queue.claims().stream()
                  .filter(Claim::isGranted)
                  .forEach(it -> grantedInMemory.add(it.id())));

  /// The node's sweeper removes a keeper whose lease has ended. That grants the lock to the next
  /// stored waiter, so the memory must not have granted it to a claim of the node's next lease.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aHolderStartsATurnOnlyWhileItsLeaseLasts(boolean hasEnded) {
    NodeLease first = lease();
    LocalClaim holder = claim(NAME, 1, first);
    enter(holder);
    Claim remote =
        new Claim(new Claim.Id(2, 1), new NodeId(2), 1, LockMode.EXCLUSIVE, Claim.State.WAITING);
    await(writer.submit(List.of(entry(NAME, remote))));
    LocalClaim waiter = claim(NAME, 2, hasEnded ? lease() : first);
    enter(waiter);
    for (int key = 100; key < 120; key++) {
      enter(claim(LockName.advisory(1, false, key), key, waiter.lease));
    }
    holder.queue = storedQueue();
    holder.grantedNanos = services.nanos();
    holder.granted.complete(null);
    if (hasEnded) {
      first.end();
    }

    await(kept.withdraw(List.of(holder)));

    assertThat(grantedInMemory.contains(waiter.claim.id())).isEqualTo(!hasEnded);
    assertThat(storedQueue().find(remote.id()).isGranted()).isEqualTo(hasEnded);
  }

  private NodeLease lease() {
    return new NodeLease(Timestamp.ZERO, services.nanos() + Duration.ofHours(1).toNanos());
  }

  private Claim.Id newId() {
    return new Claim.Id(1, ++numbers);
  }

  private LocalClaim claim(LockName name, int owner, NodeLease lease) {
    Claim claim = new Claim(newId(), SELF, owner, LockMode.EXCLUSIVE, Claim.State.WAITING);
    return new LocalClaim(name.in(claim.mode()), claim, lease);
  }

  private static QueueWriter.Change entry(LockName name, Claim claim) {
    return new QueueWriter.Change(name, queue -> queue.with(claim, Set.of()));
  }

  private void enter(LocalClaim local) {
    await(kept.enter(List.of(local), List.of(entry(local.name(), local.claim))));
  }

  private void await(CompletableFuture<Void> done) {
    assertThat(timeline.runUntil(done::isDone, Duration.ofSeconds(1))).isTrue();
    scheduler.rethrowFailure();
  }

  private LockQueue storedQueue() {
    return LockCodec.queue(stored.get(NAME.key()));
  }

  private Answer execute(Request request) {
    if (request instanceof Request.MetaPut put) {
      stored.put(put.key(), put.value());
      return new Answer.Done();
    }
    return new Answer.Value(stored.get(((Request.MetaGet) request).key()), Timestamp.ZERO);
  }
}
