package io.massifdb.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.seam.SystemClock;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A connection waits while its caller is looked up, and the event loops serve the others.
@Timeout(60)
class PreparingPolicyTest {
  private static final NodeId SERVER = new NodeId(2);
  private static final Duration LONG = Duration.ofSeconds(50);

  private final CompletableFuture<Void> asked = new CompletableFuture<>();
  private final CompletableFuture<Void> prepared = new CompletableFuture<>();

  private final class SlowForTheFirst implements CallerPolicy {
    private final AtomicBoolean isFirst = new AtomicBoolean(true);

    @Override
    public CompletableFuture<?> prepare(List<X509Certificate> chain) {
      if (!isFirst.getAndSet(false)) {
        return CompletableFuture.completedFuture(null);
      }
      asked.complete(null);
      return prepared;
    }

    @Override
    public Decision decide(List<X509Certificate> chain, InetSocketAddress address) {
      return OPEN.decide(chain, address);
    }
  }

  @Test
  void aHeldConnectionLosesNothingAndDelaysNoOther() {
    TransportConfiguration listening =
        new TransportConfiguration("127.0.0.1:0", LONG, null, null, new SlowForTheFirst());
    try (SystemClock clock = new SystemClock();
        NettyTransport server = new NettyTransport(listening, clock, _ -> Optional.empty());
        NettyTransport first = client(clock, server);
        NettyTransport second = client(clock, server)) {
      server.register(Channel.ORACLE, (_, payload, reply) -> reply.ok(payload));
      CompletableFuture<byte[]> held = first.call(SERVER, Channel.ORACLE, new byte[] {1}, LONG);
      asked.join();
      assertThat(second.call(SERVER, Channel.ORACLE, new byte[] {2}, LONG).join())
          .containsExactly(2);
      assertThat(held).isNotDone();
      prepared.complete(null);
      assertThat(held.join()).containsExactly(1);
      assertThat(first.call(SERVER, Channel.ORACLE, new byte[] {3}, LONG).join())
          .containsExactly(3);
    }
  }

  private static NettyTransport client(SystemClock clock, NettyTransport server) {
    return new NettyTransport(
        new TransportConfiguration("", LONG, null, null),
        clock,
        _ -> Optional.of("127.0.0.1:" + server.port()));
  }
}
