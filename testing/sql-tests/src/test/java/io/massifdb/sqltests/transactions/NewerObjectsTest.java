package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/// A transaction uses objects that another session has created after its snapshot.
class NewerObjectsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final String READ_ONLY = "SERIALIZABLE READ ONLY";
  private static int schemas;

  private Connection user;
  private Connection other;

  @BeforeEach
  void connect() throws SQLException {
    user = CLUSTER.connect(1);
    other = CLUSTER.connect(2);
    String schema = "s" + ++schemas;
    run(other, "CREATE SCHEMA " + schema, "SET search_path = " + schema);
    run(user, "SET search_path = " + schema, "SET repeat_transactions = off");
    run(
        other,
        "CREATE TABLE seen (n int); INSERT INTO seen VALUES (1)",
        "CREATE TABLE unseen (id int PRIMARY KEY, n int); INSERT INTO unseen VALUES (1, 1)");
  }

  @AfterEach
  void close() throws SQLException {
    user.close();
    other.close();
  }

  private void takeSnapshot(String level) throws SQLException {
    run(user, "BEGIN ISOLATION LEVEL " + level);
    assertThat(rows(user, "SELECT n FROM seen")).containsExactly("1");
    assertThat(rows(user, "SELECT to_regclass('shelf') IS NULL FROM pg_class LIMIT 1"))
        .containsExactly("t");
  }

  private void fails(String state, String sql) {
    assertThatThrownBy(() -> run(user, sql))
        .isInstanceOfSatisfying(
            SQLException.class,
            it -> assertThat(it.getSQLState()).as(it.getMessage()).isEqualTo(state));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ"})
  void aNewTableCanBeReadAndWritten(String level) throws SQLException {
    takeSnapshot(level);
    run(user, "INSERT INTO unseen VALUES (2, 2)");
    run(other, "CREATE TABLE shelf (id serial PRIMARY KEY, name text UNIQUE)");
    assertThat(rows(user, "SELECT count(*) FROM shelf")).containsExactly("0");
    run(user, "INSERT INTO shelf (name) VALUES ('first')", "COMMIT");
    assertThat(rows(other, "SELECT name FROM shelf")).containsExactly("first");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ"})
  void commandsFindANewTable(String level) throws Exception {
    takeSnapshot(level);
    run(other, "CREATE TABLE copied (n int)");
    var copy = user.unwrap(PGConnection.class).getCopyAPI();
    assertThat(copy.copyIn("COPY copied FROM STDIN", new StringReader("1\n"))).isEqualTo(1);
    run(other, "CREATE TABLE locked (n int)");
    run(user, "LOCK TABLE locked");
    run(other, "CREATE TABLE altered (n int)");
    run(user, "ALTER TABLE altered ADD m int", "COMMIT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ", READ_ONLY})
  void otherNewObjectsCanBeUsed(String level) throws SQLException {
    takeSnapshot(level);
    run(other, "CREATE TYPE mood AS ENUM ('calm')");
    assertThat(rows(user, "SELECT 'calm'::mood")).containsExactly("calm");
    run(other, "CREATE FUNCTION twice(int) RETURNS int LANGUAGE sql RETURN 2 * $1");
    assertThat(rows(user, "SELECT twice(n) FROM seen")).containsExactly("2");
    run(other, "CREATE VIEW shown AS SELECT n FROM seen");
    assertThat(rows(user, "SELECT n FROM shown")).containsExactly("1");
    run(other, "ALTER TABLE unseen ADD extra int NOT NULL DEFAULT 7");
    assertThat(rows(user, "SELECT extra FROM unseen")).containsExactly("7");
    run(other, "CREATE SCHEMA more" + schemas + " CREATE TABLE shelf (n int)");
    assertThat(rows(user, "SELECT * FROM more" + schemas + ".shelf")).isEmpty();
    run(user, "COMMIT");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ"})
  void aNameInATextFindsANewObject(String level) throws SQLException {
    takeSnapshot(level);
    run(other, "CREATE SEQUENCE numbers");
    assertThat(rows(user, "SELECT nextval('numbers') FROM seen")).containsExactly("1");
    run(other, "CREATE TABLE shelf (n int)");
    assertThat(rows(user, "SELECT 'shelf'::regclass")).containsExactly("shelf");
    fails("42P01", "SELECT 'missing'::regclass");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SERIALIZABLE", "REPEATABLE READ", READ_ONLY})
  void aSnapshotThatCannotAdvanceSeesNoRowOfANewTable(String level) throws SQLException {
    takeSnapshot(level);
    run(other, "UPDATE seen SET n = 2; CREATE TABLE shelf (n int); INSERT INTO shelf VALUES (2)");
    assertThat(rows(user, "SELECT n FROM shelf")).isEmpty();
    assertThat(rows(user, "SELECT n FROM seen")).containsExactly("1");
    run(user, "COMMIT");
  }

  @Test
  void aNewSchemaJoinsTheSearchPath() throws SQLException {
    run(user, "SET search_path = later, s" + schemas);
    takeSnapshot("REPEATABLE READ");
    run(other, "CREATE SCHEMA later CREATE TABLE shelf (n int)");
    assertThat(rows(user, "SELECT n FROM shelf")).isEmpty();
  }

  @Test
  void aNewTableKeepsItsPrivileges() throws SQLException {
    String role = "stranger_" + CLUSTER.database();
    run(other, "CREATE ROLE " + role, "GRANT USAGE ON SCHEMA s" + schemas + " TO " + role);
    run(other, "GRANT SELECT ON seen TO " + role);
    run(user, "SET ROLE " + role);
    for (String use : new String[] {"SELECT * FROM %s", "LOCK TABLE %s", "CHECK TABLE %s"}) {
      String table = "for_" + use.substring(0, 4);
      takeSnapshot("REPEATABLE READ");
      run(other, "CREATE TABLE " + table + " (n int)");
      fails("42501", use.formatted(table));
      run(user, "ROLLBACK");
    }
  }

  @Test
  void aSnapshotWhoseReadsHoldAdvancesToTheNewRows() throws SQLException {
    takeSnapshot("SERIALIZABLE");
    run(other, "CREATE TABLE shelf AS SELECT 2 AS n");
    assertThat(rows(user, "SELECT n FROM shelf")).containsExactly("2");
  }

  @Test
  void aWriterThatHasMissedAChangeStillFails() throws SQLException {
    takeSnapshot("SERIALIZABLE");
    run(other, "UPDATE seen SET n = 2; CREATE TABLE shelf (n int)", "SELECT * FROM shelf");
    fails("40001", "INSERT INTO shelf VALUES (1); COMMIT");
  }

  @Test
  void aLoadThatWasUnderWayAtTheSnapshotIsNotSeenInPart() throws SQLException {
    run(
        other,
        "BEGIN",
        "CREATE TABLE shelf AS SELECT g, repeat('x', 200) FROM generate_series(1, 60000) g");
    takeSnapshot("REPEATABLE READ");
    run(other, "COMMIT");
    try {
      assertThat(rows(user, "SELECT count(*) FROM shelf")).containsExactly("0");
    } catch (SQLException e) {
      assertThat(e.getSQLState()).isEqualTo("40001");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE INDEX ON unseen (n)",
        "TRUNCATE unseen",
        "ALTER TABLE unseen ALTER n TYPE text",
        "UPDATE unseen SET n = 5; ALTER TABLE unseen ADD CHECK (n > 1)",
        "DROP TABLE unseen; CREATE TABLE unseen (id int, n int)",
        "ALTER TABLE unseen RENAME TO former; CREATE TABLE unseen (id int, n int)"
      })
  void aCatalogThatIsNotTrueOfTheSnapshotIsRefused(String change) throws SQLException {
    takeSnapshot(READ_ONLY);
    run(other, change, "CREATE TABLE shelf (n int)", "UPDATE seen SET n = 2");
    run(user, "SAVEPOINT s");
    fails("42P01", "SELECT * FROM missing");
    run(user, "ROLLBACK TO s");
    fails("42883", "SELECT missing(1)");
    run(user, "ROLLBACK TO s");
    fails("40001", "SELECT * FROM shelf");
  }

  @Test
  void anExportedSnapshotKeepsItsCatalog() throws SQLException {
    takeSnapshot("REPEATABLE READ");
    run(user, "SELECT pg_export_snapshot()");
    run(other, "CREATE TABLE shelf (n int)");
    fails("42P01", "SELECT * FROM shelf");
  }
}
