package io.massifdb.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.server.seam.SystemClock;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NettyTransportTest {
  private static final NodeId SERVER = new NodeId(2);
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final int THREADS = 8;

  private final SystemClock clock = new SystemClock();

  /// Threads write into the socket beside each other: each of them keeps its order.
  @Test
  void sendsKeepTheirOrder() throws Exception {
    sendsKeepTheirOrder(null, null);
  }

  @Test
  @Tag("slow")
  void sendsKeepTheirOrderOverTls(@TempDir Path directory) throws Exception {
    KeyStore keys = certificate(directory);
    KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    own.init(keys, "secret".toCharArray());
    // Without the optimising JIT, AES-GCM would take most of the test's time.
    List<String> ciphers = List.of("TLS_CHACHA20_POLY1305_SHA256");
    sendsKeepTheirOrder(
        SslContextBuilder.forServer(own).ciphers(ciphers).build(),
        SslContextBuilder.forClient()
            .ciphers(ciphers)
            .trustManager((java.security.cert.X509Certificate) keys.getCertificate("node"))
            .build());
  }

  private void sendsKeepTheirOrder(@Nullable SslContext serverTls, @Nullable SslContext clientTls)
      throws Exception {
    int each = 1500;
    int[] last = new int[THREADS];
    List<String> wrong = new ArrayList<>();
    CountDownLatch missing = new CountDownLatch(THREADS * each);
    try (NettyTransport server = server(serverTls);
        NettyTransport client = client(server.port(), clientTls)) {
      server.register(
          Channel.RAFT,
          (_, payload, _) -> {
            ByteBuffer bytes = ByteBuffer.wrap(payload);
            int thread = bytes.getInt();
            int number = bytes.getInt();
            if (number != ++last[thread]) {
              wrong.add(thread + ": " + number);
            }
            missing.countDown();
          });
      inThreads(thread -> {
        for (int i = 1; i <= each; i++) {
          // Some fill the socket, so that the event loop has to go on.
          int length = i % 500 == 0 ? 3 << 20 : 8 + i % 100;
          client.send(
              SERVER, Channel.RAFT, ByteBuffer.allocate(length).putInt(thread).putInt(i).array());
          if (i % 500 == 0) {
            // More would be dropped.
            client.call(SERVER, Channel.ORACLE, new byte[0], LONG).get();
          }
        }
      });
      assertThat(missing.await(60, TimeUnit.SECONDS)).isTrue();
      assertThat(wrong).isEmpty();
    }
  }

  @Test
  void callsAreAnsweredEachWithItsOwn() throws Exception {
    AtomicInteger wrong = new AtomicInteger();
    try (NettyTransport server = server(null);
        NettyTransport client = client(server.port(), null)) {
      server.register(
          Channel.KV,
          (_, payload, reply) -> {
            if (payload[0] % 2 == 0) {
              reply.ok(payload);
            } else {
              Thread.ofVirtual().start(() -> reply.ok(payload));
            }
          });
      inThreads(thread -> {
        for (int i = 0; i < 2000; i++) {
          byte[] asked = {(byte) i, (byte) thread};
          byte[] answer = client.call(SERVER, Channel.KV, asked, LONG).get();
          wrong.addAndGet(java.util.Arrays.equals(asked, answer) ? 0 : 1);
        }
      });
      assertThat(wrong).hasValue(0);
    }
  }

  /// Nobody waits for an answer that cannot come any more, and nobody is told that it was not sent.
  @Test
  void callsEndWithTheConnection() throws Exception {
    List<CompletableFuture<byte[]>> calls = new ArrayList<>();
    try (NettyTransport server = server(null);
        NettyTransport client = client(server.port(), null)) {
      CountDownLatch arrived = new CountDownLatch(100);
      server.register(Channel.KV, (_, _, _) -> arrived.countDown());
      for (int i = 0; i < 100; i++) {
        calls.add(client.call(SERVER, Channel.KV, new byte[1], LONG));
      }
      assertThat(arrived.await(30, TimeUnit.SECONDS)).isTrue();
      server.close();
      for (CompletableFuture<byte[]> call : calls) {
        assertThat(call)
            .failsWithin(Duration.ofSeconds(20))
            .withThrowableOfType(ExecutionException.class)
            .havingCause()
            .isInstanceOfSatisfying(
                TransportException.class, lost -> assertThat(lost.sent()).isTrue());
      }
    }
  }

  private NettyTransport server(@Nullable SslContext tls) {
    NettyTransport server =
        new NettyTransport(
            new TransportConfiguration("127.0.0.1:0", Duration.ofSeconds(5), tls, null),
            clock,
            _ -> Optional.empty());
    server.register(Channel.ORACLE, (_, _, reply) -> reply.ok(new byte[0]));
    return server;
  }

  private NettyTransport client(int port, @Nullable SslContext tls) {
    return new NettyTransport(
        new TransportConfiguration("", Duration.ofSeconds(5), null, tls),
        clock,
        _ -> Optional.of("127.0.0.1:" + port));
  }

  private interface Work {
    void run(int thread) throws Exception;
  }

  private static void inThreads(Work work) throws Exception {
    List<CompletableFuture<Void>> threads = new ArrayList<>();
    for (int i = 0; i < THREADS; i++) {
      int number = i;
      threads.add(
          CompletableFuture.runAsync(
              () -> {
                try {
                  work.run(number);
                } catch (Exception e) {
                  throw new IllegalStateException(e);
                }
              },
              runnable -> Thread.ofPlatform().start(runnable)));
    }
    CompletableFuture.allOf(threads.toArray(CompletableFuture[]::new)).get(90, TimeUnit.SECONDS);
  }

  /// Made by the JDK's tool: its classes for that are not open.
  private static KeyStore certificate(Path directory)
      throws IOException, InterruptedException, GeneralSecurityException {
    Path file = directory.resolve("keys.p12");
    String options =
        "-genkeypair -alias node -keyalg EC -dname CN=node -ext san=ip:127.0.0.1 -storetype PKCS12"
            + " -storepass secret -keystore "
            + file;
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of(options.split(" ")));
    assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    KeyStore keys = KeyStore.getInstance("PKCS12");
    try (InputStream input = Files.newInputStream(file)) {
      keys.load(input, "secret".toCharArray());
    }
    return keys;
  }

  @Test
  void anOversizedCallOrAnswerFailsAloneAndAtOnce() throws Exception {
    byte[] oversized = new byte[Transport.PAYLOAD_BYTES_MAX + 1];
    CompletableFuture<Transport.Reply> held = new CompletableFuture<>();
    try (NettyTransport server = server(null);
        NettyTransport client = client(server.port(), null)) {
      server.register(Channel.KV, (_, _, reply) -> reply.ok(oversized));
      server.register(Channel.STATUS, (_, _, reply) -> held.complete(reply));
      CompletableFuture<byte[]> neighbour = client.call(SERVER, Channel.STATUS, new byte[0], LONG);
      for (byte[] payload : List.of(oversized, new byte[0])) {
        assertThatThrownBy(() -> client.call(SERVER, Channel.KV, payload, LONG).get())
            .hasMessageContaining("too big");
      }
      held.get().ok(new byte[] {7});
      assertThat(neighbour.get()).containsExactly(7);
    }
  }
}
