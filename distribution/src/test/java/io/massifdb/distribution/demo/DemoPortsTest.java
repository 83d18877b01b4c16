package io.massifdb.distribution.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.kvapi.Locality;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.server.memory.ProcessMemory;
import io.massifdb.server.process.FirstSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `massif demo --rpc-port` with a directory that is kept.
@Tag("slow")
@Timeout(120)
class DemoPortsTest {
  @TempDir Path data;

  private DemoCluster start(int rpcPort) {
    return DemoCluster.start(
        Locality.parseRoundRobin("", 1),
        0,
        0,
        rpcPort,
        data,
        null,
        ProcessMemory.ofThisProcess(),
        FirstSettings.DEFAULT);
  }

  private static int portOf(DemoCluster demo) {
    return HostAndPort.parse(demo.cluster().nodes().getFirst().rpcAddress()).port();
  }

  @Test
  void theChosenPortIsKeptUntilAnotherIsChosen() throws IOException {
    List<Integer> ports =
        FreePorts.addresses(2).stream().map(it -> HostAndPort.parse(it).port()).toList();
    try (DemoCluster demo = start(ports.getFirst())) {
      assertThat(portOf(demo)).isEqualTo(ports.getFirst());
      assertThatThrownBy(() -> start(ports.getLast())).hasMessageContaining("is in use");
    }
    try (DemoCluster demo = start(ports.getLast())) {
      assertThat(portOf(demo)).isEqualTo(ports.getLast());
    }
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> start(taken.getLocalPort()))
          .hasMessageContaining("RPC on 127.0.0.1:" + taken.getLocalPort() + ": the port is taken");
    }
    try (DemoCluster demo = start(0)) {
      assertThat(portOf(demo)).isEqualTo(ports.getLast());
    }
  }
}
