package io.massifdb.jdbc;

import io.massifdb.jdbc.internal.SqlStates;
import io.massifdb.jdbc.internal.session.StatementTraits;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A statement that outlives its physical connection. It remembers how it was opened and
/// configured, and reopens itself when the connection is replaced. The results of its last
/// execution stay with the old connection.
class MassifStatement extends ForwardingStatement {
  private static final String CLOSE_ON_COMPLETION = "closeOnCompletion";

  final MassifConnection connection;
  private final Connection shown;
  private final Opener<? extends Statement> opener;
  private final Map<String, Setter<Statement>> settings = new LinkedHashMap<>();
  private volatile Statement current;
  private Connection openedOn;

  /// The statement on an earlier physical connection that has the results of the last execution.
  private volatile @Nullable Statement left;

  private boolean closed;
  private StatementTraits batchTraits = StatementTraits.EMPTY_BATCH;
  private @Nullable Recipe batch;

  // Only with replay
  private @Nullable Execution<?> latest;
  private volatile @Nullable Statement replayed;

  MassifStatement(MassifConnection connection, Opener<? extends Statement> opener)
      throws SQLException {
    this.connection = connection;
    this.shown = connection.shown();
    this.opener = opener;
    this.openedOn = connection.physical();
    this.current = opener.open(openedOn);
    connection.statementOpened();
  }

  @Override
  Statement delegate() throws SQLException {
    if (closed) {
      return current; // PgJDBC knows the right error.
    }
    Connection physical = connection.physical();
    if (!isOpenedOn(physical)) {
      Statement old = current;
      current = reopen(physical);
      openedOn = physical;
      if (left == null) {
        left = old;
      } else {
        old.close();
      }
    }
    return current;
  }

  /// Returns the statement for a new execution, which ends the results of the last.
  private Statement executing() throws SQLException {
    Statement statement = delegate();
    closeLeft();
    return statement;
  }

  /// Closing hands the prepared query back to its connection, which may be used again.
  private void closeLeft() throws SQLException {
    Statement old = left;
    if (old != null) {
      left = null;
      old.close();
    }
  }

  @SuppressWarnings("ReferenceEquality") // Identity is intended.
  private boolean isOpenedOn(Connection physical) {
    return physical == openedOn;
  }

  /// Opens the statement on another physical connection, with all that was set on it.
  Statement reopen(Connection physical) throws SQLException {
    Recipe pending = batch;
    if (pending != null && pending.refusal() != null) {
      throw new SQLException(
          "connection was lost, and the batch cannot be made again: " + pending.refusal(),
          SqlStates.CONNECTION_LOST);
    }
    Statement fresh = opener.open(physical);
    for (Setter<Statement> setting : settings.values()) {
      setting.apply(fresh);
    }
    if (pending != null) {
      pending.apply(fresh);
    }
    return fresh;
  }

  /// Whether [#reopen] would work.
  boolean canReopen() {
    return batch == null || batch.refusal() == null;
  }

  private void beforeExecution() {
    if (!closed) {
      connection.beforeExecution(canReopen());
    }
  }

  private void change(String name, Setter<Statement> setting) throws SQLException {
    setting.apply(delegate());
    settings.put(name, setting);
  }

  final <T> T run(String sql, SqlCall<T> call) throws SQLException {
    return run(StatementTraits.of(sql), sql, call);
  }

  final <T> T run(StatementTraits traits, String sql, SqlCall<T> call) throws SQLException {
    beforeExecution();
    if (!connection.replay.isEnabled()) {
      return connection.run(traits, () -> call.on(executing()));
    }
    Recipe recipe = connection.replay.newRecipe();
    recipe.add(s -> {}, 2L * sql.length());
    addParameters(recipe);
    return runLogged(traits, recipe, call);
  }

  private <T> T runLogged(StatementTraits traits, Recipe recipe, SqlCall<T> call)
      throws SQLException {
    settings.forEach((name, setting) -> {
      if (!name.equals(CLOSE_ON_COMPLETION)) {
        recipe.add(setting, 0);
      }
    });
    closeReplayed();
    Execution<T> execution = new Execution<>(connection.replay, this, traits, opener, recipe, call);
    latest = execution;
    return connection.runLogged(execution, () -> call.on(executing()));
  }

  /// Adds the parameters as they are now.
  void addParameters(Recipe recipe) {}

