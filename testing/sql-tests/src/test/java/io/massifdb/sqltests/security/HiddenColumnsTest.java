package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a view leaves out stays unseen, where PostgreSQL would take the statement and we do not.
class HiddenColumnsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @BeforeAll
  static void define() throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      run(
          one,
          "CREATE TABLE t (a int, secret text)",
          "INSERT INTO t VALUES (1, 'hidden')",
          "CREATE VIEW whole AS SELECT * FROM t",
          "CREATE VIEW v AS SELECT a FROM whole");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE v SET a = a FROM (SELECT 1 AS z) secret RETURNING secret",
        "UPDATE v SET a = a RETURNING (SELECT secret::text FROM (SELECT 1 AS z) secret)",
        "WITH secret AS (SELECT 1 AS z) DELETE FROM v USING secret RETURNING secret",
        "UPDATE v SET a = a FROM LATERAL (SELECT 1 AS z) secret RETURNING secret"
      })
  void aWholeRowDoesNotBecomeTheColumnOfItsName(String sql) throws SQLException {
    try (Connection one = CLUSTER.connect(0)) {
      one.setAutoCommit(false);
      try (ResultSet returned = one.createStatement().executeQuery(sql)) {
        assertThat(returned.next()).isTrue();
        assertThat(returned.getString(1)).isEqualTo("(1)");
      }
      one.rollback();
    }
  }
}
