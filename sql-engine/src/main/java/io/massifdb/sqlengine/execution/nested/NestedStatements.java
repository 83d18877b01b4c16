package io.massifdb.sqlengine.execution.nested;

import io.massifdb.execution.ResultCursor;
import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.DivertedResult;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.retry.Attempts;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs statements inside the session's running statement. They share its transaction, its timeout
/// and its cancellation; [Invocation] says what they see. Privileges are checked for the current
/// role at each run. Confined to the session's thread.
public final class NestedStatements {
  private static final int DEPTH_MAX = 2_000;

  private final ResultSink results;
  private final SessionTransaction transaction;
  private final PlanExecutor executor;
  private final Attempts attempts;
  private final Commands commands;
  private @Nullable Invocation current;
  private boolean nextMayCommit;

  public enum Mode {
    /// STABLE or IMMUTABLE.
    READ_ONLY,
    ATOMIC,
    /// It may end transactions, if it is called through [#nonAtomic] or [#directly].
    NON_ATOMIC
  }

  /// Callbacks into the session for statements other than queries and DML.
  public interface Commands {
    /// Refuses a statement that no routine may run.
    void requireNestable(ParsedStatement parsed);

    void run(ParsedStatement parsed, Arguments arguments);

    /// Ends the transaction and opens the next.
    void endTransaction(boolean commit, boolean chain);
  }

  public NestedStatements(
      ResultSink results,
      SessionTransaction transaction,
      PlanExecutor executor,
      Attempts attempts,
      Commands commands) {
    this.results = results;
    this.transaction = transaction;
    this.executor = executor;
    this.attempts = attempts;
    this.commands = commands;
  }

  /// Runs one call of a routine.
  ///
  /// @param readOnly whether the routine is STABLE or IMMUTABLE
  public <T extends @Nullable Object> T within(boolean readOnly, Supplier<T> body) {
    return within(readOnly ? Mode.READ_ONLY : Mode.ATOMIC, body);
  }

  public <T extends @Nullable Object> T within(Mode mode, Supplier<T> body) {
    Invocation caller = current;
    Invocation invocation =
        new Invocation(
            caller,
            mode == Mode.READ_ONLY,
            mode == Mode.NON_ATOMIC && nextMayCommit,
            transaction.kv());
    nextMayCommit = false;
    if (invocation.depth > DEPTH_MAX) {
      throw Limits.tooDeep();
    }
    transaction.status().ensure();
    current = invocation;
    transaction.nesting().setNested(true);
    try (invocation) {
      return executor.plans().withVariables(Variables.NONE, body);
    } catch (StackOverflowError _) {
      throw Limits.tooDeep();
    } finally {
      current = caller;
      transaction.nesting().setNested(caller != null);
    }
  }

  /// Runs a CALL or DO. Its routine may end transactions if the statement is the only one in its
  /// transaction.
  public <T extends @Nullable Object> T nonAtomic(Supplier<T> call) {
    transaction.status().ensure();
    // fixes now() at the start of the call
    var _ = executor.evaluation(List.of()).transactionMicros();
    return allowing(attempts.isAlone(), call);
  }

  /// Runs a CALL or DO that is a command of the running routine. It may commit if that routine may.
  public <T extends @Nullable Object> T directly(Supplier<T> call) {
    if (Objects.requireNonNull(current).readOnly) {
      throw notVolatile("CALL");
    }
    current.beforeStatement();
    return allowing(current.mayCommit, call);
  }

  private <T extends @Nullable Object> T allowing(boolean commit, Supplier<T> call) {
    nextMayCommit = commit;
    try {
      return call.get();
    } finally {
      nextMayCommit = false;
    }
  }

  public boolean mayCommit() {
    return current != null && current.mayCommit;
  }

  /// COMMIT or ROLLBACK in a procedure.
  public void endTransaction(boolean commit, boolean chain) {
    SqlState invalid = new SqlState("2D000");
    if (!mayCommit()) {
      throw new SqlException(invalid, "invalid transaction termination");
    }
    if (!transaction.savepoints().isEmpty()) {
      throw new SqlException(
          invalid,
          "cannot " + (commit ? "commit" : "roll back") + " while a subtransaction is active");
    }
    for (Invocation open = current; open != null; open = open.caller) {
      open.close();
    }
    commands.endTransaction(commit, chain);
  }

