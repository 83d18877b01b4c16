package io.massifdb.txnlayer.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.txnlayer.leader.LeaderReply;
import io.massifdb.txnlayer.oracle.OracleWorld.OracleNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;

class OracleTest {
  private final OracleWorld world = new OracleWorld(42);

  @Property(tries = 30, shrinking = ShrinkingMode.OFF)
  void valuesGrowInRealTimeOverFailovers(@ForAll long seed) {
    new OracleWorld(seed).failovers();
  }

  @Test
  void f13ACallerNeverGetsAValueOfARequestThatLeftBeforeItCame() {
    world.run(() -> {
      OracleNode remote = world.nodes.get(1);
      remote.client.allocate(Duration.ofSeconds(5)); // finds the leader
      // Requests are quick, replies slow: all that may be in flight have been served ...
      world.network.set(
          new NodeId(1),
          new NodeId(2),
          new SimulatedNetwork.Link(Duration.ofMillis(20), Duration.ofMillis(20), 0, 0));
      List<Timestamp> early = new ArrayList<>();
      List<Scheduler.Task> tasks = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        tasks.add(
            remote.scheduler.spawn(
                "early", () -> early.add(remote.client.allocate(Duration.ofSeconds(5)))));
        remote.pause(1);
      }
      remote.pause(2);
      // ... when another transaction begins elsewhere, and only then the late caller comes.
      Timestamp elsewhere = world.nodes.getFirst().client.allocate(Duration.ofSeconds(5));
      assertThat(early).isEmpty();
      Timestamp late = remote.client.allocate(Duration.ofSeconds(5));
      assertThat(late).isGreaterThan(elsewhere);
      assertThat(early).hasSize(2).allMatch(value -> value.isBefore(elsewhere));
      assertThat(tasks).hasSize(2);
    });
  }

  @Test
  void f14ABatchAnswersDistinctValues() {
    world.run(() -> {
      OracleNode remote = world.nodes.get(2);
      Set<Timestamp> values = new TreeSet<>();
      List<Scheduler.Task> tasks = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        tasks.add(
            remote.scheduler.spawn(
                "allocator", () -> values.add(remote.client.allocate(Duration.ofSeconds(5)))));
      }
      for (Scheduler.Task task : tasks) {
        try {
          task.join();
        } catch (InterruptedException e) {
          throw new AssertionError(e);
        }
      }
      assertThat(values).hasSize(50);
    });
  }

  /// Two requests may be under way; whoever comes meanwhile shares the next.
  @Test
  void aCrowdSharesRequestsAlsoWhileTheOracleMoves() {
    world.run(() -> {
      OracleNode remote = world.nodes.get(2);
      remote.client.allocate(Duration.ofSeconds(5));
      int[] requests = {0};
      world.network.setListener(
          (_, channel, _) -> requests[0] += channel == Transport.Channel.ORACLE ? 1 : 0);
      Set<Timestamp> values = new TreeSet<>();
      for (int i = 0; i < 100; i++) {
        remote.scheduler.spawn(
            "allocator",
            () -> {
              for (int j = 0; j < 20; j++) {
                values.add(remote.client.allocate(Duration.ofSeconds(5)));
              }
            });
      }
      remote.pause(5);
      assertThat(values).hasSizeBetween(100, 1900);
      world.leader = 1;
      world.term++;
      remote.pause(1000);
      assertThat(values).hasSize(2000);
      assertThat(requests[0]).isLessThan(200);
    });
  }

  @Test
  void f17AJumpOfTheWallClockStopsTheOracleUntilItIsConfirmed() {
    world.run(() -> {
      OracleNode node = world.nodes.getFirst();
      Deadline deadline = Deadline.in(node.clock, Duration.ofSeconds(1));
      Timestamp before = allocated(node.server.allocate(1, deadline));
      world.nodes.forEach(each -> each.clock.setWallOffset(Duration.ofDays(10_000)));
      assertThat(node.server.allocate(1, deadline)).isInstanceOf(LeaderReply.Unavailable.class);
      world.nodes.forEach(each -> each.clock.setWallOffset(Duration.ofDays(-10_000)));
      assertThat(allocated(node.server.allocate(1, deadline))).isGreaterThan(before);
      world.nodes.forEach(each -> each.clock.setWallOffset(Duration.ofDays(10_000)));
      node.server.confirmClock(node.clock.wallMillis());
      assertThat(allocated(node.server.allocate(1, Deadline.in(node.clock, Duration.ofSeconds(1)))))
          .isGreaterThan(before);
    });
  }

  @Test
  void f17OneClockAloneDoesNotCarryTimestampsAlong() {
    world.run(() -> {
      OracleNode leader = world.nodes.getFirst();
      for (int minutes : new int[] {-10, 10, 10_000_000}) {
        leader.clock.setWallOffset(Duration.ofMinutes(minutes));
        Timestamp now = leader.client.allocate(Duration.ofSeconds(20));
        assertThat(now.millis() - world.nodes.get(1).clock.wallMillis()).isBetween(-1_000L, 1_000L);
        // From here on it is one against one.
        world.network.isolate(new NodeId(3));
      }
    });
  }

  /// Its window reaches beyond the end of the lease, and the next oracle issues values above it.
  @Test
  void anOracleThatLostItsLeaseAllocatesNothing() {
    world.run(() -> {
      OracleNode before = world.nodes.getFirst();
      Deadline deadline = Deadline.in(before.clock, Duration.ofSeconds(1));
      Timestamp last = allocated(before.server.allocate(1, deadline));
      world.leader = 1;
      world.term++;
      assertThat(allocated(world.nodes.get(1).server.allocate(1, deadline))).isGreaterThan(last);
      assertThat(before.server.allocate(1, deadline)).isInstanceOf(LeaderReply.NotLeader.class);
    });
  }

  private static Timestamp allocated(LeaderReply reply) {
    if (reply instanceof LeaderReply.Allocated(Timestamp first, int _, var _, var _)) {
      return first;
    }
    throw new AssertionError("not allocated: " + reply);
  }
}
