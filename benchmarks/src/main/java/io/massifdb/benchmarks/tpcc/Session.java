package io.massifdb.benchmarks.tpcc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A connection without autocommit that keeps its prepared statements. For one thread at a time.
public final class Session implements AutoCloseable {
  private final Connection connection;
  private final boolean canLock;
  private final Map<String, PreparedStatement> prepared = new HashMap<>();
  private boolean committing;

  /// Takes over the connection.
  public Session(Connection connection) throws SQLException {
    this.connection = connection;
    this.canLock = connection.getMetaData().supportsSelectForUpdate();
    connection.setAutoCommit(false);
  }

  /// One attempt; false if the transaction rolled back as its input demanded.
  public boolean run(Transaction transaction) throws SQLException {
    committing = false;
    boolean complete = transaction.run(this);
    if (complete) {
      committing = true;
      connection.commit();
    } else {
      connection.rollback();
    }
    return complete;
  }

  /// Whether the last attempt came as far as its commit.
  boolean isCommitting() {
    return committing;
  }

  Connection connection() {
    return connection;
  }

  ResultSet query(String sql, Object... values) throws SQLException {
    return bind(sql, values).executeQuery();
  }

  /// Stands on the first row, which must be there.
  ResultSet row(String sql, Object... values) throws SQLException {
    ResultSet row = query(sql, values);
    if (!row.next()) {
      row.close();
      throw new SQLException("no row for " + Arrays.toString(values) + ": " + sql);
    }
    return row;
  }

  /// The query with FOR UPDATE. A server without it must run at a serializable level.
  String locking(String sql) {
    return canLock ? sql + " FOR UPDATE" : sql;
  }

  /// Must change at least one row.
  void change(String sql, Object... values) throws SQLException {
    if (bind(sql, values).executeUpdate() == 0) {
      throw new SQLException("no row for " + Arrays.toString(values) + ": " + sql);
    }
  }

  /// One JDBC batch, each statement of which must change a row.
  void batch(String sql, List<Object[]> rows) throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    prepare(sql).clearBatch();
    for (Object[] values : rows) {
      bind(sql, values).addBatch();
    }
    if (Arrays.stream(prepare(sql).executeBatch()).anyMatch(count -> count == 0)) {
      throw new SQLException("no row for a statement of a batch: " + sql);
    }
  }

  private PreparedStatement bind(String sql, Object[] values) throws SQLException {
    PreparedStatement statement = prepare(sql);
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  private PreparedStatement prepare(String sql) throws SQLException {
    PreparedStatement statement = prepared.get(sql);
    if (statement == null) {
      statement = connection.prepareStatement(sql);
      prepared.put(sql, statement);
    }
    return statement;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
