package io.massifdb.benchmarks.load;

import io.massifdb.benchmarks.client.Endpoint;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Rows loaded 128 to a transaction, their keys ascending in each client's part.
public final class BatchLoad implements Load {
  private static final int ROWS = 128;
  private static final long KEYS_PER_CLIENT = 1L << 32;

  /// How the rows of one transaction are sent.
  public enum Form {
    ONE_INSERT,
    JDBC_BATCH
  }

  private final Form form;
  private final AtomicLong clients = new AtomicLong();

  public BatchLoad(Form form) {
    this.form = form;
  }

  @Override
  public String tables() {
    return form == Form.ONE_INSERT ? "measure_batch" : "measure_jdbc_batch";
  }

  @Override
  public void prepare(Endpoint endpoint) throws SQLException {
    Tables.create(
        endpoint,
        tables(),
        "id bigint PRIMARY KEY, a int NOT NULL, b double precision NOT NULL, c text NOT NULL",
        0,
        _ -> "");
  }

  @Override
  public Operation client(Connection connection) throws SQLException {
    return new Insert(connection, clients.incrementAndGet() * KEYS_PER_CLIENT);
  }

  private final class Insert implements Operation {
    private static final int COLUMNS = 4;

    private final Connection connection;
    private final PreparedStatement statement;
    private long nextKey;

    Insert(Connection connection, long firstKey) throws SQLException {
      this.connection = connection;
      connection.setAutoCommit(form == Form.ONE_INSERT);
      statement =
          connection.prepareStatement(
              "INSERT INTO "
                  + tables()
                  + " VALUES (?, ?, ?, ?)"
                  + ", (?, ?, ?, ?)".repeat(form == Form.ONE_INSERT ? ROWS - 1 : 0));
      nextKey = firstKey;
    }

    @Override
    public int run() throws SQLException {
      int inserted = form == Form.ONE_INSERT ? asOneInsert() : asJdbcBatch();
      Tables.require(inserted == ROWS, "rows are missing");
      nextKey += ROWS;
      return ROWS;
    }

    private int asOneInsert() throws SQLException {
      for (int row = 0; row < ROWS; row++) {
        bind(row * COLUMNS + 1, row);
      }
      return statement.executeUpdate();
    }

    private int asJdbcBatch() throws SQLException {
      for (int row = 0; row < ROWS; row++) {
        bind(1, row);
        statement.addBatch();
      }
      int[] counts = statement.executeBatch();
      connection.commit();
      return (int) Arrays.stream(counts).filter(count -> count != 0).count();
    }

    private void bind(int first, int row) throws SQLException {
      ThreadLocalRandom random = ThreadLocalRandom.current();
      statement.setLong(first, nextKey + row);
      statement.setInt(first + 1, random.nextInt());
      statement.setDouble(first + 2, random.nextDouble());
      statement.setString(first + 3, "text of row number " + row);
    }

    @Override
    public void close() throws SQLException {
      statement.close();
    }
  }
}
