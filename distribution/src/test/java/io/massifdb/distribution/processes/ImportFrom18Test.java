package io.massifdb.distribution.processes;

import static io.massifdb.testkit.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Program;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `massif import` and subscriptions beside PostgreSQL 18.
@Tag("slow")
class ImportFrom18Test extends ImportFromNewerVersion {
  ImportFrom18Test() {
    super(18);
  }

  @Test
  void noTableIsPublishedWhoseWritesWouldThenFail() throws Exception {
    source.sql("massif", "CREATE DATABASE harm");
    source.sql(
        "harm",
        """
        CREATE TABLE stored (a int NOT NULL, b int GENERATED ALWAYS AS (a + 1) STORED);
        CREATE TABLE virtual (a int, b int GENERATED ALWAYS AS (a + 1) VIRTUAL);
        CREATE TABLE keyless (LIKE stored INCLUDING ALL);
        CREATE TABLE keyed (LIKE stored INCLUDING ALL, PRIMARY KEY (b));
        CREATE TABLE covered (LIKE stored INCLUDING ALL, PRIMARY KEY (a) INCLUDE (b));
        ALTER TABLE stored REPLICA IDENTITY FULL; ALTER TABLE virtual REPLICA IDENTITY FULL;
        INSERT INTO stored VALUES (1); INSERT INTO covered VALUES (1)\
        """);
    assertThat(String.join("\n", blockers(run("harm"))))
        .contains("public.stored has a generated column", "public.virtual has a generated column")
        .contains("public.keyless has no replica identity", "public.keyed has a generated column")
        .doesNotContain("IDENTITY FULL", "covered");

    source.sql(
        "harm",
        """
        DROP TABLE virtual, keyless, keyed; CREATE UNIQUE INDEX by_a ON stored (a);
        ALTER TABLE stored REPLICA IDENTITY USING INDEX by_a\
        """);
    run("harm").succeeded();
    source.sql("harm", "UPDATE stored SET a = 5; UPDATE covered SET a = 7");
    run("harm", "--cut-over").succeeded();
    assertThat(target("harm", "TABLE stored UNION ALL TABLE covered ORDER BY 1"))
        .isEqualTo("5|6\n7|8");
  }

  @Test
  void embeddingsArriveAndFollowTheSource() throws Exception {
    source.sql("massif", "CREATE DATABASE embedded");
    source.sql(
        "embedded",
        """
        CREATE SCHEMA ext; CREATE EXTENSION vector SCHEMA ext;
        CREATE TABLE item (id int PRIMARY KEY, e ext.vector(1536), h ext.halfvec(2) DEFAULT '[0.1,-0]',
          many ext.vector(1)[] DEFAULT '{[1e-40],NULL}', sparse ext.sparsevec(5));
        INSERT INTO item (id, e) SELECT i, array_agg(sin(i * d)) FROM generate_series(1, 20) i,
          generate_series(1, 1536) d GROUP BY i;
        CREATE VIEW near AS SELECT id FROM item ORDER BY h OPERATOR(ext.<=>) '[1,1]', id LIMIT 1\
        """);
    assertThat(String.join("\n", blockers(run("embedded", "--check"))))
        .contains("type \"ext.sparsevec\" is not supported");

    source.sql("embedded", "ALTER TABLE item DROP sparse");
    run("embedded").succeeded();
    // The source does not send the large embedding again when another column changes.
    source.sql("embedded", "UPDATE item SET h = '[2,2]' WHERE id = 7");
    source.sql("embedded", "UPDATE item SET e = ext.l2_normalize(e) WHERE id = 8");
    String digest = "SELECT md5(string_agg(item::text, '' ORDER BY id)), (TABLE near) FROM item";
    String expected = source.sql("embedded", digest);
    run("embedded", "--cut-over").succeeded();
    assertThat(target("embedded", digest)).isEqualTo(expected).endsWith("|7");
  }

