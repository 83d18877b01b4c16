package io.massifdb.server.process;

import io.massifdb.cluster.rpc.HostAndPort;
import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;

/// Opens the ports of a node, and says which one failed and why.
final class Listeners {
  private Listeners() {}

  /// Netty throws a failed bind undeclared, so `bind` is taken to throw anything.
  static <T> T open(String kind, String address, Callable<T> bind) {
    try {
      return bind.call();
    } catch (Exception e) {
      for (Throwable cause = e; cause != null; cause = cause.getCause()) {
        if (cause instanceof SocketException
            || cause instanceof Errors.NativeIoException
            || cause instanceof UnresolvedAddressException) {
          throw new UncheckedIOException(
              "cannot listen for %s on %s: %s".formatted(kind, address, reason(cause)),
              new IOException(cause));
        }
      }
      throw e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
    }
  }

  private static String reason(Throwable cause) {
    String message = String.valueOf(cause.getMessage());
    if (cause instanceof UnresolvedAddressException || message.contains("Unresolved")) {
      return "the host name is unknown";
    }
    if (message.contains("already in use")) {
      return "the port is taken by another process or node";
    }
    if (message.contains("assign requested address")) {
      return "that is no address of this machine";
    }
    if (message.contains("Permission denied")) {
      return "permission denied; ports below 1024 need privileges";
    }
    return message;
  }

  /// The address to tell others, with the port that was really taken unless it names another.
  static String advertised(String listening, String advertised, IntSupplier port) {
    if (listening.isEmpty()) {
      return "";
    }
    HostAndPort told = HostAndPort.parse(advertised.isEmpty() ? listening : advertised);
    return new HostAndPort(told.host(), told.port() == 0 ? port.getAsInt() : told.port())
        .toString();
  }
}
