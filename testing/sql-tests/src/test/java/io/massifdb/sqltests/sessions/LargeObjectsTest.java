package io.massifdb.sqltests.sessions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.server.embedded.EmbeddedCluster;
import java.io.ByteArrayInputStream;
import java.sql.Blob;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.largeobject.LargeObject;
import org.postgresql.largeobject.LargeObjectManager;

/// BLOBs as JDBC has them: large objects, which the driver reaches by calls outside of queries.
class LargeObjectsTest {
  private static @Nullable EmbeddedCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = EmbeddedCluster.start(1, 0, 0, null);
  }

  @AfterAll
  static void stop() throws Exception {
    Objects.requireNonNull(cluster).close();
  }

  private static Connection connect() throws SQLException {
    Connection connection =
        DriverManager.getConnection(
            "jdbc:postgresql://127.0.0.1:%d/massif?user=massif"
                .formatted(Objects.requireNonNull(cluster).sqlPort(0)));
    connection.setAutoCommit(false);
    return connection;
  }

  private static LargeObjectManager objects(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class).getLargeObjectAPI();
  }

  private static byte[] content(int length) {
    byte[] content = new byte[length];
    for (int i = 0; i < length; i++) {
      content[i] = (byte) (i * 31 + i / 251);
    }
    return content;
  }

  @Test
  void aBlobIsStoredAndReadBack() throws SQLException {
    byte[] content = content(100_000);
    try (Connection connection = connect()) {
      connection.createStatement().execute("CREATE TABLE images (id int PRIMARY KEY, image oid)");
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO images VALUES (1, ?)")) {
        insert.setBlob(1, new ByteArrayInputStream(content));
        insert.execute();
      }
      connection.commit();
      try (ResultSet rows = connection.createStatement().executeQuery("SELECT image FROM images")) {
        assertThat(rows.next()).isTrue();
        Blob blob = rows.getBlob(1);
        assertThat(blob.length()).isEqualTo(content.length);
        assertThat(blob.getBytes(16_380, 10))
            .isEqualTo(Arrays.copyOfRange(content, 16_379, 16_389));
        assertThat(blob.getBytes(1, content.length)).isEqualTo(content);
      }
    }
  }

  @Test
  void whatWasWrittenGoesWithTheTransaction() throws SQLException {
    try (Connection connection = connect()) {
      long oid = objects(connection).createLO();
      connection.commit();
      try (LargeObject object = objects(connection).open(oid, LargeObjectManager.READWRITE)) {
        object.write(content(50_000));
      }
      connection.rollback();
      try (LargeObject object = objects(connection).open(oid)) {
        assertThat(object.size64()).isZero();
      }
    }
  }

  @Test
  void anErrorInACallEndsTheTransactionAndNotTheConnection() throws SQLException {
    try (Connection connection = connect()) {
      assertThatThrownBy(() -> objects(connection).open(4_000_000L))
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("large object 4000000 does not exist");
      assertThatThrownBy(() -> objects(connection).createLO())
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("current transaction is aborted");
      connection.rollback();
      assertThat(objects(connection).createLO()).isPositive();
      connection.commit();
    }
  }

  @Test
  void anObjectIsWrittenOverAndCut() throws SQLException {
    byte[] content = content(40_000);
    try (Connection connection = connect()) {
      long oid = objects(connection).createLO();
      try (LargeObject object = objects(connection).open(oid, LargeObjectManager.READWRITE)) {
        object.write(content);
        object.seek(16_000);
        object.write(new byte[1000]);
        Arrays.fill(content, 16_000, 17_000, (byte) 0);
        object.truncate(20_000);
        object.seek(0);
        assertThat(object.read(100_000)).isEqualTo(Arrays.copyOf(content, 20_000));
      }
      connection.commit();
    }
  }
}