  @Test
  void placesAndIntegerListsArriveAndFollowTheSource() throws Exception {
    source.sql("massif", "CREATE DATABASE placed");
    source.sql(
        "placed",
        """
        CREATE EXTENSION earthdistance CASCADE; CREATE EXTENSION intarray;
        CREATE EXTENSION tablefunc; CREATE EXTENSION fuzzystrmatch;
        GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA public TO pg_monitor;
        CREATE TABLE site (extent cube PRIMARY KEY, place earth, tags int[], wanted query_int, name text);
        CREATE INDEX ON site USING gist (place); CREATE INDEX ON site USING gin (tags gin__int_ops);
        CREATE INDEX ON site (dmetaphone(name));
        INSERT INTO site SELECT cube(i, 0.1), ll_to_earth(i, i), ARRAY[i, 1], '1&!2', 'n' || i
          FROM generate_series(1, 20) i;
        CREATE VIEW near AS SELECT tags + 7 AS tags FROM site
          WHERE earth_box(ll_to_earth(3, 3), 9) @> place AND tags @> '{1}' AND tags @@ wanted;
        CREATE VIEW pivot AS SELECT * FROM crosstab('VALUES (1, 1, 5)') AS t (a int, b int)\
        """);
    run("placed").succeeded();
    source.sql("placed", "UPDATE site SET tags = tags | 9, extent = cube(extent, 1)");
    String digest =
        "SELECT md5(string_agg(site::text, '' ORDER BY extent)), (SELECT b FROM pivot), (TABLE"
            + " near) FROM site";
    String expected = source.sql("placed", digest);
    run("placed", "--cut-over").succeeded();
    assertThat(target("placed", digest)).isEqualTo(expected).endsWith("|5|{1,3,9,7}");
  }

  /// PostgreSQL publishes to MassifDB, which publishes the same rows back to a second database.
  @Test
  void embeddingsAreStreamedInBothDirections() throws Exception {
    streamEmbeddings(/* binary= */ false);
    streamEmbeddings(/* binary= */ true);
  }

  private void streamEmbeddings(boolean binary) throws Exception {
    String first = "first_" + binary;
    String last = "last_" + binary;
    String schema =
        """
        CREATE EXTENSION vector; CREATE PUBLICATION p FOR ALL TABLES;
        CREATE TABLE t (e vector(2) PRIMARY KEY, h halfvec, many vector[])\
        """;
    String subscribe =
        "CREATE SUBSCRIPTION s CONNECTION 'host=127.0.0.1 port=%d user=massif dbname=%s'"
            + " PUBLICATION p WITH (binary = %s)";
    source.sql("massif", "CREATE DATABASE " + first);
    source.sql("massif", "CREATE DATABASE " + last);
    target("massif", "CREATE DATABASE " + first);
    source.sql(first, schema + "; INSERT INTO t VALUES ('[0.1,-0]', '[0.1]', '{[1],[2]}')");
    source.sql(last, schema);
    target(first, schema);
    target(first, subscribe.formatted(source.port(), first, binary));
    source.sql(last, subscribe.formatted(cluster.sqlPort(0), first, binary));
    try {
      await("the row arrives").until(() -> !source.sql(last, "TABLE t").isEmpty());
      source.sql(first, "INSERT INTO t SELECT e + e, h || h, many FROM t");
      source.sql(first, "UPDATE t SET e = e * '[3,1]', many = many || e");
      String rows = "TABLE t ORDER BY e";
      String expected = source.sql(first, rows);
      await("the changes arrive").until(() -> source.sql(last, rows).equals(expected));
    } finally {
      source.sql(last, "DROP SUBSCRIPTION s");
      target(first, "DROP SUBSCRIPTION s");
    }
  }

  @Test
  void newerPropertiesAreNamedByTheirColumns() throws Exception {
    source.sql(
        "massif",
        "CREATE DATABASE ruled TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'de' ICU_RULES '&z"
            + " < a'");
    source.sql("ruled", "CREATE COLLATION own (provider = icu, locale = 'de', rules = '&z < a')");
    assertThat(String.join("\n", blockers(run("ruled", "--check"))))
        .contains("pg_database.daticurules", "pg_collation.collicurules");
  }

  @Test
  void newerConstraintsArriveWithTheRowsThatTheyTolerate() throws Exception {
    source.sql("massif", "CREATE DATABASE timed");
    source.sql(
        "timed",
        """
        CREATE EXTENSION btree_gist;
        CREATE TABLE price (item int CONSTRAINT given NOT NULL, valid int4range, note text,
          PRIMARY KEY (item, valid WITHOUT OVERLAPS)) PARTITION BY LIST (item);
        CREATE TABLE price1 PARTITION OF price DEFAULT;
        CREATE TABLE offer (id int PRIMARY KEY CONSTRAINT lax CHECK (id > 0) NOT ENFORCED,
          item int, valid int4range, FOREIGN KEY (item, PERIOD valid) REFERENCES price);
        INSERT INTO price VALUES (1, '[0,10)'), (1, '[10,20)'), (2, '[0,10)');
        INSERT INTO offer VALUES (-1, 1, '[5,15)');
        ALTER TABLE price ADD CONSTRAINT noted NOT NULL note NOT VALID;
        COMMENT ON CONSTRAINT noted ON price IS 'from now on'\
        """);
    run("timed").succeeded();
    source.sql(
        "timed",
        """
        UPDATE price SET valid = '[10,15)', note = 'cut' WHERE valid @> 10;
        INSERT INTO price VALUES (1, '[15,30)', 'new'); DELETE FROM price WHERE item = 2\
        """);
    run("timed", "--cut-over").succeeded();
    assertThat(target("timed", "SELECT valid, note IS NULL FROM price ORDER BY 1"))
        .isEqualTo("[0,10)|t\n[10,15)|f\n[15,30)|f");
    assertThat(target("timed", "SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint"))
        .contains("noted|NOT NULL note NOT VALID", "lax|CHECK ((id > 0)) NOT ENFORCED")
        .contains("price1_pkey|PRIMARY KEY (item, valid WITHOUT OVERLAPS)", "PERIOD valid");
  }

