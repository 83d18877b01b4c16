package io.massifdb.server.security;

import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.relay.RelayingTransport;
import io.massifdb.cluster.rpc.AddressBook;
import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.cluster.rpc.TransportConfiguration;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.server.seam.SecureRandomSource;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.seam.VirtualThreadScheduler;
import io.massifdb.sqlengine.state.audit.AuditLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Detours over real sockets, between nodes that are only their RPC ports. A link is cut by giving
/// a node the address of a port that never answers.
@Tag("slow")
@Timeout(120)
class RelayedConnectionsTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final NodeId C = new NodeId(3);

  private final SystemClock clock = new SystemClock();
  private final ServerSocket silent = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final List<Member> all = new ArrayList<>();

  RelayedConnectionsTest() throws IOException {}

  private final class Member implements AddressBook {
    final Map<NodeId, String> addresses = new ConcurrentHashMap<>();
    final Map<NodeId, Long> generations = new ConcurrentHashMap<>();
    final NodeId id;
    final NettyTransport direct;
    final RelayingTransport transport;
    volatile boolean answersPings = true;

    Member(NodeId id, String cluster, @Nullable Path certificates) {
      this.id = id;
      NodeTls tls = certificates == null ? null : new NodeTls(new Certificates(certificates));
      direct =
          new NettyTransport(
              new TransportConfiguration(
                  "127.0.0.1:0",
                  LONG,
                  tls == null ? null : tls.rpcServer(),
                  tls == null ? null : tls.rpcClient(),
                  new RpcAccess(tls, AuditLog.OFF, new VirtualThreadScheduler())),
              clock,
              this);
      direct.becomeMember(cluster, id);
      transport =
          new RelayingTransport(direct, clock, new SecureRandomSource(), () -> List.of(A, B, C));
      transport.serve();
      transport.register(
          Channel.WALL_CLOCK,
          (_, payload, reply) -> {
            if (answersPings) {
              reply.ok(payload);
            }
          });
      transport.register(Channel.ORACLE, (_, payload, reply) -> reply.ok(payload));
      transport.register(Channel.FLOW, (_, payload, reply) -> reply.ok(payload));
      transport.register(Channel.KV, (_, _, _) -> {});
      all.add(this);
    }

    String address() {
      return "127.0.0.1:" + direct.port();
    }

    @Override
    public Optional<String> rpcAddress(NodeId node) {
      return Optional.ofNullable(addresses.get(node));
    }

    @Override
    public long generation(NodeId node) {
      return generations.getOrDefault(node, 1L);
    }

    /// Returns why this node would not let `other` through, by what `relay` knows of it.
    @Nullable String refusal(Member relay, NodeId other) throws InterruptedException {
      pingUntil(() -> relay.direct.connections().credentials(other) != null);
      byte[] credentials = relay.direct.connections().credentials(other);
      return direct.connections().refusal(other, credentials == null ? new byte[0] : credentials);
    }
  }

  @AfterEach
  void close() throws IOException {
    all.forEach(it -> it.transport.close());
    silent.close();
    clock.close();
  }

  private Member plain(NodeId id) {
    return new Member(id, "one", null);
  }

  /// Only the link between the first two is cut.
  private void connect(Member a, Member b, Member c) {
    String nowhere = "127.0.0.1:" + silent.getLocalPort();
    a.addresses.putAll(Map.of(B, nowhere, C, c.address()));
    b.addresses.putAll(Map.of(A, nowhere, C, c.address()));
    c.addresses.putAll(Map.of(A, a.address(), B, b.address()));
  }

  private void pingUntil(BooleanSupplier condition) {
    await("the pings have had their effect", Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(100))
        .until(() -> {
          if (condition.getAsBoolean()) {
            return true;
          }
          for (Member member : all) {
            for (NodeId other : member.addresses.keySet()) {
              var _ = member.transport.call(other, Channel.WALL_CLOCK, new byte[0], LONG);
            }
          }
          return false;
        });
  }

  private void assertNoDetour(Member... members) {
    long end = System.nanoTime() + Duration.ofMillis(1_200).toNanos();
    pingUntil(() -> System.nanoTime() - end > 0);
    for (Member member : members) {
      assertThat(member.transport.routeChanges()).as("routes of %s", member.id).isZero();
    }
  }

  @Test
  void theLargestMessageAndAnswerTakeADetour() throws Exception {
    Member a = plain(A);
    connect(a, plain(B), plain(C));
    CompletableFuture<byte[]> lost = a.transport.call(B, Channel.FLOW, new byte[1], LONG);
    pingUntil(() -> !a.transport.detours().isEmpty());
    assertThat(lost).failsWithin(Duration.ofSeconds(20));
    byte[] largest = new byte[Transport.PAYLOAD_BYTES_MAX];
    largest[largest.length - 1] = 7;
    assertThat(a.transport.call(B, Channel.FLOW, largest, LONG).get()).isEqualTo(largest);
  }

  @Test
  void certificatesAreJudgedByBothEnds(@TempDir Path directory) throws Exception {
    TestAuthority usual = new TestAuthority(directory.resolve("usual"));
    TestAuthority retired = new TestAuthority(directory.resolve("retired"));
    Path ofA = retired.issue("node", "a", TestAuthority.NODE);
    Path ofB = usual.issue("node", "b", TestAuthority.NODE);
    Path ofC = usual.issue("node", "c", TestAuthority.NODE);
    // Only the second node has dropped the authority of the first.
    Files.writeString(
        ofC.resolve("ca.crt"),
        Files.readString(ofC.resolve("ca.crt")) + Files.readString(ofA.resolve("ca.crt")));
    Files.copy(ofC.resolve("ca.crt"), ofA.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
    Member a = new Member(A, "one", ofA);
    Member b = new Member(B, "one", ofB);
    Member c = new Member(C, "one", ofC);
    connect(a, b, c);
    assertThat(a.refusal(c, B)).isNull();
    assertThat(b.refusal(c, A)).contains("has no valid chain");
    assertNoDetour(a, b);

    all.remove(b);
    b.transport.close();
    Files.copy(ofC.resolve("ca.crt"), ofB.resolve("ca.crt"), StandardCopyOption.REPLACE_EXISTING);
    connect(a, new Member(B, "one", ofB), c);
    pingUntil(() -> !a.transport.detours().isEmpty());
    assertThat(a.transport.call(B, Channel.ORACLE, new byte[] {5}, LONG).get()).containsExactly(5);
  }

  @Test
  void anOutdatedCopyOfANodeGetsNoDetour() throws Exception {
    Member a = plain(A);
    Member b = plain(B);
    Member c = plain(C);
    b.generations.put(A, 2L);
    connect(a, b, c);
    assertThat(b.refusal(c, A)).contains("outdated copy");
    assertThat(b.direct.connections().refusal(A, new byte[] {0, 0, 9})).contains("not those of");
    assertNoDetour(a, b);
  }

  @Test
  void aRefusalOnTheDirectLinkIsNotBypassed() throws Exception {
    Member a = plain(A);
    connect(a, plain(B), plain(C));
    a.addresses.put(B, new Member(B, "another", null).address());
    assertThat(a.direct.call(B, Channel.LINK_PROBE, new byte[0], LONG))
        .failsWithin(LONG)
        .withThrowableThat()
        .havingCause()
        .isInstanceOfSatisfying(TransportException.class, it -> assertThat(it.refused()).isTrue());
    long end = System.nanoTime() + Duration.ofMillis(1_200).toNanos();
    pingUntil(() -> System.nanoTime() - end > 0 && a.transport.detours().isEmpty());
    assertThat(a.transport.call(B, Channel.ORACLE, new byte[0], LONG)).failsWithin(LONG);
  }

  /// The target reads nothing, as behind a link that is slower than the origin's.
  @Test
  void aFullConnectionRefusesLargeRelayedCalls() throws Exception {
    Member c = plain(C);
    c.addresses.put(B, "127.0.0.1:" + silent.getLocalPort());
    byte[] chunk = new byte[4 << 20];
    CompletableFuture<byte[]> call = new CompletableFuture<>();
    int sent = 0;
    for (; !call.isDone() && sent < 40; sent++) {
      call = c.direct.call(B, Channel.RELAY_BULK, chunk, LONG);
      Thread.sleep(30); // A refusal comes within this time; a call that was accepted never ends.
    }
    assertThat(call).isCompletedExceptionally();
    assertThat(call.exceptionNow()).hasMessageContaining("congested");
    assertThat(sent).as("the buffer takes 32 MiB").isGreaterThan(8);
  }

  /// The other node answers nothing on one connection, but does on another.
  @Test
  void aHalfOpenConnectionIsReplaced() throws Exception {
    Member a = plain(A);
    Member b = plain(B);
    b.answersPings = false;
    a.addresses.put(B, b.address());
    CompletableFuture<byte[]> stuck = a.direct.call(B, Channel.KV, new byte[0], Duration.ofDays(1));
    await("the connection is given up", Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(100))
        .until(() -> {
          var _ = a.direct.call(B, Channel.ORACLE, new byte[0], LONG).get();
          return stuck.isDone();
        });
    assertThat(stuck.exceptionNow()).hasMessageContaining("was lost");
  }
}
