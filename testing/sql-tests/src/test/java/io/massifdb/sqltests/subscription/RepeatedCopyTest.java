package io.massifdb.sqltests.subscription;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A copy into a table that has rows from an earlier one neither doubles nor removes a row.
@Timeout(180)
@Tag("slow")
class RepeatedCopyTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final String ADD = "INSERT INTO t VALUES (5, '{}'), (NULL, NULL)";

  private static SubscriptionPair pair(String name) throws SQLException {
    try (Connection admin = CLUSTER.connect(0)) {
      run(admin, "CREATE DATABASE " + name + "_source", "CREATE DATABASE " + name);
    }
    return new SubscriptionPair(
        name,
        "postgresql://massif@127.0.0.1:%d/%s_source".formatted(CLUSTER.running().sqlPort(0), name),
        CLUSTER.connect(0, "massif", name + "_source"),
        CLUSTER.connect(0, "massif", name));
  }

  @Test
  void aTableThatComesBackGetsOnlyTheRowsThatItLacks() throws Exception {
    try (SubscriptionPair pair = pair("returns")) {
      pair.both("CREATE TABLE t (n numeric, j json)", "CREATE TABLE bare ()");
      run(pair.source(), ADD, "INSERT INTO bare DEFAULT VALUES");
      pair.subscribe("FOR TABLE t, bare", "");

      String moment = rows(pair.target(), "SELECT massif_cluster_time()").getFirst();
      run(pair.target(), "DROP TABLE t", "RESTORE TABLE t AS OF SYSTEM TIME '" + moment + "'");
      pair.alter("DISABLE");
      run(pair.source(), ADD);
      pair.alter("ENABLE");
      pair.alter("REFRESH PUBLICATION");
      pair.assertSame("t");

      run(pair.source(), "CREATE PUBLICATION nothing");
      pair.alter("SET PUBLICATION nothing");
      pair.both("ALTER TABLE t RENAME TO u");
      run(pair.source(), "INSERT INTO u TABLE u", "INSERT INTO bare DEFAULT VALUES");
      pair.alter("ADD PUBLICATION p");
      pair.assertSame("u", "bare");

      run(pair.target(), "DROP SUBSCRIPTION returns");
      run(
          pair.source(),
          "DROP PUBLICATION p",
          "INSERT INTO u SELECT g % 5000 FROM generate_series(1, 10000) g");
      pair.subscribe("FOR TABLE u, bare", "");
      pair.assertSame("u", "bare");
    }
  }

  @Test
  void otherRowsStopTheCopyUntilTheTableIsEmptied() throws Exception {
    try (SubscriptionPair pair = pair("refuses")) {
      pair.both("CREATE TABLE t (n numeric, j json)");
      run(pair.source(), ADD, "CREATE PUBLICATION nothing");
      run(pair.target(), "INSERT INTO t VALUES (9)");
      pair.subscribe("FOR TABLE t", "");
      assertThat(rows(pair.target(), "SELECT n FROM t ORDER BY 1")).hasSize(3).startsWith("5", "9");

      pair.alter("SET PUBLICATION nothing");
      pair.alter("SET PUBLICATION p");
      String progress =
          "SELECT apply_lag IS NULL, latest_end_lsn IS NULL FROM pg_stat_subscription";
      assertThat(rows(pair.target(), progress)).containsExactly("t|t");
      assertThat(pair.awaitError("55000", "last_error")).contains("\"public.t\" again");
      assertThat(rows(pair.target(), "SELECT n FROM t ORDER BY 1")).hasSize(3).startsWith("5", "9");
      run(pair.target(), "TRUNCATE t");
      pair.assertSame("t");
    }
  }

  @Test
  void theRowsOfAPartitionAreKnownUnderEachName() throws Exception {
    try (SubscriptionPair pair = pair("trees")) {
      pair.both(
          "CREATE TABLE t (n numeric, j json) PARTITION BY LIST (n)",
          "CREATE TABLE five PARTITION OF t FOR VALUES IN (5)",
          "CREATE TABLE rest PARTITION OF t DEFAULT");
      run(pair.source(), ADD);
      pair.subscribe("FOR ALL TABLES WITH (publish_via_partition_root)", "");
      pair.both("ALTER TABLE t DETACH PARTITION five");
      pair.alter("REFRESH PUBLICATION");
      pair.assertSame("t", "five");
      for (boolean viaRoot : new boolean[] {false, true}) {
        run(
            pair.source(),
            "ALTER PUBLICATION p SET (publish_via_partition_root = " + viaRoot + ")");
        pair.alter("REFRESH PUBLICATION");
        pair.assertSame("t", "five");
      }
    }
  }
}
