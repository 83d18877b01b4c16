package io.massifdb.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.txnlayer.routing.PeerWatch;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Node 1 of three; a node without an entry in `answers` is unreachable.
class NodeDirectoryTest {
  private static final byte[] SERVING =
      PresenceCodec.encode(new Presence(Presence.State.SERVING, "b"));

  private final Map<Integer, byte[]> answers = new HashMap<>(Map.of(2, SERVING, 3, SERVING));
  private final Map<NodeId, NodeStanding> standings = new HashMap<>();
  private long nanos;
  private int calls;
  private NodeDirectory directory;

  @BeforeEach
  void start() {
    NodeAddresses addresses = new NodeAddresses();
    for (int i = 1; i <= 3; i++) {
      addresses.learn(List.of(new NodeDescriptor(new NodeId(i), "r:" + i, "s:" + i, "", "")));
    }
    World world = new World();
    directory =
        new NodeDirectory(
            "c",
            world,
            world,
            addresses,
            new PeerWatch(world, world),
            () -> standings,
            () -> false);
    directory.serve("a");
  }

  private String later() {
    nanos += Duration.ofSeconds(1).toNanos();
    return directory.text();
  }

  @Test
  void othersAreAskedOnlyForAReaderAndNotForEach() {
    assertThat(calls).isZero();
    assertThat(directory.text()).isEqualTo("1,s:1,up,a;2,s:2,up,b;3,s:3,up,b");
    assertThat(directory.text()).isNotEmpty();
    assertThat(calls).isEqualTo(2);
  }

  @Test
  void statesFollowTheNodes() {
    directory.drain(true);
    standings.put(new NodeId(2), NodeStanding.DECOMMISSIONING);
    answers.remove(3);
    assertThat(later()).isEqualTo("1,s:1,draining,a;2,s:2,decommissioning,b;3,s:3,down,");
  }

  @Test
  void olderAndRetiredNodesAreLeftOut() {
    answers.put(
        2,
        ClusterMessageCodec.encode(
            new ClusterReply.StatusReport(
                List.of(), List.of(), List.of(), Map.of(), List.of(new NodeId(2)))));
    standings.put(new NodeId(3), NodeStanding.RETIRED);
    assertThat(later()).isEqualTo("1,s:1,up,a");
  }

  @Test
  void aNodeThatIsCutOffBlamesItself() {
    answers.clear();
    assertThat(later()).isEqualTo("1,s:1,down,a");
    assertThat(directory.othersServe()).isFalse();
    answers.put(3, SERVING);
    assertThat(later()).isEqualTo("1,s:1,up,a;2,s:2,down,;3,s:3,up,b");
  }

  /// Answers at once.
  private final class World implements Transport, Clock {
    @Override
    public NodeId self() {
      return new NodeId(1);
    }

    @Override
    public CompletableFuture<byte[]> call(
        NodeId to, Channel channel, byte[] payload, Duration timeout) {
      calls++;
      byte[] answer = answers.get(to.value());
      return answer == null
          ? CompletableFuture.failedFuture(new IllegalStateException("unreachable"))
          : CompletableFuture.completedFuture(answer);
    }

    @Override
    public long monotonicNanos() {
      return nanos;
    }

    @Override
    public boolean await(CompletableFuture<?> future, Duration timeout) {
      return future.isDone();
    }

    @Override
    public void register(Channel channel, Handler handler) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void send(NodeId to, Channel channel, byte[] payload) {
      throw new UnsupportedOperationException();
    }

    @Override
    public long wallMillis() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void sleep(Duration duration) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Timer schedule(Duration delay, Runnable action) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }
}
