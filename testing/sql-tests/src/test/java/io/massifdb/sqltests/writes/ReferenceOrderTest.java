package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// One part of a statement references a key that another part removes.
class ReferenceOrderTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  @Test
  void aLaterPartCannotCascadeToANewReference() throws SQLException {
    try (Connection sql = CLUSTER.connect(0)) {
      run(
          sql,
          "CREATE TABLE p (id int PRIMARY KEY)",
          "CREATE TABLE c (id int PRIMARY KEY, p int REFERENCES p ON DELETE CASCADE, v int)",
          "INSERT INTO p VALUES (1), (2)",
          "INSERT INTO c VALUES (1, 1), (2, 2)");
      String with = "WITH d AS (DELETE FROM p WHERE id = 1 RETURNING id) ";
      for (String body :
          List.of(
              "INSERT INTO c VALUES (3, 1)",
              "INSERT INTO c SELECT i, 1 FROM generate_series(3, 400) i",
              "UPDATE c SET p = 1",
              "INSERT INTO c VALUES (2, 2) ON CONFLICT (id) DO UPDATE SET p = 1")) {
        assertThatThrownBy(() -> run(sql, with + body), body)
            .isInstanceOfSatisfying(
                SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23503"));
      }
      // A reference that stays as it is needs no check.
      run(sql, with + "UPDATE c SET v = 7");
      assertThat(rows(sql, "TABLE c")).containsExactly("2|2|7");
      // Here the deletion comes first, and so does its cascade.
      run(sql, "WITH d AS (DELETE FROM p RETURNING id) INSERT INTO c SELECT 5, id FROM d");
      assertThat(rows(sql, "TABLE c")).isEmpty();
    }
  }
}
