package io.massifdb.distribution.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.server.embedded.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/// Free ports on the machine's loopback interface, which the test's own JVM can reach too.
public final class Loopback implements Network {
  private static final int PORTS = Port.values().length;

  private final List<String> addresses;

  public Loopback(int nodes) throws IOException {
    this.addresses = FreePorts.addresses(PORTS * nodes);
  }

  @Override
  public int size() {
    return addresses.size() / PORTS;
  }

  @Override
  public HostAndPort address(int node, Port port) {
    int offset =
        switch (port) {
          case SQL -> 0;
          case RPC -> 1;
          case HTTP -> 2;
        };
    return HostAndPort.parse(addresses.get(PORTS * (node - 1) + offset));
  }

  @Override
  public List<String> wrapper(int node) {
    return List.of();
  }

  @Override
  public List<String> clientWrapper() {
    return List.of();
  }

  @Override
  public String exchange(HostAndPort address, String request) throws IOException {
    try (Socket socket = new Socket(address.resolve().getAddress(), address.port())) {
      socket.setSoTimeout(10_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Override
  public void close() {}
}
