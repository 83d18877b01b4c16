package io.massifdb.server.embedded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.IntPredicate;

/// Finds free loopback ports below the ephemeral range. A port that the operating system chooses
/// (0) could go to an outgoing connection a moment later, even one to that very port.
///
/// A port is free until its node listens, and again while that node is stopped. To keep concurrent
/// processes apart, each claims a block of ports by binding its first one. Thread-safe.
public final class FreePorts {
  private static final int FIRST = 20_000;
  private static final int COUNT = 12_000;
  static final int BLOCK = 100;

  /// The block in use, and the one before it, whose nodes may still run.
  private static final int KEPT_CLAIMS = 2;

  private static final Deque<Socket> CLAIMS = new ArrayDeque<>();
  private static int next = (int) (ProcessHandle.current().pid() * BLOCK % COUNT);

  private FreePorts() {}

  /// Addresses of the form `127.0.0.1:PORT`; no two calls give the same one soon.
  ///
  /// @throws IOException when no port is free
  public static List<String> addresses(int count) throws IOException {
    return addresses(count, _ -> false);
  }

  /// @param isWanted true for the ports that are still free, but that the caller is about to use
  static synchronized List<String> addresses(int count, IntPredicate isWanted) throws IOException {
    List<String> addresses = new ArrayList<>();
    for (int tried = 0; addresses.size() < count; tried++) {
      if (tried == COUNT) {
        throw new IOException("no free port from " + FIRST + " on");
      }
      int port = FIRST + next;
      boolean beginsBlock = next % BLOCK == 0;
      boolean skipsBlock = beginsBlock && (isWanted.test(port) || !claim(port));
      next = (next + (skipsBlock ? BLOCK : 1)) % COUNT;
      if (!beginsBlock && !isWanted.test(port) && isFree(port)) {
        addresses.add("127.0.0.1:" + port);
      }
    }
    return addresses;
  }

  /// The socket neither listens nor connects.
  private static boolean claim(int port) throws IOException {
    Socket claim = new Socket();
    try {
      claim.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    } catch (IOException _) {
      claim.close();
      return false;
    }
    CLAIMS.addLast(claim);
    if (CLAIMS.size() > KEPT_CLAIMS) {
      CLAIMS.removeFirst().close();
    }
    return true;
  }

  static boolean isFree(int port) {
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
