package io.massifdb.txnlayer.oracle;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.txnlayer.oracle.OracleWorld.OracleNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The oracle's part of R13. The first node leads, the second asks, and the third is evicted.
class EvictionTest {
  private static final Duration BUDGET = Duration.ofSeconds(5);
  private static final NodeId GATEWAY = new NodeId(3);

  private OracleWorld world = new OracleWorld(7);

  private OracleNode node(int number) {
    return world.nodes.get(number - 1);
  }

  private Timestamp leaseFromNow() {
    return Timestamp.ofMillis(node(2).client.allocate(BUDGET).millis() + 10_000);
  }

  /// Asks as a waiter does, and returns after how many milliseconds the lease has ended.
  private long millisToEvict(Timestamp expiry) {
    long since = node(2).clock.monotonicNanos();
    while (!node(2).client.evict(GATEWAY, expiry, BUDGET)) {
      node(2).pause(20);
    }
    return (node(2).clock.monotonicNanos() - since) / 1_000_000;
  }

  private void runInContact(Runnable script) {
    world.nodes.forEach(it -> it.client.start());
    world.run(() -> {
      node(1).pause(3_000);
      script.run();
    });
  }

  @Test
  void aGatewayInContactIsNotEvicted() {
    runInContact(() -> {
      Timestamp expiry = leaseFromNow();
      for (int i = 0; i < 50; i++) {
        assertThat(node(2).client.evict(GATEWAY, expiry, BUDGET)).isFalse();
        assertThat(node(3).client.isInContact()).isTrue();
        node(2).pause(100);
      }
      assertThat(node(1).server.issued().elsewhere()).doesNotContainKey(GATEWAY);
    });
  }

  @Test
  void aGatewayThatSendsButReceivesNothingIsEvicted() {
    runInContact(() -> {
      world.network.cut(new NodeId(1), GATEWAY);
      assertThat(millisToEvict(leaseFromNow())).isBetween(1_600L, 2_500L);
      assertThat(node(3).client.isInContact()).isFalse();
      assertThat(node(1).server.evicted()).isEqualTo(1);
    });
  }

  @Test
  void aNewLeaderWaitsUntilNobodyReliesOnItsPredecessor() {
    runInContact(() -> {
      Timestamp expiry = leaseFromNow();
      node(3).client.allocate(BUDGET);
      world.network.isolate(GATEWAY);
      world.leader = 1;
      world.term++;
      assertThat(millisToEvict(expiry)).isBetween(1_250L, 1_500L);
      assertThat(node(3).client.isInContact()).isFalse();
    });
  }

  /// Two requests for timestamps and the call that keeps the contact search side by side.
  @Test
  void threeCallsThatMeetASilentLeaderFindTheNextOne() {
    runInContact(() -> {
      for (int delay = 0; delay < 400; delay += 10) {
        world.leader = 2;
        world.term++;
        world.network.heal();
        node(2).pause(1_000 + delay);
        world.network.isolate(GATEWAY);
        world.leader = 0;
        world.term++;
        node(2).pause(delay);
        node(2).scheduler.spawn("draw", () -> node(2).client.allocate(BUDGET));
        node(2).client.allocate(Duration.ofSeconds(1));
      }
    });
  }

  @Test
  void anOracleThatWasPausedListensBeforeItEvicts() {
    runInContact(() -> {
      Timestamp expiry = leaseFromNow();
      world.nodes.forEach(it -> it.client.close());
      node(1).pause(3_000);
      assertThat(node(2).client.evict(GATEWAY, expiry, BUDGET)).isFalse();
    });
  }

  /// Replies of the store are lost meanwhile, and the lease moves at random moments.
  @Test
  void everyTimestampFromTheEvictionOnComesWithIt() {
    for (int seed = 0; seed < 40; seed++) {
      world = new OracleWorld(seed);
      List<Timestamp> unwarned = new ArrayList<>();
      world.run(() -> {
        Timestamp expiry = leaseFromNow();
        node(1).scheduler.spawn("draws", () -> drawFor(node(1), unwarned));
        node(2).scheduler.spawn("draws", () -> drawFor(node(2), unwarned));
        node(1).scheduler.spawn("moves", this::moveLease);
        while (!node(3).client.evict(GATEWAY, expiry, BUDGET)) {
          node(1).pause(1);
        }
        node(1).pause(300);
        Eviction eviction = requireNonNull(node(3).client.evictions().of(GATEWAY));
        assertThat(unwarned).allMatch(it -> it.isBefore(eviction.at()));
        assertThat(node(2).client.evictions().of(GATEWAY)).isEqualTo(eviction);
      });
    }
  }

  private static void drawFor(OracleNode node, List<Timestamp> unwarned) {
    for (int i = 0; i < 200; i++) {
      try {
        Timestamp drawn = node.client.allocate(BUDGET);
        if (node.client.evictions().of(GATEWAY) == null) {
          unwarned.add(drawn);
        }
      } catch (TimestampUnavailableException _) {
        // Nothing was issued to this caller.
      }
      node.pause(1);
    }
  }

  private void moveLease() {
    for (int i = 0; i < 5; i++) {
      node(1).pause(world.random.nextInt(30));
      world.leader = world.random.nextInt(2);
      world.term++;
    }
  }

  @Test
  void theNextLeaderTellsTheGatewayAndForgetsOnceTheLeaseHasExpired() {
    runInContact(() -> {
      List<Eviction> told = new ArrayList<>();
      node(3).client.whenEvicted(told::add);
      world.network.isolate(GATEWAY);
      Timestamp expiry = leaseFromNow();
      var _ = millisToEvict(expiry);
      world.leader = 1;
      world.term++;
      world.network.heal();
      node(3).client.allocate(BUDGET);
      assertThat(told).singleElement().matches(it -> it.until().equals(expiry));
      node(1).pause(10_000);
      assertThat(world.storedWindow().evictions().all()).isEmpty();
    });
  }
}
