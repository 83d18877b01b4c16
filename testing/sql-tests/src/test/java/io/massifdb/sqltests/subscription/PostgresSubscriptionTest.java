package io.massifdb.sqltests.subscription;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.massifdb.sqltests.TestCluster;
import io.massifdb.testkit.ThrowawayPostgres;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A database subscribes to a real PostgreSQL 15.
@Timeout(240)
@Tag("slow")
class PostgresSubscriptionTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static ThrowawayPostgres postgres;

  @BeforeAll
  static void start() throws SQLException {
    postgres = ThrowawayPostgres.start().orElse(null);
    assumeTrue(postgres != null, "SKIPPED: needs PostgreSQL 15");
    try (Connection admin = source("massif")) {
      run(admin, "ALTER SYSTEM SET wal_level = logical");
    }
    postgres.kill();
    postgres.restart();
  }

  @AfterAll
  static void stop() {
    if (postgres != null) {
      postgres.close();
    }
  }

  private static Connection source(String database) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/" + database, "massif", "");
  }

  private static SubscriptionPair pair(String name) throws SQLException {
    try (Connection there = source("massif");
        Connection here = CLUSTER.connect(0)) {
      run(there, "CREATE DATABASE " + name);
      run(here, "CREATE DATABASE " + name);
    }
    return new SubscriptionPair(
        name,
        "host=127.0.0.1 port=%d user=massif dbname=%s".formatted(postgres.port(), name),
        source(name),
        CLUSTER.connect(0, "massif", name));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void valuesArriveExactly(boolean binary) throws Exception {
    try (SubscriptionPair pair = pair("values_" + binary)) {
      pair.both(
          "CREATE EXTENSION citext",
          "CREATE TYPE mood AS ENUM ('low', 'high')",
          "CREATE TYPE couple AS (a int, b text)",
          "CREATE DOMAIN amount AS numeric(10, 2) CHECK (VALUE >= 0)",
          "CREATE TABLE t (id citext PRIMARY KEY, big text, d date, i interval, f float8, m mood,"
              + " ms mood[], c couple, a amount, b bytea, z timestamptz, p char(3))",
          "CREATE TABLE heap (LIKE t)",
          "ALTER TABLE heap REPLICA IDENTITY FULL",
          "CREATE TYPE nest AS (m mood, ms mood[], c couple, t citext, a amount)",
          "CREATE TABLE nests (id int PRIMARY KEY, n nest, ns nest[])",
          "CREATE TABLE bare ()",
          "ALTER TABLE bare REPLICA IDENTITY FULL",
          "CREATE TABLE ranks (id int PRIMARY KEY, place int UNIQUE DEFERRABLE)");
      String insert =
          "INSERT INTO %s SELECT '%s' || g %% %d, repeat('é', 3000), '2020-02-03', '-1 day -2"
              + " hours', 0.1::float8 + 0.2, 'low', '{low,high}', '(,)', 1.5, '\\x00ff', now(), 'a'"
              + " FROM generate_series(1, 4) g";
      run(
          pair.source(),
          "ALTER DATABASE " + pair.name() + " SET DateStyle = 'SQL, DMY'",
          "ALTER DATABASE " + pair.name() + " SET IntervalStyle = sql_standard",
          "ALTER DATABASE " + pair.name() + " SET extra_float_digits = -3",
          "ALTER TABLE t ALTER big SET STORAGE EXTERNAL",
          "ALTER TABLE heap ALTER big SET STORAGE EXTERNAL",
          insert.formatted("t", "Copied", 9),
          insert.formatted("heap", "Copied", 2),
          "INSERT INTO bare SELECT FROM generate_series(1, 3)",
          "INSERT INTO ranks VALUES (1, 1), (2, 2), (3, 3)");
      pair.subscribe("FOR ALL TABLES", "WITH (binary = " + binary + ")");
      run(
          pair.source(),
          insert.formatted("t", "Streamed", 9),
          insert.formatted("heap", "Streamed", 2),
          "INSERT INTO nests VALUES (1, ROW('high', '{low}', '(1,b)', 'Ab', 2))",
          "UPDATE nests SET ns = ARRAY[n]",
          "UPDATE t SET m = 'high'",
          "INSERT INTO bare SELECT FROM generate_series(1, 2)",
          "DELETE FROM bare WHERE ctid = '(0,1)'",
          "UPDATE t SET id = upper(id) WHERE id = 'copied1'",
          "UPDATE heap SET c = NULL WHERE ctid = '(0,1)'",
          "DELETE FROM heap WHERE ctid IN ('(0,2)', '(0,5)')",
          "UPDATE ranks SET id = id + 10, place = place + 1");
      pair.assertSame("t", "heap", "ranks", "bare", "nests");
    }
  }

  @Test
  void filtersColumnListsAndPartitionsAreHonored() throws Exception {
    try (SubscriptionPair pair = pair("shapes")) {
      run(
          pair.source(),
          "CREATE TABLE t (id int PRIMARY KEY, hidden text, v int)",
          "INSERT INTO t SELECT g, 'h', g FROM generate_series(1, 9) g",
          "CREATE TABLE parts (id int, k int, PRIMARY KEY (id, k)) PARTITION BY RANGE (k)",
          "CREATE TABLE low PARTITION OF parts FOR VALUES FROM (0) TO (5)",
          "CREATE TABLE high PARTITION OF parts DEFAULT",
          "INSERT INTO parts VALUES (1, 1), (2, 7)",
          "CREATE PUBLICATION other FOR TABLE t (id, v) WHERE (id = 9), low");
      run(
          pair.target(),
          "CREATE TABLE t (v bigint, note text DEFAULT 'local', id int PRIMARY KEY)",
          "CREATE TABLE parts (id int, k int, PRIMARY KEY (id, k)) PARTITION BY LIST (k)",
          "CREATE TABLE one PARTITION OF parts FOR VALUES IN (1)",
          "CREATE TABLE rest PARTITION OF parts DEFAULT");
      pair.subscribe(
          "FOR TABLE t (id, v) WHERE (id < 3), parts WITH (publish_via_partition_root)", ", other");
      run(
          pair.source(),
          "UPDATE t SET v = -v",
          "UPDATE t SET id = 0 WHERE id = 5",
          "UPDATE t SET id = 20 WHERE id = 2",
          "UPDATE parts SET k = k + 1");
      pair.assertSame("parts");
      assertThat(rows(pair.target(), "TABLE t ORDER BY id"))
          .containsExactly("-5|local|0", "-1|local|1", "-9|local|9");
    }
  }

  /// An idle PostgreSQL stays at the position that the slot has confirmed.
  @Test
  void theSlotStaysBehindUntilNewTablesAreCopied() throws Exception {
    try (SubscriptionPair pair = pair("awaits")) {
      pair.both("CREATE TABLE early (n int)", "CREATE TABLE late (n int)");
      run(
          pair.source(),
          "INSERT INTO early VALUES (1)",
          "INSERT INTO late VALUES (1)",
          "CREATE PUBLICATION p FOR TABLE early",
          "CREATE PUBLICATION q FOR TABLE late");
      run(
          pair.target(),
          "CREATE SUBSCRIPTION awaits CONNECTION '%s' PUBLICATION p WITH (enabled = false)"
              .formatted(pair.conninfo()));
      String behind =
          "SELECT confirmed_flush_lsn < pg_current_wal_lsn() FROM pg_replication_slots"
              + " WHERE slot_name = 'awaits'";
      assertThat(rows(pair.source(), behind)).containsExactly("t");
      pair.alter("ENABLE");
      pair.assertSame("early");
      pair.alter("ADD PUBLICATION q");
      pair.assertSame("late");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachSideReadsTimesInItsOwnZone(boolean binary) throws Exception {
    try (SubscriptionPair pair = pair("zones_" + binary)) {
      run(
          pair.source(),
          "ALTER DATABASE " + pair.name() + " SET TimeZone = 'America/New_York'",
          "CREATE TABLE t (a timestamptz PRIMARY KEY, b timestamp)",
          "INSERT INTO t VALUES ('2024-01-02 12:00:00.26+00')");
      run(
          pair.target(),
          "ALTER DATABASE " + pair.name() + " SET TimeZone = 'Asia/Tokyo'",
          "SET TimeZone = 'UTC'",
          "CREATE TABLE t (a timestamp(1) PRIMARY KEY, b timestamptz)");
      pair.subscribe("FOR TABLE t", "WITH (binary = " + binary + ")");
      run(pair.source(), "UPDATE t SET b = '2024-01-02 12:00'");
      pair.catchUp();
      assertThat(rows(pair.target(), "TABLE t"))
          .containsExactly("2024-01-02 07:00:00.3|2024-01-02 03:00:00+00");
    }
  }

  /// After a crash, the slot has forgotten what was confirmed since its last checkpoint.
  @Test
  void aCrashOfThePublisherRepeatsNothing() throws Exception {
    SubscriptionPair before = pair("crashes");
    before.both("CREATE TABLE log (n int)");
    before.subscribe("FOR TABLE log", "");
    run(before.source(), "INSERT INTO log SELECT generate_series(1, 100)");
    before.assertSame("log");
    before.source().close();
    postgres.kill();
    before.awaitError("08006", "last_error");
    postgres.restart();
    try (SubscriptionPair after =
        new SubscriptionPair("crashes", before.conninfo(), source("crashes"), before.target())) {
      run(after.source(), "INSERT INTO log VALUES (0)");
      after.assertSame("log");
    }
  }
}
