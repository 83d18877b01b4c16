package io.massifdb.server;

import static io.massifdb.testkit.Await.await;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.cluster.settings.MemberSettings;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.server.process.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The directories of earlier releases stay as they are until their cluster migrates, or until the
/// upgrade is finalized.
@Timeout(120)
@Tag("slow")
class FinalizeTest {
  private static final String NEWEST = Integer.toString(StoreFormat.CURRENT);
  private static final String FINALIZE = "SET CLUSTER SETTING version = '" + NEWEST + "'";

  @TempDir private Path directory;

  @Test
  void oneNodeWaitsWithoutAChangeAMajorityMigratesAndALateNodeFollows() throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-6.zip"), directory);
    Map<Path, Integer> before = stored(1);
    try (TestNodes cluster = Fixtures.stopped(directory)) {
      NodeProcess alone = cluster.launch(1);
      await("the node says why it waits")
          .untilAsserted(() ->
              assertThatThrownBy(() -> cluster.connect(1, "massif").close())
                  .isInstanceOfSatisfying(
                      SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("57P03"))
                  .hasMessageContainingAll(
                      "waits to migrate from format version 6 to 15",
                      "a majority of nodes 1, 2, 3",
                      "no answer comes from nodes 2, 3"));
      alone.close();
      assertThat(stored(1)).isEqualTo(before);

      NodeProcess first = cluster.launch(1);
      var _ = cluster.start(3);
      first.ready().get(90, TimeUnit.SECONDS);
      assertThat(formats()).containsExactly("15", "6", "15");
      try (Connection session = cluster.connect(1, "massif");
          Statement statement = session.createStatement()) {
        statement.execute("CREATE TABLE missed AS SELECT 42 AS n");
        assertThatThrownBy(() -> statement.execute(FINALIZE))
            .hasMessageContaining("node 2 speaks 2-6");
      }

      var _ = cluster.start(2);
      assertThat(formats()).containsOnly("15");
      assertThat(Main.run("node", "finalize", "--rpc", first.rpcAddress())).isZero();
      first.close();
      try (Connection session = cluster.connect(2, "massif");
          ResultSet row = session.createStatement().executeQuery("TABLE missed")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getInt(1)).isEqualTo(42);
      }
    }
  }

  /// The files of a node, apart from its audit log.
  private Map<Path, Integer> stored(int node) throws IOException {
    Path data = directory.resolve("node" + node);
    Map<Path, Integer> files = FixtureTest.contents(data);
    files.keySet().removeIf(file -> file.startsWith(data.resolve("audit")));
    return files;
  }

  @Test
  void anOfflineNodeLearnsOfTheFinalizingAfterwards() throws Exception {
    Fixtures.unpack(Path.of("src/test/resources/fixtures/version-15.zip"), directory);
    try (TestNodes cluster = Fixtures.start(directory);
        Connection session = cluster.connect(1, "massif");
        Statement statement = session.createStatement()) {
      assertThat(cluster.node(2).version().awaitsFinalizing()).isTrue();
      assertThat(formats()).containsOnly("15");
      List<String> newer =
          List.of(
              "CREATE EXTENSION fuzzystrmatch",
              "CREATE TABLE extents (c pg_catalog.cube)",
              "CREATE TABLE lists (a int[]); CREATE INDEX ON lists USING gin (a"
                  + " pg_catalog.gin__int_ops)");
      for (String sql : newer) {
        assertThatThrownBy(() -> statement.execute(sql)).hasMessageContaining("this definition of");
      }

      cluster.process(3).close();
      statement.execute(FINALIZE);
      statement.execute(newer.getFirst());
      statement.execute("SET CLUSTER SETTING drain.timeout = '9s'");
      // Node 2 has acknowledged that write, so it has marked its directory before.
      assertThat(formats()).containsExactly(NEWEST, NEWEST, "15");

      NodeProcess back = cluster.start(3);
      assertThat(formats()).containsOnly(NEWEST);
      assertThat(requireNonNull(back.node()).settings().get(MemberSettings.DRAIN_TIMEOUT))
          .hasSeconds(9);
    }
  }

  private List<String> formats() throws IOException {
    List<String> formats = new ArrayList<>();
    for (int node = 1; node <= Fixtures.NODES; node++) {
      formats.add(Files.readString(directory.resolve("node" + node).resolve("format")).strip());
    }
    return formats;
  }
}