  @Test
  void theReportSaysWhenTheSourceNeedsATargetAt18() throws Exception {
    source.sql("massif", "CREATE DATABASE watched");
    source.sql(
        "watched",
        """
        CREATE VIEW unused AS SELECT indexrelname, last_idx_scan FROM pg_stat_user_indexes;
        CREATE FUNCTION reads() RETURNS numeric LANGUAGE sql AS 'SELECT sum(reads) FROM pg_stat_io'\
        """);
    assertThat(String.join("\n", blockers(run("watched", "--check"))))
        .contains("use last_idx_scan, pg_stat_io, which", "sql.postgresql_version = '18'");
    atVersion18(() -> run("watched", "--check").succeeded());
  }

  /// A lock at the target holds the copy for longer than any of the limits.
  @Test
  void theSourcesTimeoutsDoNotEndTheImport() throws Exception {
    source.sql("massif", "CREATE DATABASE hasty");
    source.sql("hasty", "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)");
    source.sql("massif", "ALTER DATABASE hasty SET transaction_timeout = '1s'");
    source.sql("massif", "ALTER ROLE mover IN DATABASE hasty SET idle_session_timeout = '1s'");
    source.sql("massif", "ALTER SYSTEM SET idle_replication_slot_timeout = '3s'");
    source.sql("massif", "SELECT pg_reload_conf()");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    FutureTask<Program.Result> command = new FutureTask<>(() -> run(out, "hasty", "--cut-over"));
    try (Connection writer = ImportSource.connect(source.port(), "hasty");
        Statement open = writer.createStatement()) {
      // The slot is not created before this transaction ends.
      open.execute("SET transaction_timeout = 0");
      open.execute("BEGIN; INSERT INTO t VALUES (2)");
      Thread.ofPlatform().daemon().start(command);
      await("the import subscribes")
          .until(() -> out.toString(UTF_8).contains("Subscribing") || command.isDone());
      try (Connection holder = ImportSource.connect(cluster.sqlPort(0), "hasty");
          Statement lock = holder.createStatement()) {
        lock.execute("SET transaction_timeout = 0");
        lock.execute("BEGIN; LOCK t IN SHARE MODE");
        Thread.sleep(1500);
        open.execute("COMMIT");
        Thread.sleep(5000);
        source.sql("massif", "CHECKPOINT");
        assertThat(out.toString(UTF_8)).doesNotContain("Copied 1 table");
      }
      assertThat(command.get().succeeded())
          .contains("idle_replication_slot_timeout is 3s", "1 table, 2 rows")
          .doesNotContain("Trying again", "tries again");
    } finally {
      source.sql("massif", "ALTER SYSTEM RESET idle_replication_slot_timeout");
      source.sql("massif", "SELECT pg_reload_conf()");
    }
  }

  @Test
  void aSubscriptionCopiesPublishedGeneratedColumns() throws Exception {
    source.sql("massif", "CREATE DATABASE sent");
    source.sql(
        "sent",
        """
        CREATE TABLE t (a int PRIMARY KEY, b int GENERATED ALWAYS AS (a + 1) STORED); INSERT INTO t VALUES (1);
        CREATE PUBLICATION p FOR TABLE t WITH (publish_generated_columns = stored)\
        """);
    target("massif", "CREATE DATABASE sent");
    target("sent", "CREATE TABLE t (a int PRIMARY KEY, b int)");
    target(
        "sent",
        "CREATE SUBSCRIPTION s CONNECTION 'host=127.0.0.1 port=%s user=massif dbname=sent' PUBLICATION p"
            .formatted(source.port()));
    await("the row arrives").until(() -> target("sent", "TABLE t").equals("1|2"));
    source.sql("sent", "UPDATE t SET a = 5");
    await("the update arrives").until(() -> target("sent", "TABLE t").equals("5|6"));
    target("sent", "DROP SUBSCRIPTION s");
  }
}
