package io.massifdb.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.version.EarlierRelease;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDisk;
import io.massifdb.testkit.SimulatedNetwork;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The gate of node 1 among five members, of which the first three hold the system range.
class MigrationGateTest {
  private static final List<NodeDescriptor> FOUNDERS =
      IntStream.rangeClosed(1, 5)
          .mapToObj(it -> new NodeDescriptor(new NodeId(it), "host" + it, "", "", ""))
          .toList();
  private static final Identity SELF = new Identity("c", new NodeId(1), FOUNDERS);
  private static final String HANGS_UP = "connection was lost " + EarlierRelease.HANGS_UP;

  private final SeededRandom random = new SeededRandom(1);
  private final Timeline timeline = new Timeline(random.split("timeline"));
  private final SimulatedNetwork network = new SimulatedNetwork(timeline, random.split("network"));
  private final SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "nodes");
  private final VirtualClock clock = new VirtualClock(timeline, scheduler);
  private final SimulatedDisk disk = new SimulatedDisk();
  private final StoreFormat format = new StoreFormat(disk, "data");
  private final Map<Integer, Consumer<Transport.Reply>> answers = new HashMap<>();

  private Optional<MigrationGate> gate() throws IOException {
    for (int node = 2; node <= 5; node++) {
      int number = node;
      network
          .join(new NodeId(node), scheduler, clock)
          .register(
              Transport.Channel.CLUSTER,
              (_, _, reply) -> answers.getOrDefault(number, _ -> {}).accept(reply));
    }
    NodeAddresses members = new NodeAddresses();
    members.learn(FOUNDERS);
    Transport transport = network.join(SELF.self(), scheduler, clock);
    return MigrationGate.of(SELF, disk, members, transport, clock);
  }

  private MigrationGate gateAt(int version) throws IOException {
    format.mark(version);
    return gate().orElseThrow();
  }

  private void tells(int node, int active) {
    byte[] answer = ClusterMessageCodec.encode(new ClusterReply.Versions(active, Map.of()));
    answers.put(node, reply -> reply.ok(answer));
  }

  private void fails(int node, String message) {
    answers.put(node, reply -> reply.error(message));
  }

  private boolean opens(MigrationGate gate) throws InterruptedException {
    long end = clock.monotonicNanos() + Duration.ofMinutes(1).toNanos();
    return gate.await(() -> clock.monotonicNanos() > end);
  }

  @Test
  void onlyTheVotersOfTheSystemRangeCount() throws Exception {
    MigrationGate gate = gateAt(6);
    tells(4, VersionRange.NONE_ACTIVE);
    tells(5, VersionRange.NONE_ACTIVE);
    assertThat(opens(gate)).isFalse();
    assertThat(gate.waitsFor()).contains("majority of nodes 1, 2, 3", "comes from nodes 2, 3");

    answers.clear();
    tells(3, VersionRange.NONE_ACTIVE);
    assertThat(opens(gate)).isTrue();
    assertThat(format.check()).isEqualTo(6);
    assertThat(gate.active()).isEqualTo(VersionRange.NONE_ACTIVE);
    gate.pass();
    assertThat(format.check()).isEqualTo(StoreFormat.LEAST_WRITTEN).isEqualTo(gate.active());
  }

  @Test
  void anEarlierReleaseHoldsAMajorityUpUntilSomeMemberHasMigrated() throws Exception {
    MigrationGate gate = gateAt(6);
    tells(2, VersionRange.NONE_ACTIVE);
    fails(3, "node 1 speaks format version 14-15 and node 3 speaks 2-6: upgrade the older one");
    tells(4, 6);
    fails(5, HANGS_UP);
    assertThat(opens(gate)).isFalse();
    assertThat(gate.waitsFor()).contains("still runs on nodes 3, 4. " + EarlierRelease.STOP_ALL);

    tells(2, StoreFormat.LEAST_WRITTEN);
    assertThat(opens(gate)).isTrue();
  }

  @Test
  void aDirectoryOfVersionOneWaitsForNodesThatHangUp() throws Exception {
    IdentityFile identity = new IdentityFile(disk);
    identity.write(SELF);
    byte[] guarded = disk.read("identity");
    disk.delete("identity");
    try (Disk.AppendFile file = disk.create("identity", 0)) {
      file.write(0, ByteBuffer.wrap(Arrays.copyOfRange(guarded, 1, guarded.length)));
    }
    MigrationGate gate = gate().orElseThrow();
    tells(2, VersionRange.NONE_ACTIVE);
    fails(3, HANGS_UP);
    assertThat(opens(gate)).isFalse();
    assertThat(identity.isOfVersionOne()).isTrue();

    answers.remove(3);
    assertThat(opens(gate)).isTrue();
    gate.pass();
    assertThat(identity.isOfVersionOne()).isFalse();
  }

  @Test
  void aNewDirectoryHasNoGate() throws Exception {
    new IdentityFile(disk).write(SELF);
    assertThat(gate()).isEmpty();
  }
}
