package io.massifdb.sqltests.security;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/// The ways to a hidden row that one recorded session cannot try.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RowSecurityTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @BeforeAll
  static void createTable() throws SQLException {
    try (Connection owner = CLUSTER.connect(0)) {
      run(
          owner,
          "CREATE ROLE ann LOGIN",
          "CREATE TABLE doc (k text PRIMARY KEY, who text, n int)",
          "CREATE INDEX ON doc (n)",
          "INSERT INTO doc VALUES ('mine', 'ann', 2), ('secret', 'bob', 1)",
          "GRANT ALL ON doc TO ann",
          "ALTER TABLE doc ENABLE ROW LEVEL SECURITY",
          "CREATE POLICY own ON doc USING (who = current_user)",
          "ALTER TABLE doc SPLIT AT VALUES ('secret')");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT * FROM doc WHERE k = 'secret' FOR UPDATE",
        "SELECT * FROM doc WHERE n = 1 FOR SHARE",
        "SELECT * FROM doc ORDER BY n LIMIT 1 FOR UPDATE SKIP LOCKED",
        "SELECT * FROM doc ORDER BY k DESC LIMIT 1 FOR UPDATE",
        "UPDATE doc SET n = n WHERE k IN ('mine', 'secret')",
        "UPDATE doc SET n = n",
        "DELETE FROM doc WHERE k = 'secret'",
        "MERGE INTO doc USING (VALUES ('secret')) AS s (k) ON doc.k = s.k WHEN MATCHED THEN DELETE"
      })
  void aHiddenRowIsNotLocked(String sql) throws SQLException {
    try (Connection owner = CLUSTER.connect(0);
        Connection ann = CLUSTER.connect(0, "ann", "massif")) {
      run(ann, "BEGIN", sql);
      assertThat(texts(owner, "SELECT k FROM doc WHERE k = 'secret' FOR UPDATE NOWAIT")).hasSize(1);
      run(ann, "ROLLBACK");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT start_key FROM massif_ranges_of('doc') WHERE start_key LIKE '%secret%'",
        "SELECT start_key FROM massif_internal.massif_ranges WHERE start_key LIKE '%736563726574%'"
      })
  void theKeyOfASplitIsHidden(String sql) throws SQLException {
    try (Connection owner = CLUSTER.connect(0);
        Connection ann = CLUSTER.connect(0, "ann", "massif")) {
      assertThat(texts(owner, sql)).hasSize(1);
      assertThat(texts(ann, sql)).isEmpty();
    }
  }

  @Test
  void theKeyOfAConflictIsHidden() throws SQLException {
    try (Connection owner = CLUSTER.connect(0);
        Connection ann = CLUSTER.connect(0, "ann", "massif")) {
      // A row that stays hidden is no conflict, so this one becomes hidden after the read.
      run(owner, "UPDATE doc SET who = 'ann' WHERE k = 'secret'");
      run(
          ann,
          "SET speculative_locks = off",
          "SET repeat_transactions = off",
          "BEGIN",
          "SELECT * FROM doc");
      run(owner, "UPDATE doc SET who = 'bob' WHERE k = 'secret'", "SELECT * FROM doc");
      run(ann, "INSERT INTO doc VALUES ('new', 'ann')");
      assertThatThrownBy(() -> run(ann, "COMMIT"))
          .hasFieldOrPropertyWithValue("SQLState", "40001")
          .hasMessageNotContaining("secret");
      String log = "SELECT c::text FROM massif_internal.massif_contention AS c";
      assertThat(String.join("", texts(owner, log))).contains("secret");
      assertThat(String.join("", texts(ann, log))).doesNotContain("secret");
    }
  }

  @Test
  void copyMeetsThePolicies() throws SQLException, IOException {
    try (Connection ann = CLUSTER.connect(0, "ann", "massif")) {
      CopyManager copy = ann.unwrap(PGConnection.class).getCopyAPI();
      StringWriter rows = new StringWriter();
      copy.copyOut("COPY doc (k) TO STDOUT", rows);
      assertThat(rows).hasToString("mine\n");
      assertThatThrownBy(() -> copy.copyIn("COPY doc (k) FROM STDIN", new StringReader("x\n")))
          .hasFieldOrPropertyWithValue("SQLState", "0A000");
    }
  }

  private static List<String> texts(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<String> texts = new ArrayList<>();
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
      return texts;
    }
  }
}
