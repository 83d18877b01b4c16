package io.massifdb.distribution.processes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/// Free ports on loopback, below those that the kernel gives to outgoing connections.
final class Ports {
  /// `-Dmassif.firstPort` fixes where the search begins.
  private static int next =
      Integer.getInteger("massif.firstPort", ThreadLocalRandom.current().nextInt(20_000, 30_000));

  private Ports() {}

  /// The first of so many in a row.
  static synchronized int reserve(int count) {
    int first = next;
    while (next < first + count) {
      if (!isFree(next++)) {
        first = next;
      }
    }
    return first;
  }

  private static boolean isFree(int port) {
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
