package io.massifdb.shell.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.jdbc.MassifDriver;
import io.massifdb.shell.output.ErrorText;
import io.massifdb.shell.output.ResultTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyOut;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.Field;
import org.postgresql.core.NativeQuery;
import org.postgresql.core.Oid;
import org.postgresql.core.Query;
import org.postgresql.core.QueryExecutor;
import org.postgresql.core.ResultCursor;
import org.postgresql.core.ResultHandlerBase;
import org.postgresql.core.SqlCommand;
import org.postgresql.core.Tuple;
import org.postgresql.util.ServerErrorMessage;

/// One connection to one node. Statements go to PgJDBC's protocol layer, below JDBC: so the text is
/// sent untouched, the server's own command tags come back, notices are shown when they arrive, and
/// the driver exchanges no connection behind the user's back.
public final class Link implements AutoCloseable {
  private static final int FLAGS =
      QueryExecutor.QUERY_EXECUTE_AS_SIMPLE
          | QueryExecutor.QUERY_ONESHOT
          | QueryExecutor.QUERY_SUPPRESS_BEGIN
          | QueryExecutor.QUERY_BOTH_ROWS_AND_STATUS;
  private static final Set<Integer> NUMBERS =
      Set.of(Oid.INT2, Oid.INT4, Oid.INT8, Oid.FLOAT4, Oid.FLOAT8, Oid.NUMERIC, Oid.OID, Oid.MONEY);

  private final Connection owner;
  private final BaseConnection physical;
  private final QueryExecutor executor;

  private Link(Connection owner) throws SQLException {
    this.owner = owner;
    this.physical = owner.unwrap(BaseConnection.class);
    this.executor = physical.getQueryExecutor();
  }

  public static Link open(ConnectionTarget target) throws SQLException {
    // Not through DriverManager, which would first load every driver on the class path.
    Link link =
        new Link(
            Objects.requireNonNull(new MassifDriver().connect(target.url(), target.properties())));
    try {
      for (String statement : target.firstStatements()) {
        link.run(statement);
      }
      return link;
    } catch (SQLException e) {
      link.close();
      throw e;
    }
  }

  /// Adds an answer for each statement of the text, up to the one that fails.
  void execute(String sql, List<Answer> answers, Consumer<SQLWarning> notices) throws SQLException {
    Query query = executor.wrap(List.of(new NativeQuery(sql, SqlCommand.BLANK)));
    executor.execute(query, null, new Collector(answers, notices), 0, 0, FLAGS);
  }

  /// Runs a statement of the shell's own and returns its last result, or an empty table.
  public ResultTable run(String sql) throws SQLException {
    return run(sql, _ -> {});
  }

  /// As [#run(String)], and passes the server's notices on.
  public ResultTable run(String sql, Consumer<SQLWarning> notices) throws SQLException {
    List<Answer> answers = new ArrayList<>();
    execute(sql, answers, notices);
    ResultTable rows = answers.isEmpty() ? null : answers.getLast().rows();
    return rows == null ? new ResultTable("", List.of(), List.of(), List.of(), null) : rows;
  }

  public CopyIn copyIn(String sql) throws SQLException {
    return physical.getCopyAPI().copyIn(sql);
  }

  public CopyOut copyOut(String sql) throws SQLException {
    return physical.getCopyAPI().copyOut(sql);
  }

  /// Ends the connection when an answer takes longer than this; zero waits without end.
  public void limitWaits(Duration limit) throws SQLException {
    physical.setNetworkTimeout(Runnable::run, Math.toIntExact(limit.toMillis()));
  }

  BaseConnection physical() {
    return physical;
  }

  QueryExecutor executor() {
    return executor;
  }

  String address() {
    return executor.getHostSpec().getHost() + ":" + executor.getHostSpec().getPort();
  }

  /// Whether the failure has ended the connection, and not just the statement.
  public boolean isLostBy(SQLException e) {
    ServerErrorMessage server = ErrorText.serverMessage(e);
    return executor.isClosed()
        || (server == null
            ? String.valueOf(e.getSQLState()).startsWith("08")
            : "FATAL".equals(server.getSeverity()));
  }

  @Override
  public void close() {
    try {
      owner.close();
    } catch (SQLException e) {
      // It is gone either way, and the server rolls back what was open.
    }
  }

  private static final class Collector extends ResultHandlerBase {
    private final List<Answer> answers;
    private final Consumer<SQLWarning> notices;
    private @Nullable ResultTable rows;

    Collector(List<Answer> answers, Consumer<SQLWarning> notices) {
      this.answers = answers;
      this.notices = notices;
    }

    @Override
    public void handleResultRows(
        Query query, Field[] fields, List<Tuple> tuples, @Nullable ResultCursor cursor) {
      rows =
          new ResultTable(
              "",
              Stream.of(fields).map(Field::getColumnLabel).toList(),
              Stream.of(fields).map(Collector::kindOf).toList(),
              new Rows(tuples),
              null);
    }

    private static ResultTable.Kind kindOf(Field field) {
      if (field.getOID() == Oid.BOOL) {
        return ResultTable.Kind.BOOLEAN;
      }
      return NUMBERS.contains(field.getOID()) ? ResultTable.Kind.NUMBER : ResultTable.Kind.TEXT;
    }

    @Override
    public void handleCommandStatus(String status, long count, long oid) {
      if (!status.equals("EMPTY")) {
        answers.add(new Answer(rows, status));
      }
      rows = null;
    }

    @Override
    public void handleWarning(SQLWarning warning) {
      notices.accept(warning);
    }
  }

  /// Decodes a value when it is asked for, so that a large result is held only once.
  private static final class Rows extends AbstractList<List<@Nullable String>> {
    private final List<Tuple> tuples;

    Rows(List<Tuple> tuples) {
      this.tuples = tuples;
    }

    @Override
    public List<@Nullable String> get(int index) {
      return new Row(tuples.get(index));
    }

    @Override
    public int size() {
      return tuples.size();
    }
  }

  private static final class Row extends AbstractList<@Nullable String> {
    private final Tuple tuple;

    Row(Tuple tuple) {
      this.tuple = tuple;
    }

    @Override
    public @Nullable String get(int index) {
      byte[] bytes = tuple.get(index);
      return bytes == null ? null : new String(bytes, UTF_8);
    }

    @Override
    public int size() {
      return tuple.fieldCount();
    }
  }
}