  /// Takes over the results of a replay if they replace those that this statement shows.
  @SuppressWarnings("ReferenceEquality") // Identity is intended.
  final boolean adopt(Execution<?> execution, Statement fresh) throws SQLException {
    if (closed || execution != latest) {
      return false;
    }
    closeReplayed();
    replayed = fresh;
    return true;
  }

  private void closeReplayed() throws SQLException {
    Statement old = replayed;
    replayed = null;
    if (old != null) {
      old.close();
    }
  }

  /// The statement that has the results of the latest execution.
  private Statement results() {
    Statement adopted = replayed;
    Statement earlier = left;
    return adopted != null ? adopted : earlier != null ? earlier : current;
  }

  /// Asks about the results; a replay must give the same answer.
  private <T> T look(SqlCall<T> question) throws SQLException {
    T answer = question.on(results());
    if (latest != null) {
      latest.saw(s -> answer.equals(question.on(s)), Recipe.OVERHEAD_BYTES);
    }
    return answer;
  }

  interface SqlCall<T> {
    T on(Statement statement) throws SQLException;
  }

  /// `source` gets the same rows from a statement that was executed again.
  final ResultSet wrapRows(ResultSet rows, SqlCall<ResultSet> source) throws SQLException {
    Execution<?> execution = latest;
    if (execution == null || !execution.isRecording()) {
      return new MassifResultSet(rows, this);
    }
    RecordedResultSet known = execution.wrapperOf(rows);
    if (known != null) {
      return known;
    }
    if (rows.getType() != ResultSet.TYPE_FORWARD_ONLY
        || rows.getConcurrency() != ResultSet.CONCUR_READ_ONLY) {
      connection.replay.refuse("it used a scrollable or updatable result set");
      return new MassifResultSet(rows, this);
    }
    RecordedResultSet recorded =
        new RecordedResultSet(rows, this, connection.replay, execution, source);
    execution.saw(recorded, recorded.bytes());
    return recorded;
  }

  @Override
  public boolean execute(String sql) throws SQLException {
    return run(sql, s -> s.execute(sql));
  }

  @Override
  public boolean execute(String sql, int autoGeneratedKeys) throws SQLException {
    return run(sql, s -> s.execute(sql, autoGeneratedKeys));
  }

  @Override
  public boolean execute(String sql, int[] columns) throws SQLException {
    return run(sql, s -> s.execute(sql, columns));
  }

  @Override
  public boolean execute(String sql, String[] columns) throws SQLException {
    return run(sql, s -> s.execute(sql, columns));
  }

  @Override
  public ResultSet executeQuery(String sql) throws SQLException {
    return wrapRows(run(sql, s -> s.executeQuery(sql)), Statement::getResultSet);
  }

  @Override
  public int executeUpdate(String sql) throws SQLException {
    return run(sql, s -> s.executeUpdate(sql));
  }

  @Override
  public int executeUpdate(String sql, int autoGeneratedKeys) throws SQLException {
    return run(sql, s -> s.executeUpdate(sql, autoGeneratedKeys));
  }

  @Override
  public int executeUpdate(String sql, int[] columns) throws SQLException {
    return run(sql, s -> s.executeUpdate(sql, columns));
  }

  @Override
  public int executeUpdate(String sql, String[] columns) throws SQLException {
    return run(sql, s -> s.executeUpdate(sql, columns));
  }

  @Override
  public long executeLargeUpdate(String sql) throws SQLException {
    return run(sql, s -> s.executeLargeUpdate(sql));
  }

  @Override
  public long executeLargeUpdate(String sql, int autoGeneratedKeys) throws SQLException {
    return run(sql, s -> s.executeLargeUpdate(sql, autoGeneratedKeys));
  }

  @Override
  public long executeLargeUpdate(String sql, int[] columns) throws SQLException {
    return run(sql, s -> s.executeLargeUpdate(sql, columns));
  }

  @Override
  public long executeLargeUpdate(String sql, String[] columns) throws SQLException {
    return run(sql, s -> s.executeLargeUpdate(sql, columns));
  }

  // Batches: collected in PgJDBC, and in a recipe for the case that the connection is exchanged.

  @Override
  public void addBatch(String sql) throws SQLException {
    batched(StatementTraits.of(sql), sql.length(), s -> s.addBatch(sql));
  }

  final void batched(StatementTraits traits, int textLength, Setter<Statement> addition)
      throws SQLException {
    addition.apply(delegate());
    Recipe recipe = batch == null ? connection.replay.newRecipe() : batch;
    addParameters(recipe);
    recipe.add(addition, 2L * textLength);
    batch = recipe;
    batchTraits = batchTraits.batchedWith(traits);
    if (!canReopen()) {
      connection.pinnedBy(this);
    }
  }

