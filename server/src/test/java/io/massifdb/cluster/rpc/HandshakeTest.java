package io.massifdb.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.proto.Envelope;
import io.massifdb.cluster.proto.Hello;
import io.massifdb.cluster.version.EarlierRelease;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.seam.SystemClock;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class HandshakeTest {
  private static final Duration LONG = Duration.ofSeconds(30);

  @AutoClose private final SystemClock clock = new SystemClock();

  private static Handshake node(int number, int oldest, int newest, int active) {
    Handshake handshake = new Handshake(new VersionRange(oldest, newest), _ -> Optional.empty());
    handshake.becomeMember("cluster", number);
    handshake.followActiveVersion(() -> active);
    return handshake;
  }

  @Test
  void neighbouringReleasesTalkUntilTheNewerVersionIsActive() {
    Handshake old = node(1, 2, 2, 2);
    assertThat(old.refusal(node(2, 2, 3, 2).greeting())).isNull();
    assertThat(node(2, 2, 3, 2).refusal(old.greeting())).isNull();

    String tooOld =
        "node 1 speaks format version 2, and the cluster's active version is 3: upgrade it"
            + " to the release of node 2, and keep its data directory";
    assertThat(old.refusal(node(2, 2, 3, 3).greeting())).isEqualTo(tooOld);
    assertThat(node(2, 2, 3, 3).refusal(old.greeting())).isEqualTo(tooOld);
  }

  @Test
  void nodesWithoutACommonVersionAreRefused() {
    assertThat(node(1, 2, 2, 2).refusal(node(2, 3, 4, VersionRange.NONE_ACTIVE).greeting()))
        .isEqualTo(
            "node 2 speaks format version 3-4 and node 1 speaks 2: start both with the same"
                + " release");
    assertThat(node(2, 14, 15, 14).refusal(node(1, 2, 6, 6).greeting()))
        .startsWith("node 1 speaks format version 2-6, and the cluster's active version is 14");
  }

  @Test
  void aNodeThatWaitsToMigrateRefusesEarlierReleasesUnlessTheyHaveFinalized() {
    Handshake waiting = node(1, 14, 15, VersionRange.NONE_ACTIVE);
    for (Handshake earlier : List.of(node(2, 2, 6, 6), node(2, 2, 14, 6))) {
      assertThat(waiting.refusal(earlier.greeting()))
          .contains(EarlierRelease.STOP_ALL, "node 1 can go back to its earlier release");
    }
    assertThat(waiting.refusal(node(2, 2, 14, 14).greeting())).isNull();
    assertThat(waiting.refusal(node(2, 14, 15, VersionRange.NONE_ACTIVE).greeting())).isNull();
  }

  @Test
  void theAdviceOfAnEarlierReleaseHoldsOnlyAfterTheMigration() {
    String refusal =
        "node 1 speaks format version 14-15 and node 2 speaks 2-6: upgrade the older one";
    assertThat(node(1, 14, 15, 14).explain(refusal)).isEqualTo(refusal);
    assertThat(node(1, 14, 15, VersionRange.NONE_ACTIVE).explain(refusal))
        .endsWith("node 2 speaks 2-6. " + EarlierRelease.STOP_ALL);
  }

  @Test
  void theCallerLearnsWhyItIsRefused() {
    try (NettyTransport server = transport("127.0.0.1:0");
        NettyTransport client = transport("")) {
      server.becomeMember("cluster", new NodeId(1));
      server.followActiveVersion(() -> 99, _ -> {});
      assertFails(call(client, server.port()), "the cluster's active version is 99");
    }
  }

  @Test
  void aMessageForOneNodeIsNotServedByAnother() {
    AtomicInteger served = new AtomicInteger();
    try (NettyTransport server = transport("127.0.0.1:0");
        NettyTransport client = transport("", _ -> Optional.of("127.0.0.1:" + server.port()))) {
      server.register(
          Channel.KV, (_, _, reply) -> reply.ok(new byte[] {(byte) served.incrementAndGet()}));
      client.becomeMember("cluster", new NodeId(1));
      // This connection is opened before the server has a number.
      assertFails(client.call(new NodeId(4), Channel.STATUS, new byte[0], LONG), "is starting");
      server.becomeMember("cluster", new NodeId(3));

      assertFails(client.call(new NodeId(4), Channel.KV, new byte[0], LONG), "was lost");
      client.send(new NodeId(2), Channel.KV, new byte[0]);
      assertFails(
          client.call(new NodeId(2), Channel.KV, new byte[0], LONG),
          "node 3 listens at the address at which node 1 expects node 2");
      assertThat(client.call(new NodeId(3), Channel.KV, new byte[0], LONG).join())
          .containsExactly(1);
    }
  }

  @Test
  void anOutdatedCopyOfANodeIsRefusedButMayAskForAddresses() {
    Handshake copy = knowing(2, 5);
    Handshake other = knowing(1, 6);
    assertThat(other.refusal(copy.greeting(1)))
        .isEqualTo("node 2 runs on an outdated copy of its data directory");
    assertThat(other.refusal(copy.greeting(0))).isNull();
    assertThat(other.refusal(knowing(2, 6).greeting(1))).isNull();
    assertThat(other.refusal(knowing(2, 7).greeting(1))).isNull();
  }

  @Test
  void aMemberWithAnOutdatedDirectoryMayAskButNotSpeakAsItself() {
    AddressBook book =
        new AddressBook() {
          @Override
          public Optional<String> rpcAddress(NodeId node) {
            return Optional.empty();
          }

          @Override
          public long ageAtStart() {
            return 7;
          }

          @Override
          public boolean isOutdated(NodeId node, long ageAtStart) {
            return node.value() == 2 && ageAtStart == 7;
          }
        };
    Handshake other = new Handshake(VersionRange.THIS_BUILD, book);
    other.becomeMember("cluster", 1);
    Handshake copy = new Handshake(VersionRange.THIS_BUILD, book);
    copy.becomeMember("cluster", 2);
    Frame sent =
        FrameCodec.decode(
            Unpooled.wrappedBuffer(FrameCodec.encode(copy.greeting(1)).array())
                .skipBytes(Integer.BYTES));
    assertThat(other.refusal((Frame.Greeting) sent))
        .isEqualTo("node 2 runs on an outdated copy of its data directory");
    assertThat(other.refusal(copy.greeting())).isNull();
  }

  private static Handshake knowing(int number, long generationOfNode2) {
    NodeAddresses members = new NodeAddresses();
    members.learn(
        List.of(
            new NodeDescriptor(new NodeId(2), "a:1", "", "", "").inGeneration(generationOfNode2)));
    Handshake handshake = new Handshake(VersionRange.THIS_BUILD, members);
    handshake.becomeMember("cluster", number);
    return handshake;
  }

  @Test
  void aRaiseIsToldOnAnOpenConnectionAheadOfTheNextMessage() {
    try (NettyTransport server = transport("127.0.0.1:0");
        NettyTransport client = transport("")) {
      AtomicInteger heard = new AtomicInteger();
      AtomicInteger ofClient = new AtomicInteger(4);
      server.becomeMember("cluster", new NodeId(1));
      server.followActiveVersion(() -> 4, heard::set);
      server.register(Channel.KV, (_, _, reply) -> reply.ok(new byte[] {heard.byteValue()}));
      client.becomeMember("cluster", new NodeId(2));
      client.followActiveVersion(ofClient::get, _ -> {});

      assertThat(call(client, server.port()).join()).containsExactly(4);
      ofClient.set(5);
      assertThat(call(client, server.port()).join()).containsExactly(5);
    }
  }

  @Test
  void aCallerOfVersionOneGetsTheReasonAsTheErrorOfItsCall() throws IOException {
    try (NettyTransport server = transport("127.0.0.1:0");
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      server.register(Channel.KV, (_, _, reply) -> reply.ok(new byte[0]));
      socket.setSoTimeout((int) LONG.toMillis());
      Hello hello = Hello.newBuilder().setProtocol("massif-rpc/1").setNode(3).build();
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      Envelope greeting =
          Envelope.newBuilder()
              .setKind(Envelope.Kind.HELLO)
              .setPayload(hello.toByteString())
              .build();
      out.writeInt(greeting.getSerializedSize());
      greeting.writeTo(out);
      out.write(FrameCodec.encode(new Frame.Call(7, Channel.KV, new byte[0])).array());

      DataInputStream in = new DataInputStream(socket.getInputStream());
      for (long id : new long[] {Handshake.GREETING_ID, 7}) {
        Envelope answer = Envelope.parseFrom(in.readNBytes(in.readInt()));
        assertThat(answer.getId()).isEqualTo(id);
        assertThat(answer.getError()).startsWith("node 3 speaks format version 1, and");
      }
      assertThat(in.read()).isEqualTo(-1);
    }
  }

  /// A node of version 1 closes the connection when it reads our greeting.
  @Test
  void silenceAfterTheGreetingIsExplained() throws IOException {
    try (ServerSocket old = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        NettyTransport client = transport("")) {
      CompletableFuture<byte[]> answer = call(client, old.getLocalPort());
      try (Socket accepted = old.accept()) {
        assertThat(accepted.getInputStream().read()).isNotNegative();
      }
      assertFails(answer, "give --certs on both sides");
    }
  }

  private NettyTransport transport(String listen) {
    return transport(listen, _ -> Optional.empty());
  }

  private NettyTransport transport(String listen, AddressBook members) {
    return new NettyTransport(new TransportConfiguration(listen, LONG, null, null), clock, members);
  }

  private static CompletableFuture<byte[]> call(NettyTransport client, int port) {
    return client.call("127.0.0.1:" + port, Channel.KV, new byte[0], LONG);
  }

  private static void assertFails(CompletableFuture<byte[]> answer, String message) {
    assertThat(answer).failsWithin(LONG).withThrowableThat().withMessageContaining(message);
  }
}
