package io.massifdb.sqltests.sessions;

import static io.massifdb.sqltests.TestCluster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.sqltests.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/// Commands as drivers send them: with parameters, and with values in binary form.
class BoundCommandsTest {
  @RegisterExtension static final TestCluster CLUSTER = new TestCluster(1);

  /// What PostgreSQL 15 sends for the rows (1, 'é'), (NULL, '').
  private static final byte[] ROWS =
      HexFormat.of()
          .parseHex(
              "5047434f50590aff0d0a000000000000000000"
                  + "0002000000040000000100000002c3a90002ffffffff00000000ffff");

  @Test
  void explainTakesParameters() throws SQLException {
    try (Connection connection = CLUSTER.connect(0);
        PreparedStatement explain =
            connection.prepareStatement("EXPLAIN ANALYZE SELECT * FROM generate_series(1, ?)")) {
      explain.setInt(1, 17);
      assertThat(first(explain)).contains("rows=17 loops=1");
    }
  }

  @Test
  void createTableAsTakesParameters() throws SQLException {
    try (Connection connection = CLUSTER.connect(0);
        PreparedStatement create =
            connection.prepareStatement(
                "CREATE TABLE made AS SELECT * FROM generate_series(1, ?)")) {
      create.setInt(1, 17);
      assertThat(create.executeUpdate()).isEqualTo(17);
    }
  }

  @Test
  void aCursorTakesParametersAndGivesTheFormatThatWasAskedFor() throws SQLException {
    try (Connection connection = CLUSTER.connect(0, "massif", "massif?prepareThreshold=-1");
        PreparedStatement declare =
            connection.prepareStatement("DECLARE c CURSOR WITH HOLD FOR SELECT ? + 1");
        PreparedStatement fetch = connection.prepareStatement("FETCH c");
        PreparedStatement execute = connection.prepareStatement("EXECUTE p")) {
      declare.setInt(1, 1233);
      declare.execute();
      assertThat(first(fetch)).isEqualTo("1234");
      run(connection, "PREPARE p AS SELECT 5678");
      assertThat(first(execute)).isEqualTo("5678");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7, 1000})
  void binaryCopyComesInAnyPiecesAndGoesOutAsItCame(int piece) throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      CopyManager copy = copyInto(connection);
      assertThat(copy.copyIn("COPY t FROM STDIN BINARY", new ByteArrayInputStream(ROWS), piece))
          .isEqualTo(2);
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      copy.copyOut("COPY (TABLE t ORDER BY n) TO STDOUT (FORMAT binary)", out);
      assertThat(out.toByteArray()).isEqualTo(ROWS);
    }
  }

  @Test
  void binaryCopyCountsRowsWithoutColumns() throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      run(connection, "CREATE TEMP TABLE bare ()");
      CopyManager copy = connection.unwrap(PGConnection.class).getCopyAPI();
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      copy.copyOut("COPY (SELECT FROM generate_series(1, 3)) TO STDOUT BINARY", out);
      assertThat(
              copy.copyIn(
                  "COPY bare FROM STDIN BINARY", new ByteArrayInputStream(out.toByteArray()), 1))
          .isEqualTo(3);
    }
  }

  @Test
  void damagedBinaryCopyIsRefused() throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      CopyManager copy = copyInto(connection);
      for (byte[] damaged :
          List.of(
              new byte[0],
              Arrays.copyOf(ROWS, 27),
              Arrays.copyOf(ROWS, ROWS.length + 1),
              changed(0),
              changed(11),
              changed(20),
              changed(21))) {
        assertThatThrownBy(
                () -> copy.copyIn("COPY t FROM STDIN BINARY", new ByteArrayInputStream(damaged)))
            .hasFieldOrPropertyWithValue("SQLState", "22P04");
      }
    }
  }

  private static byte[] changed(int place) {
    byte[] bytes = ROWS.clone();
    bytes[place] = Byte.MAX_VALUE;
    return bytes;
  }

  private static CopyManager copyInto(Connection connection) throws SQLException {
    run(connection, "CREATE TEMPORARY TABLE t (n int, s text)");
    return connection.unwrap(PGConnection.class).getCopyAPI();
  }

  private static String first(PreparedStatement statement) throws SQLException {
    try (ResultSet rows = statement.executeQuery()) {
      rows.next();
      return rows.getString(1);
    }
  }
}