  @Override
  public void clearBatch() throws SQLException {
    current.clearBatch();
    batch = null;

    batchTraits = StatementTraits.EMPTY_BATCH;
  }

  @Override
  public int[] executeBatch() throws SQLException {
    return runBatch(Statement::executeBatch);
  }

  @Override
  public long[] executeLargeBatch() throws SQLException {
    return runBatch(Statement::executeLargeBatch);
  }

  private <T> T runBatch(SqlCall<T> call) throws SQLException {
    try {
      connection.admit(batchTraits);
    } catch (SQLException e) {
      clearBatch(); // PgJDBC would otherwise send the refused statements with the next batch.
      throw e;
    }
    beforeExecution();
    try {
      if (!connection.replay.isEnabled()) {
        return connection.run(batchTraits, () -> call.on(executing()));
      }
      return runLogged(batchTraits, batch == null ? connection.replay.newRecipe() : batch, call);
    } finally {
      batch = null;

      batchTraits = StatementTraits.EMPTY_BATCH;
    }
  }

  // Settings, remembered

  @Override
  public void setFetchSize(int rows) throws SQLException {
    change("fetchSize", s -> s.setFetchSize(rows));
  }

  @Override
  public void setFetchDirection(int direction) throws SQLException {
    change("fetchDirection", s -> s.setFetchDirection(direction));
  }

  @Override
  public void setMaxRows(int rows) throws SQLException {
    change("maxRows", s -> s.setMaxRows(rows));
  }

  @Override
  public void setLargeMaxRows(long rows) throws SQLException {
    change("maxRows", s -> s.setLargeMaxRows(rows));
  }

  @Override
  public void setMaxFieldSize(int bytes) throws SQLException {
    change("maxFieldSize", s -> s.setMaxFieldSize(bytes));
  }

  @Override
  public void setQueryTimeout(int seconds) throws SQLException {
    change("queryTimeout", s -> s.setQueryTimeout(seconds));
  }

  @Override
  public void setEscapeProcessing(boolean enable) throws SQLException {
    change("escapeProcessing", s -> s.setEscapeProcessing(enable));
  }

  @Override
  public void setPoolable(boolean poolable) throws SQLException {
    change("poolable", s -> s.setPoolable(poolable));
  }

  @Override
  public void setCursorName(String name) throws SQLException {
    change("cursorName", s -> s.setCursorName(name));
  }

  @Override
  public void closeOnCompletion() throws SQLException {
    change(CLOSE_ON_COMPLETION, Statement::closeOnCompletion);
  }

  // The rest

  @Override
  @SuppressWarnings("NullAway") // JDBC: null when the result is an update count
  public ResultSet getResultSet() throws SQLException {
    ResultSet rows = results().getResultSet();
    return rows == null ? null : wrapRows(rows, Statement::getResultSet);
  }

  @Override
  public ResultSet getGeneratedKeys() throws SQLException {
    return wrapRows(results().getGeneratedKeys(), Statement::getGeneratedKeys);
  }

  @Override
  public int getUpdateCount() throws SQLException {
    return look(Statement::getUpdateCount);
  }

  @Override
  public long getLargeUpdateCount() throws SQLException {
    return look(Statement::getLargeUpdateCount);
  }

  @Override
  public boolean getMoreResults() throws SQLException {
    return look(Statement::getMoreResults);
  }

  @Override
  public boolean getMoreResults(int whatToDo) throws SQLException {
    return look(s -> s.getMoreResults(whatToDo));
  }

  @Override
  public Connection getConnection() throws SQLException {
    current.getConnection(); // throws when closed
    return shown;
  }

  /// May come from any thread, so it goes to the statement that runs and never reconnects.
  @Override
  public void cancel() throws SQLException {
    current.cancel();
  }

  @Override
  public void close() throws SQLException {
    if (!closed) {
      closed = true;
      connection.statementClosed(this);
    }
    closeReplayed();
    closeLeft();
    current.close();
  }

  @Override
  public boolean isClosed() throws SQLException {
    return closed
        || connection.isClosed()
        || (isOpenedOn(connection.physical()) && current.isClosed());
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    if (type.isInstance(this)) {
      return type.cast(this);
    }
    T inner = delegate().unwrap(type);
    connection.unwrapped();
    return inner;
  }

  @Override
  public boolean isWrapperFor(Class<?> type) throws SQLException {
    return type.isInstance(this) || delegate().isWrapperFor(type);
  }
}
