package io.massifdb.sqltests.ddl;

import static io.massifdb.sqltests.TestCluster.awaitLockWait;
import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What the recorded script `inheritance` cannot show: several sessions, and our own features.
@Timeout(60)
class InheritanceTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  @Test
  void aPlanOfAnotherNodeFindsANewChild() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(one, "CREATE TABLE a (id int PRIMARY KEY, v int)", "INSERT INTO a VALUES (1, 0)");
      String bump = "UPDATE a SET v = v + 1 WHERE id = 1";
      run(other, bump, bump, "SELECT v FROM a WHERE id = 1");
      run(one, "CREATE TABLE a1 () INHERITS (a)", "INSERT INTO a1 VALUES (1, 10)");
      run(other, bump);
      run(one, "CREATE TABLE a2 () INHERITS (a1)", "INSERT INTO a2 VALUES (1, 20)");
      run(other, bump);
      assertThat(rows(other, "SELECT v FROM a WHERE id = 1")).containsExactly("4", "12", "21");
    }
  }

  @Test
  void aStatementOnTheParentLocksTheHeirs() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1)) {
      run(one, "CREATE TABLE b (id int)", "CREATE TABLE b1 () INHERITS (b)");
      run(one, "BEGIN", "INSERT INTO b VALUES (1)", "SELECT FROM ONLY b");
      run(other, "SET lock_timeout = 200", "TRUNCATE b1");
      run(one, "SELECT FROM b");
      for (String change :
          new String[] {
            "DROP TABLE b1", "ALTER TABLE b1 NO INHERIT b", "CREATE TABLE b2 () INHERITS (b1)"
          }) {
        assertThatThrownBy(() -> run(other, change)).hasMessageContaining("lock timeout");
      }
      run(one, "COMMIT");
    }
  }

  @Test
  void aWaitingUpdateTestsTheChildsRowAgain() throws Exception {
    try (Connection one = CLUSTER.connect(0);
        Connection other = CLUSTER.connect(1);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      run(
          one,
          "CREATE TABLE c (id int, v int)",
          "CREATE TABLE c1 (k int PRIMARY KEY, note text) INHERITS (c)",
          "CREATE TABLE ids AS SELECT 1 AS n",
          "INSERT INTO c1 VALUES (1, 0, 5, 'old')",
          "BEGIN",
          "UPDATE c1 SET v = 10, note = 'new'");
      Future<?> waiting =
          threads.submit(() -> {
            run(
                other,
                "BEGIN ISOLATION LEVEL READ COMMITTED",
                "UPDATE c SET v = v + 1 FROM ids WHERE id = n",
                "COMMIT");
            return "done";
          });
      try (Connection watcher = CLUSTER.connect(0)) {
        awaitLockWait(watcher, waiting);
      }
      run(one, "COMMIT");
      waiting.get();
      assertThat(rows(one, "TABLE c1")).containsExactly("1|11|5|new");
    }
  }

  @Test
  void noStatementTakesAnHeirOutOfShape() throws SQLException {
    try (Connection sql = CLUSTER.connect(0)) {
      run(
          sql,
          "CREATE FUNCTION one() RETURNS int IMMUTABLE RETURN 1",
          "CREATE TABLE e (id int, g int GENERATED ALWAYS AS (2) STORED)",
          "CREATE TABLE e1 (g int GENERATED ALWAYS AS (one()) STORED) INHERITS (e)",
          "CREATE FUNCTION index_heir() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN CREATE INDEX ON"
              + " e1 (id); RETURN new; END'",
          "CREATE TRIGGER t BEFORE INSERT OR UPDATE ON e FOR EACH ROW EXECUTE FUNCTION"
              + " index_heir()",
          "INSERT INTO e VALUES (1)");
      assertThatThrownBy(() -> run(sql, "UPDATE e SET id = 2"))
          .hasMessageContaining("is being used by active queries");
      assertThatThrownBy(() -> run(sql, "DROP FUNCTION one CASCADE"))
          .hasMessageContaining("cannot drop inherited column");
    }
  }

  @Test
  void localReadsAndChecksConcernOneTable() throws SQLException {
    try (Connection sql = CLUSTER.connect(0)) {
      run(
          sql,
          "CREATE TABLE d (id int PRIMARY KEY, u int UNIQUE DEFERRABLE, CHECK (id < 5) NO INHERIT)"
              + " WITH (local_reads = true)",
          "CREATE TABLE d1 () INHERITS (d)",
          "INSERT INTO d VALUES (1, 1)",
          "INSERT INTO d1 VALUES (1, 1), (9, 1)");
      assertThat(rows(sql, "SELECT count(*) FROM d")).containsExactly("3");
      run(sql, "UPDATE d SET u = 2", "DELETE FROM d1 WHERE id = 1");
      assertThat(rows(sql, "TABLE d")).containsExactly("1|2", "9|2");
      assertThat(rows(sql, "CHECK TABLE d")).isEmpty();
      assertThatThrownBy(() -> run(sql, "CREATE TEMP TABLE d2 () INHERITS (d)"))
          .hasMessageContaining("cannot inherit from permanent");
    }
  }
}
