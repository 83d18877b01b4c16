package io.massifdb.distribution.processes;

import static io.massifdb.distribution.harness.Cluster.FOUNDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Cluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// The space of dropped tables and indexes is given back, and nothing else with it.
@Tag("long")
@Tag("nodes")
class DroppedSpaceIT {
  @Test
  void isGivenBack(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    try (Cluster cluster =
        new Cluster(directory, Map.of("MASSIF_LOG", "INFO"), "--insecure", "--gc-ttl", "PT2S")) {
      cluster.found();
      cluster.query(
          1,
          "CREATE TABLE big (id int PRIMARY KEY, n int, t text); CREATE TABLE stays (id int PRIMARY"
              + " KEY, n int)");
      cluster.query(
          1,
          "INSERT INTO big SELECT i, i % 10, repeat('x', 100) FROM generate_series(1, 20000) AS"
              + " g(i)");
      cluster.query(2, "INSERT INTO stays SELECT i, i FROM generate_series(1, 1000) AS g(i)");
      cluster.query(2, "CREATE INDEX big_n ON big (n); CREATE INDEX stays_n ON stays (n)");
      long before = givenBack(cluster);
      cluster.query(3, "DROP INDEX stays_n");
      cluster.query(3, "DROP TABLE big");
      cluster.await(
          "space is given back", Duration.ofSeconds(60), () -> givenBack(cluster) >= before + 2);

      cluster.stop(FOUNDERS);
      cluster.start(FOUNDERS);
      assertThat(cluster.query(1, "SELECT count(*), sum(n) FROM stays")).isEqualTo("1000|500500");
      cluster.query(1, "CREATE TABLE big (id int PRIMARY KEY)");
      assertThat(cluster.query(2, "SELECT count(*) FROM big")).isEqualTo("0");
      cluster.stop(FOUNDERS);
    }
  }

  /// Whichever node leads the system range logs it.
  private static long givenBack(Cluster cluster) throws IOException {
    return cluster
        .logs()
        .lines()
        .filter(it -> it.contains("reclaimed the space of dropped data"))
        .count();
  }
}