  public NestedStatement prepare(ParsedStatement parsed) {
    if (parsed.asOf() != null) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "AS OF SYSTEM TIME for a whole query is not allowed in a routine")
          .withHint("Put the query in parentheses, so that the clause applies to its table.");
    }
    return new NestedStatement(parsed);
  }

  /// Returns a text of a routine as the session means it. As in PostgreSQL, the setting counts when
  /// the text is parsed.
  public String asMeant(String sql) {
    return transaction.settings().get("transform_null_equals").equals("on")
        ? SqlParser.withNullTests(sql)
        : sql;
  }

  /// Returns the generic plan of a query or DML statement, for its types. It must not run, since
  /// its partitions are not locked.
  public PlannedStatement plan(NestedStatement statement, Bindings bindings) {
    return executor
        .plans()
        .locked(() -> {
          PlannedStatement plan = statement.plan(bindings, executor.plans());
          return plan.with(plan.locks().withoutLeaves());
        });
  }

  /// Returns the plan for one run with the bindings' values.
  public PlannedStatement forRun(NestedStatement statement, Bindings bindings) {
    return executor.plans().locked(() -> statement.forRun(bindings, executor.plans()));
  }

  /// Runs any statement. Must be called inside [#within].
  public Outcome run(NestedStatement statement, Bindings bindings, RowSink sink) {
    statement.parsed().ignored().forEach(results::ignored);
    if (!Objects.requireNonNull(current).readOnly) {
      transaction.schema().statementBegins();
    }
    if (!(statement.parsed().statement() instanceof Statement.Planned)) {
      return command(statement.parsed(), bindings, sink);
    }
    long wanted = sink.wanted();
    boolean firstOnly = wanted == 1 || wanted == 2;
    PlannedStatement plan =
        forRun(firstOnly ? statement.forFirstRows((int) wanted) : statement, bindings);
    NestedQuery query = query(plan, bindings);
    return plan.plan().isReadOnly() && sink.pause() != RowSink.Pause.COMMITS
        ? query.stream(sink)
        : query.complete(sink);
  }

  /// Opens a query for a cursor, whose owner keeps its view and closes it.
  public ResultCursor open(PlannedStatement plan, Bindings bindings) {
    transaction.nesting().noteNestedEffect();
    return query(plan, bindings).open();
  }

  /// Reads rows of a cursor. Routines that its query calls count as part of that statement.
  public <T> T reading(Supplier<T> reads) {
    Invocation invocation = Objects.requireNonNull(current);
    transaction.nesting().noteNestedEffect();
    invocation.inStatement = true;
    try {
      return reads.get();
    } finally {
      invocation.inStatement = false;
    }
  }

  private NestedQuery query(PlannedStatement plan, Bindings bindings) {
    Invocation invocation = Objects.requireNonNull(current);
    if (invocation.readOnly && !plan.plan().isReadOnly()) {
      throw notVolatile(PlanExecutor.tagOf(plan.plan()));
    }
    executor.requireRights(plan);
    executor.requireWritable(plan);
    invocation.beforeStatement();
    if (transaction.schema().areNewerThanStatement(plan.tables())) {
      invocation.enclose();
    }
    return new NestedQuery(executor, transaction.kv(), invocation, plan, bindings);
  }

  private Outcome command(ParsedStatement parsed, Bindings bindings, RowSink sink) {
    Invocation invocation = Objects.requireNonNull(current);
    Statement statement = parsed.statement();
    commands.requireNestable(parsed);
    if (invocation.readOnly) {
      throw notVolatile(verb(parsed.sql()));
    }
    // NOTIFY is safe to repeat: equal notifications are sent once
    if (!(statement instanceof Utility.Notify)) {
      transaction.nesting().noteNestedEffect();
    }
    if (!(statement instanceof Utility.SetTransaction
        || statement instanceof Utility.SetVariable)) { // these may have to come before any query
      invocation.beforeStatement();
    }
    // The query of DECLARE does not see the variables of the routine.
    boolean holdsQuery =
        statement instanceof Statement.QueryHolder && !(statement instanceof Utility.DeclareCursor);
    Arguments arguments =
        holdsQuery || parsed.parameterCount() > 0
            ? new Arguments(
                new ArrayList<>(bindings.types()), new ArrayList<>(bindings.values()), new short[0])
            : Arguments.NONE;
    CommandResult result = new CommandResult();
    DivertedResult before = results.divert(result);
    try {
      executor
          .plans()
          .withVariables(
              holdsQuery ? bindings.names() : Variables.NONE,
              () -> {
                commands.run(parsed, arguments);
                return result;
              });
    } finally {
      results.divert(before);
    }
    return result.deliver(sink, executor.evaluation(List.of()));
  }

  private static String verb(String sql) {
    String[] words = sql.toUpperCase(Locale.ROOT).split("\\s+", 3);
    return Set.of("CREATE", "ALTER", "DROP").contains(words[0])
        ? words[0] + " " + words[1]
        : words[0];
  }

  private static SqlException notVolatile(String command) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, command + " is not allowed in a non-volatile function");
  }

  /// Runs a read-only query for a built-in function.
  public void query(String sql, BiConsumer<List<SqlType>, @Nullable Object[]> rows) {
    NestedStatement query = prepare(SqlParser.parseOne(sql));
    RowSink sink =
        (columns, row) -> {
          rows.accept(Each.map(columns, it -> it.type().base()), row);
          return true;
        };
    var _ = within(true, () -> run(query, Bindings.of(List.of(), List.of()), sink));
  }
}
