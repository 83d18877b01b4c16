package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.session.StatementTraits;
import java.sql.Connection;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.TreeMap;
import org.postgresql.jdbc.PgArray;
import org.postgresql.util.PGobject;

/// A prepared statement that prepares itself again, with its parameters, when the physical
/// connection is replaced.
class MassifPreparedStatement extends ForwardingPreparedStatement {
  private final String sql;
  private final StatementTraits traits;
  private final Map<Integer, Parameter> parameters = new TreeMap<>();
  private boolean readOnceParameter;

  /// @param bytes of the value; [ParameterValues#UNKNOWN] when a replay cannot set it again
  private record Parameter(Setter<PreparedStatement> setter, long bytes) {}

  MassifPreparedStatement(MassifConnection connection, Opener<PreparedStatement> opener, String sql)
      throws SQLException {
    super(connection, opener);
    this.sql = sql;
    this.traits = StatementTraits.of(sql);
  }

  private PreparedStatement prepared() throws SQLException {
    return (PreparedStatement) delegate();
  }

  @Override
  void set(int index, Setter<PreparedStatement> setter) throws SQLException {
    setter.apply(prepared());
    parameters.put(index, new Parameter(setter, 0));
  }

  @Override
  @SuppressWarnings("unchecked") // A copy is of the class of its original.
  <V> void set(int index, V value, Binder<V> binder) throws SQLException {
    binder.bind(prepared(), value);
    Parameter parameter;
    if (value == null || (value instanceof PgArray && !connection.replay.isEnabled())) {
      parameter = new Parameter(statement -> binder.bind(statement, value), 0);
    } else if (value instanceof PgArray array) {
      PGobject literal = ParameterValues.literal(array);
      parameter =
          new Parameter(
              statement -> statement.setObject(index, literal), ParameterValues.bytes(literal));
    } else {
      long bytes = ParameterValues.bytes(value);
      V kept = bytes == ParameterValues.UNKNOWN ? value : (V) ParameterValues.copy(value);
      parameter = new Parameter(statement -> binder.bind(statement, kept), bytes);
    }
    parameters.put(index, parameter);
  }

  @Override
  void addParameters(Recipe recipe) {
    for (Parameter parameter : parameters.values()) {
      if (parameter.bytes() == ParameterValues.UNKNOWN) {
        recipe.refuse("it had a stream parameter, or one of a class that cannot be copied");
      } else {
        recipe.add(s -> parameter.setter().apply((PreparedStatement) s), parameter.bytes());
      }
    }
  }

  @Override
  void setOnce(int index, Setter<PreparedStatement> setter) throws SQLException {
    setter.apply(prepared());
    readOnceParameter = true;
    connection.pinnedBy(this);
    parameters.put(index, new Parameter(setter, ParameterValues.UNKNOWN));
  }

  @Override
  boolean canReopen() {
    return !readOnceParameter && super.canReopen();
  }

  @Override
  Statement reopen(Connection physical) throws SQLException {
    if (readOnceParameter) {
      throw new SQLException(
          "connection was lost and a stream parameter cannot be read again",
          SqlStates.CONNECTION_LOST);
    }
    PreparedStatement fresh = (PreparedStatement) super.reopen(physical);
    for (Parameter parameter : parameters.values()) {
      parameter.setter().apply(fresh);
    }
    return fresh;
  }

  @Override
  public void clearParameters() throws SQLException {
    prepared().clearParameters();
    parameters.clear();
    readOnceParameter = false;
  }

  @Override
  public void addBatch() throws SQLException {
    batched(traits, 0, s -> ((PreparedStatement) s).addBatch());
  }

  @Override
  public boolean execute() throws SQLException {
    return run(traits, sql, s -> ((PreparedStatement) s).execute());
  }

  @Override
  public ResultSet executeQuery() throws SQLException {
    return wrapRows(
        run(traits, sql, s -> ((PreparedStatement) s).executeQuery()), Statement::getResultSet);
  }

  @Override
  public int executeUpdate() throws SQLException {
    return run(traits, sql, s -> ((PreparedStatement) s).executeUpdate());
  }

  @Override
  public long executeLargeUpdate() throws SQLException {
    return run(traits, sql, s -> ((PreparedStatement) s).executeLargeUpdate());
  }

  @Override
  public ResultSetMetaData getMetaData() throws SQLException {
    return prepared().getMetaData();
  }

  @Override
  public ParameterMetaData getParameterMetaData() throws SQLException {
    return prepared().getParameterMetaData();
  }

  @Override
  public String toString() {
    return sql;
  }
}
