package io.massifdb.distribution.harness;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.server.embedded.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// Free ports in a row. They come from a block that this process has claimed, so a test or a demo
/// in another process does not pick them meanwhile.
public final class Ports {
  private Ports() {}

  /// The first of so many in a row.
  public static int reserve(int count) {
    try {
      while (true) {
        List<String> addresses = FreePorts.addresses(count);
        int first = HostAndPort.parse(addresses.getFirst()).port();
        if (HostAndPort.parse(addresses.getLast()).port() == first + count - 1) {
          return first;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
