package io.massifdb.server.embedded.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.TransportException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeNetworkFaultsTest {
  private static final NodeId SELF = new NodeId(1);
  private static final NodeId PEER = new NodeId(2);

  private final List<String> passed = new ArrayList<>();
  private final NodeNetworkFaults cable = new NodeNetworkFaults();
  private final Wire wire = new Wire();
  private final Transport node = cable.around(wire);

  private final class Wire implements Transport {
    private Handler handler;

    @Override
    public NodeId self() {
      return SELF;
    }

    @Override
    public void register(Channel channel, Handler given) {
      handler = given;
    }

    @Override
    public CompletableFuture<byte[]> call(NodeId to, Channel channel, byte[] bytes, Duration time) {
      passed.add("call " + to);
      return CompletableFuture.completedFuture(bytes);
    }

    @Override
    public void send(NodeId to, Channel channel, byte[] payload) {
      passed.add("send " + to);
    }

    @Override
    public void close() {}
  }

  private CompletableFuture<byte[]> traffic(Duration timeout) {
    node.register(Channel.KV, (from, _, _) -> passed.add("from " + from));
    node.send(PEER, Channel.KV, new byte[0]);
    wire.handler.handle(PEER, new byte[0], null);
    node.send(SELF, Channel.KV, new byte[0]);
    return node.call(PEER, Channel.KV, new byte[] {7}, timeout);
  }

  @Test
  void heldMessagesPassLaterInTheirOrder() {
    cable.hold();
    CompletableFuture<byte[]> answer = traffic(Duration.ofMinutes(1));
    assertThat(passed).containsExactly("send n1");
    cable.connect();
    assertThat(passed).containsExactly("send n1", "send n2", "from n2", "call n2");
    assertThat(answer.resultNow()).containsExactly(7);
  }

  @Test
  void aCutCableLosesMessagesAndLetsCallsTimeOut() {
    cable.cut();
    CompletableFuture<byte[]> answer = traffic(Duration.ofMillis(1));
    assertThatThrownBy(answer::join).hasCauseInstanceOf(TransportException.class);
    cable.connect();
    assertThat(passed).containsExactly("send n1");
  }
}
