package io.massifdb.sqltests.transactions;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Cursors and portals show the rows of the moment at which they were opened.
class CursorSnapshotsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(2);

  private static final String RESET = "UPDATE t SET n = 100";

  @BeforeAll
  static void create() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(one, "CREATE TABLE t (id int PRIMARY KEY, n int)");
      run(one, "INSERT INTO t SELECT generate_series(1, 40), 100");
      run(one, "ALTER TABLE t SPLIT AT VALUES (10), (20), (30)");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"})
  void aCursorDoesNotSeeLaterCommits(String level) throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(one, RESET, "BEGIN ISOLATION LEVEL " + level);
      run(one, "DECLARE scan CURSOR FOR SELECT n FROM t");
      run(one, "DECLARE point CURSOR WITH HOLD FOR SELECT n FROM t WHERE id = 35");
      run(two, "UPDATE t SET n = 7");
      String present = level.equals("READ COMMITTED") ? "7" : "100";
      assertThat(rows(one, "SELECT max(n) FROM t")).containsExactly(present);
      assertThat(rows(one, "FETCH 2 FROM scan")).containsExactly("100", "100");
      assertThat(rows(one, "SELECT max(n) FROM t")).containsExactly(present);
      assertThat(rows(one, "FETCH ALL FROM scan")).hasSize(38).containsOnly("100");
      run(one, "COMMIT");
      assertThat(rows(one, "FETCH ALL FROM point")).containsExactly("100");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"READ COMMITTED", "SERIALIZABLE"})
  void aCursorSeesOnlyEarlierWritesOfItsTransaction(String level) throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(one, RESET, "BEGIN ISOLATION LEVEL " + level, "UPDATE t SET n = 1");
      run(one, "DECLARE c CURSOR FOR SELECT n FROM t UNION ALL SELECT n FROM t WHERE id = 35");
      run(one, "UPDATE t SET n = 2", "DELETE FROM t WHERE id > 30");
      assertThat(rows(one, "FETCH ALL FROM c")).hasSize(41).containsOnly("1");
      assertThat(rows(one, "SELECT count(*), max(n) FROM t")).containsExactly("30|2");
      run(one, "ROLLBACK");
    }
  }

  @Test
  void aPortalFetchedInPartsKeepsItsSnapshot() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1);
        PreparedStatement query =
            one.prepareStatement("SELECT n FROM t UNION ALL SELECT n FROM t")) {
      run(one, RESET);
      one.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      one.setAutoCommit(false);
      query.setFetchSize(3);
      int count = 0;
      try (ResultSet result = query.executeQuery()) {
        while (result.next()) {
          assertThat(result.getInt(1)).isEqualTo(100);
          if (count++ == 0) {
            run(two, "UPDATE t SET n = 7");
            run(one, "UPDATE t SET n = n + 1 WHERE id > 30");
          }
        }
      }
      one.commit();
      assertThat(count).isEqualTo(80);
      assertThat(rows(two, "SELECT min(n), max(n) FROM t")).containsExactly("7|8");
    }
  }

  @Test
  void aLockingCursorReadsTheNewestRow() throws SQLException {
    try (Connection one = CLUSTER.connect(0);
        Connection two = CLUSTER.connect(1)) {
      run(one, RESET, "BEGIN ISOLATION LEVEL READ COMMITTED");
      run(one, "DECLARE c CURSOR FOR SELECT n FROM t WHERE id = 1 FOR UPDATE");
      run(two, "UPDATE t SET n = 7");
      assertThat(rows(one, "FETCH ALL FROM c")).containsExactly("7");
      run(one, "COMMIT");
    }
  }
}
