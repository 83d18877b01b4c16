package io.massifdb.benchmarks.vectors;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/// The statements that make, fill and inspect the table on one server.
final class VectorTable {
  static final String NAME = "vector_items";
  static final String INDEX = "vector_items_nearest";

  private static final byte[] COPY_SIGNATURE =
      "PGCOPY\n\377\r\n\0".getBytes(StandardCharsets.ISO_8859_1);
  private static final int BYTES_PER_MESSAGE = 1 << 17;
  private static final int ROWS_PER_FETCH = 50_000;

  private final Connection connection;
  private final Embeddings embeddings;

  VectorTable(Connection connection, Embeddings embeddings) {
    this.connection = connection;
    this.embeddings = embeddings;
  }

  void drop() throws SQLException {
    execute("CREATE EXTENSION IF NOT EXISTS vector");
    execute("DROP TABLE IF EXISTS " + NAME);
  }

  void create() throws SQLException {
    execute(
        "CREATE TABLE %s (id int PRIMARY KEY, number int NOT NULL, embedding vector(%d) NOT NULL)"
            .formatted(NAME, embeddings.dimensions()));
  }

  /// Creates the table and copies the first vectors into it, in one transaction.
  void load(int rows) throws SQLException {
    connection.setAutoCommit(false);
    create();
    CopyIn copy =
        connection
            .unwrap(PGConnection.class)
            .getCopyAPI()
            .copyIn("COPY " + NAME + " FROM STDIN (FORMAT binary)");
    int vectorBytes = 2 * Short.BYTES + Float.BYTES * embeddings.dimensions();
    ByteBuffer buffer = ByteBuffer.allocate(2 * BYTES_PER_MESSAGE + vectorBytes);
    buffer.put(COPY_SIGNATURE).putInt(0).putInt(0);
    for (int number = 0; number < rows; number++) {
      buffer.putShort((short) 3);
      buffer.putInt(Integer.BYTES).putInt(number).putInt(Integer.BYTES).putInt(number);
      buffer.putInt(vectorBytes).putShort((short) embeddings.dimensions()).putShort((short) 0);
      for (float value : embeddings.get(number)) {
        buffer.putFloat(value);
      }
      if (buffer.position() >= BYTES_PER_MESSAGE) {
        copy.writeToCopy(buffer.array(), 0, buffer.position());
        buffer.clear();
      }
    }
    buffer.putShort((short) -1);
    copy.writeToCopy(buffer.array(), 0, buffer.position());
    long copied = copy.endCopy();
    if (copied != rows) {
      throw new IllegalStateException("COPY took " + copied + " of " + rows + " rows");
    }
    connection.setAutoCommit(true);
  }

  /// @param parameters the content of the WITH clause, or an empty string for none
  void createIndex(String parameters) throws SQLException {
    execute(
        "CREATE INDEX %s ON %s USING hnsw (embedding vector_cosine_ops)%s"
            .formatted(INDEX, NAME, parameters.isEmpty() ? "" : " WITH (" + parameters + ")"));
  }

  Contents contents() throws SQLException {
    IntStream.Builder ids = IntStream.builder();
    IntStream.Builder numbers = IntStream.builder();
    // The driver fetches in parts only within a transaction.
    connection.setAutoCommit(false);
    try (Statement statement = connection.createStatement()) {
      statement.setFetchSize(ROWS_PER_FETCH);
      try (ResultSet rows =
          statement.executeQuery("SELECT id, number FROM " + NAME + " ORDER BY id")) {
        while (rows.next()) {
          ids.add(rows.getInt(1));
          numbers.add(rows.getInt(2));
        }
      }
    }
    connection.setAutoCommit(true);
    Contents contents = new Contents(ids.build().toArray(), numbers.build().toArray());
    if (contents.size() > 0) {
      requireOwnVector(contents.id(0), contents.numberOf(contents.id(0)));
    }
    return contents;
  }

  /// A table that was loaded from another file or seed would only show as a recall near zero.
  private void requireOwnVector(int id, int number) throws SQLException {
    String text = answer("SELECT embedding FROM " + NAME + " WHERE id = " + id);
    String[] parts = text.substring(1, text.length() - 1).split(",", -1);
    float[] stored = new float[parts.length];
    for (int i = 0; i < parts.length; i++) {
      stored[i] = Float.parseFloat(parts[i]);
    }
    if (number >= embeddings.count() || !Arrays.equals(stored, embeddings.get(number))) {
      throw new IllegalStateException("the table was loaded with another --file or --seed");
    }
  }

  double mebibytes(String relation) throws SQLException {
    return Double.parseDouble(answer("SELECT pg_table_size('" + relation + "')")) / (1 << 20);
  }

  void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  String answer(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      if (!rows.next()) {
        throw new IllegalStateException("no row came from " + sql);
      }
      return rows.getString(1);
    }
  }
}
