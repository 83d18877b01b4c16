package io.massifdb.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/// Wraps a PgJDBC result set so that it reports this driver's statement as its own.
class MassifResultSet extends ForwardingResultSet {
  private final MassifStatement statement;

  MassifResultSet(ResultSet rows, MassifStatement statement) {
    super(rows);
    this.statement = statement;
  }

  @Override
  public Statement getStatement() throws SQLException {
    rows.getStatement(); // throws when closed
    return statement;
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    if (type.isInstance(this)) {
      return type.cast(this);
    }
    T inner = rows.unwrap(type);
    statement.connection.replay.refuse("it unwrapped a result set");
    return inner;
  }

  @Override
  public boolean isWrapperFor(Class<?> type) throws SQLException {
    return type.isInstance(this) || rows.isWrapperFor(type);
  }
}
