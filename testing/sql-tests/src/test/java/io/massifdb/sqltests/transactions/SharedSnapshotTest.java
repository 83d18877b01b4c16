package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// `pg_export_snapshot()` on one node and SET TRANSACTION SNAPSHOT on another.
@Timeout(30)
class SharedSnapshotTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  private static final String BEGIN = "BEGIN ISOLATION LEVEL REPEATABLE READ";

  private Connection exporter;
  private Connection importer;
  private Connection other;

  @BeforeEach
  void connect() throws SQLException {
    exporter = CLUSTER.connect(0);
    importer = CLUSTER.connect(1);
    other = CLUSTER.connect(0);
  }

  @AfterEach
  void disconnect() throws SQLException {
    exporter.close();
    importer.close();
    other.close();
  }

  @Test
  void rowsAndCatalogAreTheExportersEvenAfterItsEnd() throws SQLException {
    create("kept");
    run(exporter, BEGIN + ", READ ONLY");
    String snapshot = export(exporter);
    run(other, "UPDATE kept SET v = 11 WHERE id = 1", "CREATE TABLE later (id int)");
    run(importer, BEGIN, set(snapshot));
    run(exporter, "COMMIT");
    run(other, "DROP TABLE kept");
    run(importer, "LOCK TABLE kept IN ACCESS SHARE MODE NOWAIT", "SET flow_min_rows = 0");
    assertThat(rows(importer, "SELECT sum(v) FROM kept")).containsExactly("30");
    assertThat(rows(importer, "SELECT to_regclass('later') IS NULL")).containsExactly("t");
    run(other, BEGIN, set(export(importer)));
    assertThat(rows(other, "SELECT v FROM kept ORDER BY id")).containsExactly("10", "20");
  }

  @Test
  void theExportersOwnChangesAreNotPartOfIt() throws SQLException {
    create("own");
    run(exporter, "BEGIN", "UPDATE own SET v = 11 WHERE id = 1");
    run(importer, "BEGIN", set(export(exporter)));
    run(exporter, "UPDATE own SET v = 21 WHERE id = 2", "COMMIT");
    assertThat(rows(importer, "SELECT v FROM own ORDER BY id")).containsExactly("10", "20");
    assertThat(rows(other, "SELECT v FROM own ORDER BY id")).containsExactly("11", "21");
  }

  @Test
  void onlyAtReadCommittedTheExporterMovesOn() throws SQLException {
    create("pinned");
    for (String begin : List.of("BEGIN", BEGIN)) {
      run(exporter, begin);
      String snapshot = export(exporter);
      run(other, "UPDATE pinned SET v = v + 1 WHERE id = 1");
      assertThat(export(exporter)).isEqualTo(snapshot);
      assertRefused(exporter, "UPDATE pinned SET v = 0 WHERE id = 1", "40001");
    }
    run(exporter, "BEGIN ISOLATION LEVEL READ COMMITTED");
    String snapshot = export(exporter);
    run(other, "UPDATE pinned SET v = 99 WHERE id = 1");
    assertThat(rows(exporter, "SELECT v FROM pinned WHERE id = 1")).containsExactly("99");
    run(importer, BEGIN, set(snapshot));
    assertThat(rows(importer, "SELECT v FROM pinned WHERE id = 1")).containsExactly("12");
  }

  @Test
  void anExportersDdlLosesNoConcurrentWrite() throws SQLException {
    create("altered");
    String alter = "ALTER TABLE altered ALTER COLUMN v TYPE text USING v::text";
    run(exporter, "BEGIN");
    export(exporter);
    run(other, "INSERT INTO altered VALUES (3, 30)");
    assertRefused(exporter, alter + "; COMMIT", "40001");
    run(exporter, "BEGIN");
    String snapshot = export(exporter);
    run(exporter, alter);
    assertThat(export(exporter)).isEqualTo(snapshot);
    run(exporter, "COMMIT");
    assertThat(rows(other, "SELECT v FROM altered ORDER BY id")).containsExactly("10", "20", "30");
  }

  @Test
  void aCatalogOlderThanTheSnapshotIsNotExported() throws SQLException {
    run(exporter, BEGIN, "SELECT count(*) FROM pg_namespace");
    run(other, "CREATE SCHEMA meanwhile");
    assertRefused(exporter, "SELECT pg_export_snapshot()", "40001");
    // SET ROLE leases the catalog too, but leaves the next query free to be run again.
    run(exporter, BEGIN, "SET LOCAL ROLE massif");
    run(other, "DROP SCHEMA meanwhile");
    run(importer, BEGIN, "SET LOCAL ROLE massif", set(export(exporter)));
    for (Connection each : List.of(exporter, importer)) {
      assertThat(rows(each, "SELECT 1 FROM pg_namespace WHERE nspname = 'meanwhile'")).isEmpty();
    }
  }

  @Test
  void privilegesAreTodays() throws SQLException {
    create("secret");
    run(other, "CREATE ROLE clerk LOGIN", "GRANT SELECT ON secret TO clerk");
    run(exporter, BEGIN);
    try (Connection clerk = CLUSTER.connect(1, "clerk", "massif")) {
      run(clerk, BEGIN, set(export(exporter)));
      assertThat(rows(clerk, "SELECT count(*) FROM secret")).containsExactly("2");
      run(other, "REVOKE SELECT ON secret FROM clerk");
      assertRefused(clerk, "SELECT count(*) FROM secret", "42501");
    }
  }

  @Test
  void aRevokedRoleCannotLockATableFromThePast() throws SQLException {
    create("guarded");
    run(other, "CREATE ROLE former LOGIN", "GRANT ALL ON guarded TO former");
    run(exporter, BEGIN);
    try (Connection former = CLUSTER.connect(1, "former", "massif")) {
      run(former, BEGIN, set(export(exporter)));
      run(other, "REVOKE ALL ON guarded FROM former");
      assertRefused(former, "LOCK TABLE guarded", "42501");
    }
  }

  @Test
  void misuseIsRefused() throws SQLException {
    create("refused");
    run(other, "CREATE DATABASE elsewhere");
    run(exporter, BEGIN);
    String snapshot = export(exporter);
    String untimed = snapshot.substring(0, snapshot.lastIndexOf('-') + 1);
    String unknownNode = snapshot.replaceFirst("-\\w+", "-7FFF");
    for (String bad :
        List.of(
            "",
            "nonsense",
            "00000003-0000001B-1",
            untimed + "0",
            untimed + "7FFFFFFFFFFFFFFF",
            untimed + "FFFFFFFFFFFFFFFF",
            unknownNode)) {
      assertRefused(importer, BEGIN + "; " + set(bad), "22023");
    }
    String set = set(snapshot);
    assertRefused(importer, BEGIN + "; SELECT 1; " + set, "25001");
    assertRefused(importer, BEGIN + "; SAVEPOINT s; " + set, "25001");
    assertRefused(importer, BEGIN + "; " + set + "; " + set, "25001");
    assertRefused(importer, BEGIN + "; " + set + "; SET TRANSACTION READ WRITE", "25001");
    assertRefused(importer, BEGIN + "; " + set + "; DELETE FROM refused", "25006");
    assertRefused(importer, BEGIN + "; " + set + " AS OF SYSTEM TIME '-1s'", "0A000");
    assertRefused(importer, "BEGIN ISOLATION LEVEL READ COMMITTED; " + set, "0A000");
    assertRefused(importer, "BEGIN; SAVEPOINT s; SELECT pg_export_snapshot()", "25001");
    try (Connection elsewhere = CLUSTER.connect(1, "massif", "elsewhere")) {
      assertRefused(elsewhere, BEGIN + "; " + set, "0A000");
    }
    run(exporter, "COMMIT");
    assertRefused(importer, BEGIN + "; " + set, "22023");
    assertRefused(exporter, BEGIN + "; " + set, "22023");
    run(importer, "DELETE FROM refused"); // no refusal has left the session read-only
  }

  private void create(String table) throws SQLException {
    run(
        other,
        "CREATE TABLE " + table + " (id int PRIMARY KEY, v int)",
        "INSERT INTO " + table + " VALUES (1, 10), (2, 20)");
  }

  private static String export(Connection connection) throws SQLException {
    return rows(connection, "SELECT pg_export_snapshot()").getFirst();
  }

  private static String set(String snapshot) {
    return "SET TRANSACTION SNAPSHOT '" + snapshot + "'";
  }

  /// Also ends the failed transaction.
  private static void assertRefused(Connection connection, String sql, String state)
      throws SQLException {
    assertThatThrownBy(() -> run(connection, sql), "%s", sql)
        .isInstanceOfSatisfying(
            SQLException.class,
            e -> assertThat(e.getSQLState()).as("%s: %s", sql, e).isEqualTo(state));
    run(connection, "ROLLBACK");
  }
}
