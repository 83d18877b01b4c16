package io.massifdb.server;

import io.massifdb.cluster.rpc.HostAndPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// A port of the loopback address that forwards to another, as a tunnel or load balancer does.
public final class Relay implements AutoCloseable {
  /// Connections are accepted and never answered.
  public static final String SILENCE = "silence";

  /// Connections are closed at once.
  public static final String NOWHERE = "nowhere";

  private final ServerSocket listener;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private volatile String target;
  private volatile boolean silent;
  private volatile @Nullable String fatalText;
  private final Set<Socket> doomed = ConcurrentHashMap.newKeySet();

  Relay(String target) throws IOException {
    this.target = target;
    listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  public String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /// Breaks the open connections without a word, and sends new ones elsewhere.
  public void leadTo(String next) throws IOException {
    target = next;
    silent = false;
    for (Socket socket : sockets) {
      socket.close();
    }
    received.reset();
  }

  /// Acts as a dead host until the next [#leadTo]: no connection gets an answer, nor is it closed.
  public void fallSilent() {
    target = SILENCE;
    silent = true;
  }

  /// Lets the next request with this text run, and breaks its connection in place of the answer.
  public void loseAnswerTo(String text) {
    fatalText = text;
  }

  /// What clients have sent since the last [#leadTo].
  public String received() {
    return received.toString(StandardCharsets.ISO_8859_1);
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        sockets.add(client);
        Thread.ofVirtual().start(() -> serve(client, target));
      } catch (IOException _) {
        // Closed.
      }
    }
  }

  private void serve(Socket client, String to) {
    try (client) {
      if (to.equals(SILENCE)) {
        client.getInputStream().transferTo(received);
      } else if (!to.equals(NOWHERE)) {
        try (Socket server =
            new Socket(InetAddress.getLoopbackAddress(), HostAndPort.parse(to).port())) {
          Thread.ofVirtual().start(() -> pump(server, client, false));
          pump(client, server, true);
        }
      }
    } catch (IOException _) {
      // The client sees its connection end.
    }
  }

  private void pump(Socket from, Socket to, boolean record) {
    try {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      byte[] buffer = new byte[8192];
      for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
        if (doomed.contains(to)) {
          // A break after the driver's own BEGIN could cancel the request before it has run.
          if (answersOnlyBegin(new String(buffer, 0, count, StandardCharsets.ISO_8859_1))) {
            continue;
          }
          doomed.remove(to);
          return;
        }
        if (from.isClosed()) {
          return; // A read that was under way can outlast the close.
        }
        if (record) {
          received.write(buffer, 0, count);
          String text = fatalText;
          if (text != null
              && new String(buffer, 0, count, StandardCharsets.ISO_8859_1).contains(text)) {
            fatalText = null;
            doomed.add(from);
          }
        }
        if (!silent) {
          to.getOutputStream().write(buffer, 0, count);
        }
      }
    } catch (IOException _) {
      // The other side sees its connection end.
    } finally {
      if (!silent) {
        closeQuietly(to);
      }
    }
  }

  private static boolean answersOnlyBegin(String answer) {
    String ready = "Z\0\0\0\5T";
    return answer.contains("BEGIN\0") && answer.indexOf(ready) == answer.length() - ready.length();
  }

  private static void closeQuietly(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // It is closed all the same.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    leadTo(NOWHERE);
  }
}
