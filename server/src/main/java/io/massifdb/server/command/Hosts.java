package io.massifdb.server.command;

import io.massifdb.cluster.rpc.HostAndPort;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;

/// Reads the addresses of options, and tells how a host relates to this machine.
final class Hosts {
  static final String LOOPBACK = "127.0.0.1";
  static final int SQL_PORT = 7432;
  static final int RPC_PORT = 7532;
  static final int HTTP_PORT = 7480;

  private Hosts() {}

  /// Reads `HOST:PORT`, `HOST`, or a `PORT` of the loopback address.
  static HostAndPort parse(String option, String text, int defaultPort) {
    String address = text.strip();
    if (address.matches("[0-9]+")) {
      address = LOOPBACK + ":" + address;
    } else if (!address.contains(":") || address.endsWith("]") || isBareIpv6(address)) {
      address += ":" + defaultPort;
    }
    HostAndPort parsed;
    try {
      parsed = HostAndPort.parse(address);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
    if (!parsed.host().matches("[\\p{L}\\p{N}._:%-]+")) {
      throw new IllegalArgumentException(option + ": expected HOST:PORT, got '" + text + "'");
    }
    return parsed;
  }

  /// As `::` or `::1`; in `::1:7532` the last part is a port.
  private static boolean isBareIpv6(String address) {
    return address.matches("[0-9a-fA-F:]*::[0-9a-fA-F]*");
  }

  /// `0.0.0.0` and `::` mean every interface; others cannot connect to them.
  static boolean isWildcard(String host) {
    return host.matches("[0.:]+");
  }

  static boolean isLoopback(String host) {
    return resolve(host).filter(InetAddress::isLoopbackAddress).isPresent();
  }

  static boolean isKnown(String host) {
    return resolve(host).isPresent();
  }

  static boolean isThisMachine(String host) {
    return isWildcard(host) || isLoopback(host) || resolve(host).filter(Hosts::isOwn).isPresent();
  }

  private static boolean isOwn(InetAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException _) {
      return false;
    }
  }

  /// Falls back to the loopback address if the machine's name does not resolve.
  static String machineName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException _) {
      return LOOPBACK;
    }
  }

  private static Optional<InetAddress> resolve(String host) {
    try {
      return Optional.of(InetAddress.getByName(host));
    } catch (UnknownHostException _) {
      return Optional.empty();
    }
  }
}
