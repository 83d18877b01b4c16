package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The key under which the rows lie goes by a cascade, or changes beside other actions.
class KeyRemovalTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);
  private Connection c;

  @BeforeEach
  void connect() throws SQLException {
    c = CLUSTER.connect(0);
    run(c, "DROP SCHEMA IF EXISTS public, o CASCADE", "CREATE SCHEMA public", "CREATE SCHEMA o");
  }

  @AfterEach
  void close() throws SQLException {
    c.close();
  }

  private void assertRows(String... expected) throws SQLException {
    assertThat(rows(c, "TABLE t")).containsExactlyInAnyOrder(expected);
    assertThat(rows(c, "CHECK TABLE t")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CREATE DOMAIN o.d int | o.d DEFAULT 1 | SCHEMA o",
        "CREATE DOMAIN d int | d DEFAULT 1 | DOMAIN d",
        "CREATE TABLE r (x int) | r DEFAULT ROW(1) | TABLE r",
        "CREATE EXTENSION citext | citext DEFAULT 'a' | EXTENSION citext",
        "CREATE ROLE u; CREATE DOMAIN d int; ALTER DOMAIN d OWNER TO u | d DEFAULT 1 | OWNED BY u",
        "CREATE FUNCTION f(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1' | int GENERATED"
            + " ALWAYS AS (f(a)) STORED | FUNCTION f"
      })
  void aCascadeKeepsTheRows(String setUp, String column, String object) throws SQLException {
    run(
        c,
        setUp,
        "CREATE TABLE t (a int UNIQUE, id " + column + ", PRIMARY KEY (id, a))",
        "INSERT INTO t VALUES (10), (20)",
        "DROP " + object + " CASCADE");
    assertRows("10", "20");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "ALTER a TYPE text, ALTER id TYPE numeric USING id + a; 11|10; primary key",
        "ALTER id TYPE bigint USING a, ALTER a TYPE bigint USING id; 10|1; primary key",
        "DROP id, ADD n int DEFAULT 7, ALTER n SET DEFAULT 8; 10|7; row number",
        "ALTER id TYPE text, DROP CONSTRAINT t_pkey; 1|10; row number",
        "ADD UNIQUE (a, id), DROP CONSTRAINT t_pkey; 1|10; row number"
      })
  void actionsWorkAsOne(String actions, String row, String storedBy) throws SQLException {
    run(
        c,
        "CREATE TABLE t (id int PRIMARY KEY, a int UNIQUE)",
        "INSERT INTO t VALUES (1, 10)",
        "ALTER TABLE t " + actions);
    assertRows(row);
    assertThat(rows(c, "SELECT stored_by FROM massif_internal.massif_storage_keys"))
        .containsExactly(storedBy);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", ADD PRIMARY KEY (a)"})
  void allForeignKeysGoWithTheKey(String more) throws SQLException {
    run(
        c,
        "CREATE TABLE t (id int PRIMARY KEY, a int REFERENCES t, b int REFERENCES t)",
        "ALTER TABLE t DROP CONSTRAINT t_pkey CASCADE" + more);
    assertThat(rows(c, "SELECT conname FROM pg_constraint WHERE contype = 'f'")).isEmpty();
  }
}
