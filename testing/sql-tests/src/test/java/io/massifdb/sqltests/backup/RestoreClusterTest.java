package io.massifdb.sqltests.backup;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Every kind of object comes back whole in another cluster.
@Timeout(120)
@Tag("slow")
class RestoreClusterTest {
  @RegisterExtension static final TestCluster SOURCE = new TestCluster(3);
  @RegisterExtension static final TestCluster TARGET = new TestCluster(1);

  private static final Path FIXTURES = Path.of("../../server/src/test/fixtures");

  /// Beyond the fixture's: ids in keys, arrays and domains, and the state of other features.
  private static final List<String> MORE =
      List.of(
          "CREATE DOMAIN watched AS regclass CHECK (VALUE <> 'accounts'::regclass)",
          "CREATE TYPE pointer AS (relation regclass, feeling mood)",
          "CREATE TABLE pointers (r regclass PRIMARY KEY, who regrole, place regnamespace,"
              + " kinds regtype[], p pointer, w watched)",
          "CREATE UNIQUE INDEX ON pointers (who) INCLUDE (kinds, p)",
          "INSERT INTO pointers VALUES ('shop.orders', 'alice', 'shop', '{mood,mood[],int}',"
              + " ROW('jobs', 'calm'), 'jobs'), ('pg_class', NULL, 'public', NULL, NULL, NULL),"
              + " ('accounts_upper', NULL, NULL, '{}', NULL, NULL)",
          "CREATE UNIQUE INDEX ON keyless (line, n) WHERE n > 1",
          "CREATE INDEX ON keyless (n DESC)",
          "CREATE INDEX ON every_type (a_int2) INCLUDE (a_enums, a_composite)",
          "CREATE PUBLICATION filtered FOR TABLE jobs (id) WHERE (id > 5)",
          "CREATE PUBLICATION whole FOR TABLES IN SCHEMA shop",
          "ALTER TABLE documents REPLICA IDENTITY FULL",
          "ALTER ROLE alice IN DATABASE other SET work_mem = '8MB'",
          "SET CLUSTER SETTING restore.concurrency = 3",
          "CREATE TABLE rooms (hotel int PRIMARY KEY) PARTITION BY LIST (hotel)"
              + " WITH (tenant_group = 'hotels')",
          "CREATE TABLE rooms_1 PARTITION OF rooms FOR VALUES IN (1)",
          "CREATE TABLE rooms_rest PARTITION OF rooms DEFAULT",
          "INSERT INTO rooms VALUES (1), (2)",
          "CREATE TEMPORARY TABLE fleeting (a int)",
          "CREATE DATABASE defined");

  private static final List<String> READS =
      List.of(
          "SELECT * FROM pointers ORDER BY r::text",
          "SELECT who FROM pointers WHERE r = 'shop.orders'::regclass",
          "SELECT r FROM pointers WHERE who = 'alice'::regrole",
          "SELECT * FROM pg_publication_tables ORDER BY 1, 2, 3",
          "SELECT relreplident FROM pg_class WHERE relname = 'documents'",
          "SELECT datname, pg_get_userbyid(setrole), setconfig FROM pg_db_role_setting"
              + " JOIN pg_database d ON d.oid = setdatabase ORDER BY 1, 2",
          "SELECT hotel, reloptions FROM rooms, pg_class WHERE relname = 'rooms' ORDER BY 1",
          "SHOW CLUSTER SETTING drain.timeout",
          "SHOW CLUSTER SETTING restore.concurrency",
          "SELECT last_value, is_called FROM tickets");

  @TempDir Path folder;

