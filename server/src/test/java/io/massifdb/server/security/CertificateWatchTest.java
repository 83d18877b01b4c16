package io.massifdb.server.security;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.rpc.NettyTransport;
import io.massifdb.cluster.rpc.TlsSource;
import io.massifdb.cluster.rpc.TransportConfiguration;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.server.Main;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.server.seam.VirtualThreadScheduler;
import io.massifdb.sqlengine.state.audit.AuditLog;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Changes the files of two nodes, `a` and `b`, that are only their RPC ports.
@Timeout(120)
class CertificateWatchTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String HOST = "127.0.0.1";

  @TempDir Path folder;
  private final SystemClock clock = new SystemClock();
  private final List<NettyTransport> transports = new ArrayList<>();
  private final BlockingQueue<Runnable> unanswered = new LinkedBlockingQueue<>();
  private CertificateWatch a;

  @BeforeEach
  void certificates() throws IOException {
    cert("create-ca --certs @ca");
    cert("create-node 127.0.0.1 --certs @ca --out @a");
    cert("create-node 127.0.0.1 --certs @ca --out @b");
    a = watch("a");
  }

  @AfterEach
  void close() {
    transports.forEach(NettyTransport::close);
    clock.close();
  }

  @Test
  void theAuthorityIsReplacedWhileNodesTalk() throws Exception {
    CertificateWatch b = watch("b");
    NettyTransport first = transport(a);
    NettyTransport second = transport(b);
    CompletableFuture<byte[]> open = pendingCall(first, second);

    cert("rotate-ca --certs @ca");
    copy("ca/ca.crt", "a/ca.crt");
    copy("ca/ca.crt", "b/ca.crt");
    settle(a, b);
    cert("renew @a/node.crt --certs @ca");
    settle(a);
    assertThat(a.tls().inForce().node().certificate()).isEqualTo(read("a/node.crt"));
    call(transport(a), second);
    call(transport(b), first);
    unanswered.take().run();
    assertThat(open).succeedsWithin(LONG);

    open = pendingCall(second, first);
    NettyTransport outdated = transport(watch("b"));
    cert("renew @b/node.crt --certs @ca");
    cert("retire-ca --certs @ca");
    copy("ca/ca.crt", "a/ca.crt");
    settle(a, b);
    assertThat(a.refusals()).isEmpty();
    assertEnds(open);
    call(transport(b), first);
    assertThatThrownBy(() -> call(outdated, first)).hasMessageContaining(HOST);
    assertThatThrownBy(() -> call(first, outdated)).hasMessageContaining("not signed by");
  }

  @Test
  void aRevokedPeerIsCutOffInBothDirections() throws Exception {
    NettyTransport honest = transport(a);
    NettyTransport thief = transport(watch("b"));
    cert("create-node 127.0.0.1 --certs @ca --out @c");
    NettyTransport other = transport(watch("c"));
    CompletableFuture<byte[]> spared = pendingCall(other, honest);
    CompletableFuture<byte[]> inbound = pendingCall(thief, honest);
    CompletableFuture<byte[]> outbound = pendingCall(honest, thief);

    revoke("b");
    assertEnds(inbound);
    assertEnds(outbound);
    unanswered.take().run();
    assertThat(spared).succeedsWithin(LONG);
    assertThatThrownBy(() -> call(transport(a), thief))
        .hasMessageContaining("its certificate was revoked at");
    assertThatThrownBy(() -> call(transport(watch("b")), honest))
        .hasMessageContaining("the certificate of CN=127.0.0.1 was revoked at");
  }

  /// [RpcAccess] tells such a peer why it is refused, which needs a finished handshake.
  @Test
  void aRevokedPeerThatConnectsDuringTheReloadIsNotCutOff() throws Exception {
    var server = new EmbeddedChannel();
    var client = new EmbeddedChannel();
    secure(client, watch("b").tls().rpcClient());
    duringTheRevocationOfBoth(() -> secure(server, a.tls().rpcServer()));

    while (!client.outboundMessages().isEmpty() && server.isOpen()) {
      deliver(client, server);
      deliver(server, client);
    }
    assertThat(server.pipeline().get(SslHandler.class)).isNotNull();
    assertThat(server.pipeline().get(SslHandler.class).handshakeFuture().isSuccess()).isTrue();
    assertThat(server.isOpen()).isTrue();
  }

  @Test
  void aRevocationIsReportedOnlyAfterItsConnectionsHaveEnded() throws Exception {
    List<Long> reported = new ArrayList<>();
    duringTheRevocationOfBoth(() -> reported.add(a.enforced().revocations().count()));
    reported.add(a.enforced().revocations().count());
    assertThat(reported).containsExactly(0L, 2L);
  }

  /// Runs `action` when node `a` has its new contexts, but has not yet reviewed its connections.
  private void duringTheRevocationOfBoth(Runnable action) throws IOException {
    cert("revoke @a/node.crt --certs @ca");
    cert("renew @a/node.crt --certs @ca");
    a.tls().whenOwnIsRevoked(action);
    revoke("b");
  }

  private static void secure(EmbeddedChannel channel, TlsSource source) {
    channel.pipeline().addLast(source.contextFor(channel).newHandler(channel.alloc(), HOST, 1));
  }

  private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
    while (to.isOpen() && !from.outboundMessages().isEmpty()) {
      to.writeInbound(from.<Object>readOutbound());
    }
  }

  @Test
  void filesAreTakenAsEditorsSaveThem() throws Exception {
    cert("renew @a/node.crt --certs @ca");
    cert("revoke @b/node.crt --certs @ca");
    copy("ca/ca.crl", "a/ca.crl");
    for (String name : List.of("a/ca.crt", "a/ca.crl", "a/node.crt", "a/node.key")) {
      Files.writeString(folder.resolve(name), "\uFEFF" + text(name).replace("\n", "\r\n"));
    }
    settle(a);
    assertThat(a.refusals()).isEmpty();
    assertThat(a.tls().inForce().node().certificate().getSerialNumber())
        .isEqualTo(
            PemFiles.certificates(folder.resolve("a/node.crt")).getFirst().getSerialNumber());
    assertThat(a.tls().inForce().revocations().count()).isEqualTo(1);
  }

  @Test
  void unfitFilesLeaveTheEarlierOnesInForce() throws Exception {
    Credentials before = a.tls().inForce().node();
    take("a", "good");
    cert("create-node 127.0.0.1 --certs @ca --out @expired --lifetime 1ms");
    cert("create-node db1.example --certs @ca --out @elsewhere");
    cert("create-ca --certs @foreign");
    cert("create-node 127.0.0.1 --certs @foreign");
    cert("create-client --certs @ca --out @client");
    copy("client/client.massif.crt", "client/node.crt");
    copy("client/client.massif.key", "client/node.key");
    take("foreign", "mixed");
    copy("ca/ca.crt", "mixed/ca.crt");
    take("b", "mismatched");
    copy("a/node.key", "mismatched/node.key");
    take("b", "half");
    Files.writeString(folder.resolve("half/node.crt"), text("b/node.crt").substring(0, 300));
    take("b", "half-ca");
    Files.writeString(
        folder.resolve("half-ca/ca.crt"),
        text("ca/ca.crt") + text("foreign/ca.crt").substring(0, 300));
    revoke("b");
    for (var unfit :
        Map.of(
                "expired", "node.crt expired at",
                "elsewhere", "node.crt is not for 127.0.0.1",
                "foreign", "are of another authority",
                "client", "is no node's certificate",
                "mixed", "node.crt is not signed by",
                "mismatched", "node.key is not the key of",
                "half", "node.crt is cut short",
                "half-ca", "ca.crt is cut short",
                "b", "node.crt is revoked")
            .entrySet()) {
      take(unfit.getKey(), "a");
      settle(a);
      assertThat(a.refusals()).singleElement().asString().contains(unfit.getValue());
      assertThat(a.tls().inForce().node()).isEqualTo(before);
    }
    take("good", "a");
    Files.delete(folder.resolve("a/node.key"));
    cert("revoke --serial 0A:bc --certs @ca");
    copy("ca/ca.crl", "a/ca.crl");
    settle(a);
    assertThat(a.refusals()).singleElement().asString().contains("node.key does not exist");
    assertThat(a.tls().inForce().revocations().count()).isEqualTo(2);
    take("good", "a");
    settle(a);
    assertThat(a.refusals()).isEmpty();
  }

  @Test
  void noListUndoesARevocation() throws Exception {
    cert("revoke --serial 01 --certs @ca");
    String older = text("ca/ca.crl");
    revoke("b");
    String whole = text("ca/ca.crl");
    cert("create-ca --certs @foreign");
    cert("revoke --serial 01 --certs @foreign");
    Path file = folder.resolve("a/ca.crl");
    for (var unfit :
        List.of(
            Map.entry(older, "lacks earlier entries"),
            Map.entry("", "no whole revocation list"),
            Map.entry(whole.substring(0, 200), "no whole revocation list"),
            Map.entry(older + whole.substring(0, 200), "is cut short"),
            Map.entry(text("foreign/ca.crl"), "that no authority in ca.crt has signed"))) {
      Files.writeString(file, unfit.getKey());
      settle(a);
      assertThat(a.refusals()).first().asString().contains(unfit.getValue());
      assertThat(faultOf("b", a)).startsWith("was revoked");
    }
    assertThatThrownBy(() -> watch("a")).hasMessageContaining("ca.crl holds a list of");

    Files.delete(file);
    CertificateWatch restarted = watch("a");
    assertThat(faultOf("b", restarted)).startsWith("was revoked");
    settle(restarted);
    assertThat(restarted.refusals()).singleElement().asString().contains("ca.crl is missing");
    Files.writeString(file, whole);
    settle(restarted);
    assertThat(restarted.refusals()).isEmpty();
  }

  /// The kubelet points the link `..data` at a new folder, and each file is a link through it.
  @Test
  void linksAreFollowedAnew() throws Exception {
    Path mount = Files.createDirectory(folder.resolve("mount"));
    Files.createSymbolicLink(mount.resolve("..data"), folder.resolve("a"));
    for (String name : List.of("ca.crt", "node.crt", "node.key")) {
      Files.createSymbolicLink(mount.resolve(name), Path.of("..data", name));
    }
    CertificateWatch pod = watch("mount");
    settle(pod);
    Files.createSymbolicLink(mount.resolve("..next"), folder.resolve("b"));
    Files.move(mount.resolve("..next"), mount.resolve("..data"), ATOMIC_MOVE);
    pod.poll();
    assertThat(pod.tls().inForce().node().certificate()).isEqualTo(read("a/node.crt"));
    pod.poll();
    assertThat(pod.tls().inForce().node().certificate()).isEqualTo(read("b/node.crt"));
  }

  @Test
  @Tag("slow")
  void listsPassBetweenOpensslAndMassif() throws Exception {
    revoke("b");
    String verify = "verify -crl_check -CAfile ca/ca.crt -CRLfile ca/ca.crl";
    TestAuthority.openssl(folder, verify, "a/node.crt");
    assertThatThrownBy(() -> TestAuthority.openssl(folder, verify, "b/node.crt"))
        .hasMessageContaining("certificate revoked");

    // Both authorities have the same name, and number their certificates alike.
    TestAuthority own = new TestAuthority(folder.resolve("own"));
    TestAuthority twin = new TestAuthority(folder.resolve("twin"));
    own.issue("node", "stolen", TestAuthority.NODE);
    own.issue("node", "node", TestAuthority.NODE);
    twin.issue("node", "innocent", TestAuthority.NODE);
    Files.writeString(
        folder.resolve("own/certs2/ca.crt"), text("twin/ca.crt") + text("own/ca.crt"));
    CertificateWatch node = watch("own/certs2");
    Path root = folder.resolve("own");
    Files.createFile(root.resolve("index"));
    Files.writeString(root.resolve("conf"), "[ca]\ndefault_ca=c\n[c]\ndatabase=index\n");
    String ca = "ca -config conf -md sha256 -cert ca.crt -keyfile ca.key ";
    TestAuthority.openssl(root, ca + "-revoke", "certs1/node.crt");
    TestAuthority.openssl(root, ca + "-gencrl -crlsec 1 -out", "ca.crl");
    TestAuthority.openssl(root, "crl -in ca.crl -outform DER -out", "certs2/ca.crl");
    settle(node);
    assertThat(node.refusals()).isEmpty();
    assertThat(faultOf("own/certs1", node)).startsWith("was revoked");
    assertThat(faultOf("twin/certs1", node)).isEmpty();

    cert("revoke --serial 77 --certs @own");
    copy("own/ca.crl", "own/certs2/ca.crl");
    settle(node);
    assertThat(node.refusals()).isEmpty();
    assertThat(node.tls().inForce().revocations().count()).isEqualTo(2);
  }

  private void cert(String line) {
    StringWriter out = new StringWriter();
    String[] words =
        Stream.of(("cert " + line).split(" "))
            .map(word -> word.replace("@", folder + "/"))
            .toArray(String[]::new);
    PrintWriter both = new PrintWriter(out, true);
    assertThat(Main.commandLine(Map.of(), words).setOut(both).setErr(both).execute(words))
        .as("%s", out)
        .isZero();
  }

  private CertificateWatch watch(String node) throws IOException {
    Path data = Files.createDirectories(folder.resolve(node + "-data"));
    CertificateWatch watch = new CertificateWatch(new Certificates(folder.resolve(node)), data);
    watch.task(clock, HOST).close();
    return watch;
  }

  private static void settle(CertificateWatch... watches) throws IOException {
    for (CertificateWatch watch : watches) {
      watch.poll();
      watch.poll();
    }
  }

  /// Only node `a` hears of it.
  private void revoke(String node) throws IOException {
    cert("revoke @" + node + "/node.crt --certs @ca");
    copy("ca/ca.crl", "a/ca.crl");
    settle(a);
  }

  private String faultOf(String node, CertificateWatch judge) {
    List<X509Certificate> chain = List.of(read(node + "/node.crt"));
    return judge.tls().inForce().trust().fault(chain, Instant.now()).orElse("");
  }

  private NettyTransport transport(CertificateWatch watch) {
    NodeTls tls = watch.tls();
    var access = new RpcAccess(tls, AuditLog.OFF, new VirtualThreadScheduler());
    var transport =
        new NettyTransport(
            new TransportConfiguration(HOST + ":0", LONG, tls.rpcServer(), tls.rpcClient(), access),
            clock,
            _ -> Optional.empty());
    transport.register(
        Channel.KV,
        (_, payload, reply) -> {
          if (payload.length == 0) {
            reply.ok(payload);
          } else {
            unanswered.add(() -> reply.ok(payload));
          }
        });
    transports.add(transport);
    return transport;
  }

  private static void call(NettyTransport from, NettyTransport to) {
    from.call(HOST + ":" + to.port(), Channel.KV, new byte[0], LONG).join();
  }

  /// Returns once the call has arrived. [#unanswered] holds its answer.
  private CompletableFuture<byte[]> pendingCall(NettyTransport from, NettyTransport to) {
    var answer = from.call(HOST + ":" + to.port(), Channel.KV, new byte[1], LONG);
    call(from, to);
    return answer;
  }

  private static void assertEnds(CompletableFuture<byte[]> call) {
    assertThatThrownBy(call::join).hasMessageContaining("was lost");
  }

  private void take(String from, String to) throws IOException {
    Files.createDirectories(folder.resolve(to));
    for (String name : List.of("/ca.crt", "/node.crt", "/node.key")) {
      copy(from + name, to + name);
    }
  }

  private void copy(String from, String to) throws IOException {
    Files.copy(folder.resolve(from), folder.resolve(to), REPLACE_EXISTING);
  }

  private String text(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  private X509Certificate read(String file) {
    return PemFiles.certificates(folder.resolve(file)).getFirst();
  }
}
