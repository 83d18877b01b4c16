package io.massifdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// One slot reads the transactions from before, across and after the finalizing of an upgrade.
@Timeout(60)
class UpgradedStreamTest {
  @Test
  void journalsBeginWithTheFirstTransactionAfterwards(@TempDir Path directory) throws Exception {
    FixtureCluster.unpack(Path.of("src/test/resources/fixtures/version-6.zip"), directory);
    try (FixtureCluster cluster = FixtureCluster.start(directory);
        Connection session = cluster.connect(0, "massif");
        Connection other = cluster.connect(0, "massif");
        Statement admin = session.createStatement();
        Statement across = other.createStatement()) {
      admin.execute(
          """
          CREATE TABLE streamed (id int PRIMARY KEY) PARTITION BY LIST (id);
          CREATE TABLE rest PARTITION OF streamed DEFAULT;
          CREATE PUBLICATION up FOR TABLE streamed WITH (publish_via_partition_root)
          """);
      admin.execute("SELECT pg_create_logical_replication_slot('up', 'pgoutput')");
      // Without a journal, the rows before and after a rewrite are compared.
      admin.execute(
          """
          CREATE TABLE up_key (id int PRIMARY KEY); CREATE TABLE up_none (id int, v int);
          INSERT INTO up_key VALUES (1), (2); INSERT INTO up_none VALUES (1, 1), (2, 2)
          """);
      admin.execute("ALTER PUBLICATION up ADD TABLE up_key, up_none");
      admin.execute("DELETE FROM up_key WHERE id = 1; ALTER TABLE up_key ALTER id TYPE bigint");
      admin.execute(
          """
          TRUNCATE up_none; INSERT INTO up_none VALUES (3, 3); ALTER TABLE up_none ALTER v TYPE text
          """);
      admin.execute(
          """
          BEGIN; TRUNCATE streamed; CREATE TABLE ninth PARTITION OF streamed FOR VALUES IN (9);
          INSERT INTO streamed VALUES (1); COMMIT
          """);
      across.execute("BEGIN; UPDATE streamed SET id = 2");
      admin.execute("SET CLUSTER SETTING version = '10'");
      across.execute("UPDATE streamed SET id = 3; COMMIT");
      across.execute("BEGIN; UPDATE streamed SET id = 4; UPDATE streamed SET id = 5; COMMIT");

      try (ResultSet kinds =
          admin.executeQuery(
              """
              SELECT string_agg(chr(get_byte(data, 0)), '') FROM pg_logical_slot_get_binary_changes(
                'up', NULL, NULL, 'proto_version', '1', 'publication_names', 'up')
              """)) {
        assertThat(kinds.next()).isTrue();
        assertThat(kinds.getString(1).replace("R", ""))
            .isEqualTo("BDC" + "BTIC" + "BTIC" + "BDIC" + "BUUC");
      }
    }
  }
}
