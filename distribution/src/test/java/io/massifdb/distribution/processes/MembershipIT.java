package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import io.massifdb.distribution.harness.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Three founders; a fourth node joins, one leaves, a fifth joins, one is killed and replaced,
/// comes back, and comes back empty.
@Tag("long")
@Tag("nodes")
class MembershipIT {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory;

  @AutoClose private Cluster cluster;

  @Test
  void nodesJoinLeaveAndAreReplaced() throws Exception {
    cluster = new Cluster(directory, Map.of(), "--insecure", "--dead-after", "PT15S");
    cluster.found();
    cluster.query(1, "CREATE TABLE moved (id int PRIMARY KEY, n int)");
    cluster.query(1, "ALTER TABLE moved SPLIT AT VALUES (1000), (2000), (3000), (4000)");
    cluster.query(1, "INSERT INTO moved SELECT i, i FROM generate_series(1, 5000) AS g(i)");
    assertThat(decommission("2").failed(1)).contains("add a node first");
    joinAndLeave();
    dieAndComeBack();
    cluster.stop(List.of(1, 3, 4, 5));
    cluster.start(List.of(5, 4, 3, 1));
    expectRows(5);
    cluster.stop(List.of(1, 3, 4, 5));
  }

  private void joinAndLeave() throws Exception {
    cluster.start(List.of(4));
    expectRows(4);
    cluster.await("node 4 gets replicas", Duration.ofSeconds(90), () -> replicas(4) >= 3);
    decommission("9").failed(1);
    decommission("two").failed(2);
    decommission("2").succeeded();
    assertThat(replicas(2)).isZero();
    expectRows(2);
    assertThat(nodes()).contains("2 decommissioned");
    cluster.stop(List.of(2));
    expectRows(1);
  }

  private void dieAndComeBack() throws Exception {
    cluster.start(List.of(5));
    cluster.kill(3);
    cluster.await("node 3 is replaced", Duration.ofSeconds(150), () -> replicas(3) == 0);
    expectRows(4);
    cluster.start(List.of(3));
    expectRows(3);

    cluster.kill(3);
    Files.move(cluster.data(3), directory.resolve("lost"));
    cluster.start(List.of(3));
    expectRows(3);
    assertThat(nodes()).as("a wiped node is a new one").contains("3 retired");
    cluster.await(
        "the retired node has no replicas", Duration.ofSeconds(60), () -> replicas(3) == 0);
  }

  private Program.Result decommission(String node) throws Exception {
    return cluster.massif(
        "node", "decommission", node, "--rpc", cluster.rpc(1), "--timeout", "PT2M");
  }

  private List<String> nodes() throws Exception {
    return cluster.massif("node", "list", "--rpc", cluster.rpc(1)).succeeded().lines().toList();
  }

  /// The third column of the list has a range's nodes, and a star behind the leaseholder.
  private long replicas(int node) throws Exception {
    return cluster
        .massif("range", "list", "--rpc", cluster.rpc(1))
        .succeeded()
        .lines()
        .skip(1)
        .flatMap(line -> Stream.of(line.strip().split("\\s+", -1)[2].split(",", -1)))
        .filter(replica -> replica.matches("n" + node + "\\*?"))
        .count();
  }

  private void expectRows(int node) throws SQLException {
    assertThat(cluster.query(node, "SELECT count(*), sum(n) FROM moved"))
        .isEqualTo("5000|12502500");
  }
}
