package io.massifdb.shell;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/// A way to the test server that breaks once when a text passes, as if the node had died there.
final class CuttingProxy implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
  private final String trigger;
  private final boolean delivered;
  private final AtomicBoolean armed = new AtomicBoolean(true);

  /// With `delivered` the server gets the text, and only its answer is lost.
  CuttingProxy(String trigger, boolean delivered) throws IOException {
    this.trigger = trigger;
    this.delivered = delivered;
    Thread.ofVirtual().start(this::accept);
  }

  String url() {
    return "jdbc:massif://127.0.0.1:" + listener.getLocalPort() + "/massif";
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), TestServer.port());
        AtomicBoolean cutAtAnswer = new AtomicBoolean();
        Thread.ofVirtual().start(() -> pump(server, client, _ -> !cutAtAnswer.get()));
        Thread.ofVirtual()
            .start(() ->
                pump(
                    client,
                    server,
                    text -> {
                      boolean cuts = text.contains(trigger) && armed.getAndSet(false);
                      cutAtAnswer.set(cuts);
                      return delivered || !cuts;
                    }));
      }
    } catch (IOException e) {
      // Closed.
    }
  }

  private static void pump(Socket from, Socket to, Predicate<String> passes) {
    byte[] buffer = new byte[1 << 16];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      int count = from.getInputStream().read(buffer);
      while (count >= 0 && passes.test(new String(buffer, 0, count, ISO_8859_1))) {
        to.getOutputStream().write(buffer, 0, count);
        count = from.getInputStream().read(buffer);
      }
    } catch (IOException e) {
      // The other direction has closed both.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
