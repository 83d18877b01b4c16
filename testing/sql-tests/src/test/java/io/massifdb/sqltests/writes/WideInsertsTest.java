package io.massifdb.sqltests.writes;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Rows that their table widens are computed and written in parts, which changes no result.
@Tag("slow")
class WideInsertsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  private static final int ROWS = 120;

  /// Makes 100 kB of each row that has a text.
  private static final String WIDENED = "w text GENERATED ALWAYS AS (repeat(s, 100000)) STORED";

  @ParameterizedTest
  @ValueSource(strings = {"s char(100000)", "s text, " + WIDENED})
  void aBatchStoresEveryRow(String columns) throws SQLException {
    try (Connection connection = create(columns)) {
      insertBatch(connection, i -> i);
      assertThat(rows(connection, "SELECT count(*) FROM t WHERE octet_length(t::text) > 100000"))
          .containsExactly(String.valueOf(ROWS - 1));
    }
  }

  @Test
  void aDuplicateInALaterPortionFailsItsOwnStatement() throws SQLException {
    try (Connection connection = create("s text, " + WIDENED)) {
      assertThatThrownBy(() -> insertBatch(connection, i -> i == 110 ? 5 : i))
          .hasMessageContaining("Batch entry 110 ")
          .hasMessageContaining("duplicate key");
      assertThat(rows(connection, "SELECT count(*) FROM t")).containsExactly("0");
    }
  }

  @Test
  void aRowMayReferToOneInALaterPart() throws SQLException {
    try (Connection connection = create("s text, next int REFERENCES t, " + WIDENED)) {
      String insert = "INSERT INTO t SELECT g, 'a', %d FROM generate_series(1, 60) g RETURNING id";
      assertThatThrownBy(() -> rows(connection, insert.formatted(61)))
          .hasMessageContaining("violates foreign key");
      assertThat(rows(connection, insert.formatted(60))).hasSize(60).startsWith("1").endsWith("60");
    }
  }

  private static Connection create(String columns) throws SQLException {
    Connection connection = CLUSTER.connect(0);
    run(
        connection,
        "DROP TABLE IF EXISTS t",
        "CREATE TABLE t (id int PRIMARY KEY, " + columns + ")");
    return connection;
  }

  /// The first row stays narrow, so it tells nothing about the size of the others.
  private static void insertBatch(Connection connection, IntUnaryOperator id) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?, ?)")) {
      for (int i = 0; i < ROWS; i++) {
        insert.setInt(1, id.applyAsInt(i));
        insert.setString(2, i == 0 ? null : "a");
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }
}
