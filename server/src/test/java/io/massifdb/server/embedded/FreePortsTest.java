package io.massifdb.server.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.massifdb.cluster.rpc.HostAndPort;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("all clusters of the JVM draw from one sequence of ports")
class FreePortsTest {
  @Test
  void takenPortsAreLeftOut() throws Exception {
    int taken = startOfANewBlock() + 2;
    try (ServerSocket _ = new ServerSocket(taken, 1, InetAddress.getLoopbackAddress())) {
      assertThat(FreePorts.addresses(3)).extracting(FreePortsTest::port).doesNotContain(taken);
    }
  }

  @Test
  void noPortIsGivenTwiceAndNoneToOutgoingConnectionsByTheSystem() throws Exception {
    List<String> addresses = FreePorts.addresses(50);

    assertThat(addresses)
        .doesNotHaveDuplicates()
        .extracting(FreePortsTest::port)
        .allMatch(port -> port < 32_768);
  }

  @Test
  void theBlockOfAnotherProcessIsLeftOut() throws Exception {
    int theirs = startOfANewBlock() + FreePorts.BLOCK;
    try (Socket claim = new Socket()) {
      try {
        claim.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), theirs));
      } catch (BindException _) {
        abort("a process beside this one has the block, and may give it up");
      }
      assertThat(FreePorts.addresses(2 * FreePorts.BLOCK))
          .extracting(FreePortsTest::port)
          .noneMatch(port -> port >= theirs && port < theirs + FreePorts.BLOCK);
    }
  }

  @Test
  void aClusterDoesNotTakeItsSqlAndHttpPortsForRpc() throws Exception {
    int next = startOfANewBlock() + 2;
    try (EmbeddedCluster cluster = EmbeddedCluster.start(1, next, next + 1, null)) {
      assertThat(cluster.sqlPort(0)).isEqualTo(next);
    }
  }

  @Test
  void aBlockIsNotClaimedByAWantedPort() throws Exception {
    int wanted = startOfANewBlock() + FreePorts.BLOCK;
    assertThat(FreePorts.addresses(FreePorts.BLOCK, port -> port == wanted))
        .extracting(FreePortsTest::port)
        .noneMatch(port -> port >= wanted && port < wanted + FreePorts.BLOCK);
  }

  @Test
  void theBlockInUseIsClaimed() throws Exception {
    InetSocketAddress first =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), startOfANewBlock());
    try (Socket other = new Socket()) {
      assertThatThrownBy(() -> other.bind(first)).isInstanceOf(BindException.class);
    }
  }

  /// Takes ports up to the first one that a block gives.
  private static int startOfANewBlock() throws Exception {
    int port;
    do {
      port = port(FreePorts.addresses(1).getFirst());
    } while (port % FreePorts.BLOCK != 1);
    return port - 1;
  }

  private static int port(String address) {
    return HostAndPort.parse(address).port();
  }
}