  @Test
  void aClusterIsRestoredIntoANewOne() throws Exception {
    String uri = "'" + folder.resolve("backups") + "'";
    try (Connection source = SOURCE.connect(0);
        Connection target = TARGET.connect(0)) {
      fill(source);
      run(source, "BACKUP INTO " + uri);
      run(source, Files.readString(FIXTURES.resolve("history.sql")));
      runScript(source, Files.readString(FIXTURES.resolve("large.sql")));
      run(source, "BACKUP INTO LATEST IN " + uri);

      assertThat(rows(target, "SHOW BACKUPS IN " + uri)).hasSize(1);
      assertThat(rows(target, "SHOW BACKUP FROM LATEST IN " + uri + " WITH check_files"))
          .isNotEmpty();

      for (String kind : List.of("database", "schema", "role")) {
        run(target, "CREATE " + kind + " early");
        assertThatThrownBy(() -> run(target, "RESTORE FROM LATEST IN " + uri))
            .hasMessageContaining("has " + kind + " \"early\"");
        run(target, "DROP " + kind + " early");
      }
      // The node now holds hidden keys that the backup's rows have too.
      run(target, "CREATE TABLE early (a int)", "INSERT INTO early VALUES (1)");
      assertThatThrownBy(() -> run(target, "RESTORE FROM LATEST IN " + uri))
          .hasMessageContaining("has table \"public.early\"");
      run(target, "DROP TABLE early", "SELECT lo_create(5)");
      assertThatThrownBy(() -> run(target, "RESTORE FROM LATEST IN " + uri))
          .hasMessageContaining("has large objects in database \"massif\"");
      run(target, "SELECT lo_unlink(5)", "RESTORE FROM LATEST IN " + uri);

      for (String query : reads()) {
        assertThat(rows(target, query)).as(query).isEqualTo(rows(source, query));
      }
      assertThat(rows(source, "SELECT subname FROM pg_subscription")).containsExactly("follower");
      assertThat(rows(target, "SELECT subname FROM pg_subscription")).isEmpty();
      String oid = "SELECT 'accounts'::regclass::oid";
      assertThat(rows(target, oid)).isNotEqualTo(rows(source, oid));
      assertThat(rows(target, "SELECT relname FROM pg_class WHERE relname = 'fleeting'")).isEmpty();
      try (Connection german = TARGET.connect(0, "massif", "german")) {
        assertThat(rows(german, "SELECT word FROM words WHERE word < 'c' ORDER BY word"))
            .containsExactly("Äpfel", "birne");
      }
      compareDefinitions();
      compareDumps();
      use(target);
    }
  }

  private static void fill(Connection source) throws SQLException, IOException {
    String[] parts = Files.readString(FIXTURES.resolve("objects.sql")).split("\\\\connect \\w+");
    runScript(source, parts[0]);
    run(source, MORE.toArray(String[]::new));
    try (Connection german = SOURCE.connect(0, "massif", "german");
        Connection other = SOURCE.connect(0, "massif", "other");
        Connection defined = SOURCE.connect(0, "massif", "defined")) {
      runScript(german, parts[1]);
      runScript(other, parts[2]);
      run(other, "SELECT lo_from_bytea(0, 'elsewhere')");
      defined.setAutoCommit(false);
      run(defined, Files.readString(Path.of("src/test/resources/postgresql/definition-texts.sql")));
      defined.commit();
    }
  }

  /// Without schedules, which are not restored.
  private static void runScript(Connection connection, String script) throws SQLException {
    for (String statement : script.split(";\n", -1)) {
      if (!statement.contains("CREATE SCHEDULE")) {
        run(connection, statement);
      }
    }
  }

  private static List<String> reads() throws IOException {
    return Stream.concat(
            Files.readAllLines(FIXTURES.resolve("reads.sql")).stream()
                .filter(line -> line.startsWith("SELECT") && !line.contains(":past"))
                .filter(line -> !line.contains("FROM late") && !line.contains("massif_jobs"))
                // A restored database must not read the slot of the original.
                .filter(line -> !line.contains("FROM pg_subscription"))
                // A restored row has a ctid of its own, which a view must show too.
                .map(line -> line.replace("address::text", "address = places.ctid"))
                .map(line -> line.replace("(SELECT name FROM towns WHERE ctid = place)", "place")),
            READS.stream())
        .toList();
  }

