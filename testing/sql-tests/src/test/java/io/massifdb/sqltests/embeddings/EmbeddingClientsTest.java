package io.massifdb.sqltests.embeddings;

import static io.massifdb.sqltests.TestCluster.rows;
import static io.massifdb.sqltests.TestCluster.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.pgvector.PGhalfvec;
import com.pgvector.PGvector;
import io.massifdb.sqltests.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/// Embeddings in the protocol's binary form, in COPY, and in pgvector's library for Java. The bytes
/// and the messages are those of pgvector 0.8.1.
class EmbeddingClientsTest {
  @RegisterExtension static final TestCluster CLUSTER = TestCluster.shared();

  private static final String COPY_HEADER = "5047434f50590aff0d0a000000000000000000";

  @BeforeAll
  static void create() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      run(
          connection,
          "CREATE EXTENSION vector",
          "CREATE TABLE pairs (v vector(2), h halfvec(2), many vector(2)[])");
    }
  }

  private static CopyManager copies(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class).getCopyAPI();
  }

  private static String binaryCopy(String field) {
    return COPY_HEADER + "0001" + "%08x".formatted(field.length() / 2) + field + "ffff";
  }

  private static void copyIn(Connection connection, String column, String field)
      throws SQLException, IOException {
    copies(connection)
        .copyIn(
            "COPY pairs (" + column + ") FROM STDIN (FORMAT binary)",
            new ByteArrayInputStream(HexFormat.of().parseHex(binaryCopy(field))));
  }

  @ParameterizedTest
  @CsvSource({"v, 000200003f800000c0200000", "h, 000200003c00c100"})
  void binaryCopyReadsAndWritesThem(String column, String field) throws Exception {
    try (Connection connection = CLUSTER.connect(0)) {
      copyIn(connection, column, field);
      String query = "SELECT %1$s FROM pairs WHERE %1$s IS NOT NULL".formatted(column);
      assertThat(rows(connection, query)).containsExactly("[1,-2.5]");
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      copies(connection).copyOut("COPY (" + query + ") TO STDOUT (FORMAT binary)", out);
      assertThat(HexFormat.of().formatHex(out.toByteArray())).isEqualTo(binaryCopy(field));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          v    | 00000000                   | 22000 | vector must have at least 1 dimension
          v    | ffff0000                   | 22000 | vector must have at least 1 dimension
          v    | 3e810000                   | 54000 | cannot have more than 16000 dimensions
          v    | 000100003f800000           | 22000 | expected 2 dimensions, not 1
          v    | 000200013f8000003f800000   | 22000 | expected unused to be 0, not 1
          v    | 000200003f8000007fc00000   | 22000 | NaN not allowed in vector
          v    | 000200003f8000003f80000000 | 22P03 | incorrect binary data format
          h    | 000200003c007c00           | 22000 | infinite value not allowed in halfvec
          h    | 000100003c00               | 22000 | expected 2 dimensions, not 1
          many | 000000010000000000001f52000000010000000100000008000100003f800000 | 22000 | not 1
          """)
  void invalidBinaryValuesAreRefused(String column, String field, String state, String message)
      throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      assertThatThrownBy(() -> copyIn(connection, column, field))
          .hasMessageContaining(message)
          .isInstanceOfSatisfying(
              SQLException.class, it -> assertThat(it.getSQLState()).isEqualTo(state));
    }
  }

  @Test
  void copyChecksTheDimensionsOfTexts() throws SQLException {
    try (Connection connection = CLUSTER.connect(0)) {
      for (String row : new String[] {"[1]\t\\N\t\\N", "\\N\t[1]\t\\N", "\\N\t\\N\t{[1]}"}) {
        assertThatThrownBy(() ->
                copies(connection)
                    .copyIn("COPY pairs FROM STDIN", new ByteArrayInputStream(row.getBytes(UTF_8))))
            .hasMessageContaining("expected 2 dimensions, not 1");
      }
    }
  }

  /// PgJDBC uses the binary form for the type that `binaryTransferEnable` names.
  @ParameterizedTest
  @CsvSource({"postgresql, false", "postgresql, true", "massif, false", "massif, true"})
  void theLibraryOfPgvectorWorksWithBothDrivers(String driver, boolean binary) throws SQLException {
    String url =
        "jdbc:%s://127.0.0.1:%d/%s?user=massif%s"
            .formatted(
                driver,
                CLUSTER.running().sqlPort(0),
                CLUSTER.database(),
                binary ? "&prepareThreshold=-1&binaryTransferEnable=8018" : "");
    try (Connection connection = DriverManager.getConnection(url)) {
      PGvector.registerTypes(connection);
      run(connection, "CREATE TEMP TABLE items (v vector(2), h halfvec(2))");
      connection.setAutoCommit(false);
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO items VALUES (?, ?)")) {
        for (int i = 0; i < 8; i++) {
          insert.setObject(1, new PGvector(new float[] {i, 0.1f}));
          insert.setObject(2, new PGhalfvec(new float[] {i, 0.5f}));
          insert.addBatch();
        }
        insert.executeBatch();
        connection.commit();
        insert.setObject(1, new PGvector(new float[] {1}));
        assertThatThrownBy(insert::execute).hasMessageContaining("expected 2 dimensions, not 1");
        connection.rollback();
      }
      try (PreparedStatement search =
          connection.prepareStatement("SELECT * FROM items ORDER BY v <-> ? LIMIT 1")) {
        for (int i = 0; i < 8; i++) {
          search.setObject(1, new PGvector(new float[] {i + 0.2f, 0}));
          try (ResultSet row = search.executeQuery()) {
            assertThat(row.next()).isTrue();
            assertThat(((PGvector) row.getObject(1)).toArray()).containsExactly(i, 0.1f);
            assertThat(((PGhalfvec) row.getObject(2)).toArray()).containsExactly(i, 0.5f);
            assertThat(row.getMetaData().getColumnTypeName(1)).isEqualTo("vector");
          }
        }
      }
    }
  }
}