  private static void compareDefinitions() throws SQLException {
    try (Connection source = SOURCE.connect(0, "massif", "defined");
        Connection target = TARGET.connect(0, "massif", "defined")) {
      for (String query :
          List.of(
              "SELECT viewname, definition FROM pg_views WHERE viewname ~ '^v[0-9]' ORDER BY 1",
              "SELECT adrelid::regclass::text, adnum, pg_get_expr(adbin, adrelid) FROM pg_attrdef"
                  + " ORDER BY 1, 2",
              "SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint ORDER BY 1, 2",
              "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY 1")) {
        assertThat(rows(target, query)).as(query).isNotEmpty().isEqualTo(rows(source, query));
      }
    }
  }

  private void compareDumps() throws Exception {
    // Older versions cannot dump the fixture's virtual generated column.
    Optional<Path> program = ThrowawayPostgres.program("pg_dump", 18);
    if (program.isPresent()) {
      for (String database : List.of("massif", "other", "defined")) {
        assertThat(dump(program.get(), TARGET, database))
            .hasSizeGreaterThan(20)
            .containsExactlyElementsOf(dump(program.get(), SOURCE, database));
      }
    }
  }

  /// Without comments, and without the random word of each dump.
  private List<String> dump(Path program, TestCluster cluster, String database) throws Exception {
    Path file = folder.resolve("dump");
    String port = Integer.toString(cluster.running().sqlPort(0));
    Process process =
        new ProcessBuilder(
                program.toString(),
                "-h",
                "127.0.0.1",
                "-p",
                port,
                "-U",
                "massif",
                "-C",
                "--no-subscriptions",
                database)
            .redirectErrorStream(true)
            .redirectOutput(file.toFile())
            .start();
    assertThat(process.waitFor()).as(Files.readString(file)).isZero();
    return Files.readAllLines(file).stream()
        .filter(line -> !line.startsWith("--") && !line.contains("restrict "))
        .toList();
  }

  private static void use(Connection target) throws SQLException {
    assertThat(
            rows(
                target,
                "CHECK TABLE every_type, accounts, shop.orders, keyless, rekeyed, documents, jobs,"
                    + " truncated, totals, pointers"))
        .isEmpty();
    assertThat(rows(target, "SELECT reltuples FROM pg_class WHERE relname = 'jobs'"))
        .containsExactly("50");
    run(
        target,
        "INSERT INTO keyless SELECT 'new', g FROM generate_series(2, 41) g",
        "CREATE INDEX ON rekeyed (note)",
        "ALTER TYPE mood ADD VALUE 'later'",
        "UPDATE every_type SET a_enums = a_enums || 'later'::mood WHERE id = 1",
        "DELETE FROM accounts WHERE id = 10",
        "ALTER TABLE accounts RENAME balance TO cents",
        "REFRESH MATERIALIZED VIEW totals");
    assertThat(rows(target, "SELECT count(*) FROM keyless")).containsExactly("43");
    assertThat(rows(target, "SELECT a_enums FROM every_type WHERE id = 1"))
        .containsExactly("{sad,happy,later}");
    assertThat(rows(target, "SELECT * FROM shop.orders WHERE account = 10")).isEmpty();
    assertThat(
            rows(
                target,
                "INSERT INTO shop.orders (account) VALUES (5) RETURNING id > 30, number > 30"))
        .containsExactly("t|t");
    assertThatThrownBy(() -> run(target, "INSERT INTO pointers (r, w) VALUES ('jobs', 'accounts')"))
        .hasMessageContaining("watched_check");
    assertThatThrownBy(() -> run(target, "ALTER TABLE accounts DROP cents"))
        .hasMessageContaining("view rich");
    assertThat(rows(target, "CHECK TABLE keyless, rekeyed, every_type")).isEmpty();
  }
}
