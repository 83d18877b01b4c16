package io.massifdb.sqlengine.session.protocol;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageLookahead;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import io.massifdb.sqlengine.execution.retry.TransactionRepeats;
import io.massifdb.sqlengine.session.dispatch.StatementRunner;
import io.massifdb.sqlengine.session.resources.SessionState;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.statement.prepared.StatementPreparer;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.sequence.SessionSequences;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The extended query protocol: Parse, Bind, Describe and Execute on statements and portals.
public final class ExtendedQueries {
  private static final long NOWHERE = -1;

  private final Clock clock;
  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final StatementRunner runner;
  private final StatementPreparer preparer;
  private final PlanExecutor executor;
  private final StatementLifecycle lifecycle;
  private final CopySubprotocol copy;
  private final TransactionRepeats repeats;
  private final Map<String, PreparedStatement> statements;
  private final Portals portals;
  private final SessionSequences sequences;
  private final SessionState state;
  private final Pipeline pipeline;

  /// The writer mark before the replies of a statement that may have deferred its unique checks to
  /// the commit.
  private long uncheckedFrom = NOWHERE;

  public ExtendedQueries(
      Clock clock,
      MessageWriter writer,
      SessionTransaction transaction,
      StatementRunner runner,
      StatementPreparer preparer,
      PlanExecutor executor,
      StatementLifecycle lifecycle,
      CopySubprotocol copy,
      TransactionRepeats repeats,
      Map<String, PreparedStatement> statements,
      Portals portals,
      SessionSequences sequences,
      SessionState state) {
    this.clock = clock;
    this.writer = writer;
    this.transaction = transaction;
    this.runner = runner;
    this.preparer = preparer;
    this.executor = executor;
    this.lifecycle = lifecycle;
    this.copy = copy;
    this.repeats = repeats;
    this.statements = statements;
    this.portals = portals;
    this.sequences = sequences;
    this.state = state;
    LookAhead lookAhead =
        new LookAhead(writer, transaction, executor, statements, preparer::prepareAhead);
    this.pipeline =
        new Pipeline(
            transaction,
            executor,
            writer,
            statements,
            sequences,
            lookAhead,
            lifecycle::commitInStatement);
  }

  public void parse(FrontendMessage.Parse message) {
    if (!message.name().isEmpty() && statements.containsKey(message.name())) {
      throw new SqlException(
          SqlState.DUPLICATE_PREPARED_STATEMENT,
          "prepared statement \"" + message.name() + "\" already exists");
    }
    repeats.aboutToReplace(message.name());
    lifecycle.textArrives(message.sql());
    InsertBatch batch = pipeline.batch();
    statements.put(
        message.name(),
        batch != null
            ? batch.statement()
            : lifecycle.stoppable(
                message.sql(),
                () ->
                    preparer
                        .prepare(message.sql(), message.parameterOids())
                        .parsedFrom(message.sql())));
    state.prepared(message.name(), message.sql(), false);
  }

  public void bind(FrontendMessage.Bind message) {
    InsertBatch batch = pipeline.batch();
    PreparedStatement statement =
        batch != null
            ? batch.statement()
            : statement(message.statement()).withCurrentTypes(executor.plans());
    if (!message.portal().isEmpty() && portals.find(message.portal()) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_CURSOR, "cursor \"" + message.portal() + "\" already exists");
    }
    portals.close(message.portal());
    List<@Nullable Object> values =
        batch != null
            ? batch.nextParameters()
            : ParameterDecoder.decoded(
                message, statement, writer.encoding(), executor.evaluation(List.of()));
    portals.put(
        message.portal(),
        new Portal(statement, values, message.resultFormats())
            .createdAt(clock.wallMillis() * 1000));
  }

  private PreparedStatement statement(String name) {
    PreparedStatement statement = statements.get(name);
    if (statement == null) {
      throw new SqlException(
          SqlState.INVALID_SQL_STATEMENT_NAME,
          name.isEmpty()
              ? "unnamed prepared statement does not exist"
              : "prepared statement \"" + name + "\" does not exist");
    }
    return statement;
  }

  private Portal portal(String name) {
    Portal portal = portals.find(name);
    if (portal == null) {
      throw new SqlException(
          SqlState.INVALID_CURSOR_NAME, "portal \"" + name + "\" does not exist");
    }
    return portal;
  }

  public void describeStatement(String name) {
    PreparedStatement statement = statement(name);
    writer.parameterDescription(
        statement.parameterTypes().stream().mapToInt(SqlType::oid).toArray());
    describe(statement, new short[0]);
  }

  public void describePortal(String name) {
    Portal portal = portal(name);
    describe(portal.statement(), portal.resultFormats());
  }

  private void describe(PreparedStatement statement, short[] formats) {
    ParsedStatement parsed = statement.parsed();
    if (parsed != null && !givesRows(parsed.statement())) {
      writer.noData(); // PgJDBC asks for each statement of a batch; the plan is not needed
      return;
    }
    InsertBatch batch = pipeline.batch();
    if (batch != null) {
      writer.rowDescription(ResultEncoder.withFormats(batch.plan().columns(), formats));
      return;
    }
    var _ =
        lifecycle.stoppable(
            statement.sql(),
            () -> {
              runner.describe(statement, formats);
              return statement;
            });
  }

  public void execute(FrontendMessage.Execute message, MessageLookahead upcoming) {
    Portal portal = portal(message.portal());
    ParsedStatement parsed = portal.statement().parsed();
    if (parsed == null) {
      writer.emptyQueryResponse();
      return;
    }
    InsertBatch batch = pipeline.batch();
    if (batch != null) {
      lifecycle.textArrives(portal.statement().message());
      lifecycle.attempt(
          parsed.sql(),
          false,
          _ -> {
            parsed.ignored().forEach(writer::ignored);
            pipeline.answer(batch, portal);
          });
      return;
    }
    int maxRows = givesRows(parsed.statement()) ? message.maxRows() : 0;
    boolean pipelined = Pipeline.mayTakePart(portal, parsed, maxRows);
    if (!pipelined) {
      pipeline.end();
    }
    boolean alone =
        upcoming.isSyncNext()
            && maxRows == 0
            && portal.cursor() == null
            && transaction.status().isIdle();
    boolean last = pipelined && !alone && upcoming.isSyncNext() && !transaction.status().inBlock();
    uncheckedFrom =
        last && !(parsed.statement() instanceof Statement.Query) ? writer.mark() : NOWHERE;
    lifecycle.textArrives(portal.statement().message());
    lifecycle.admit(parsed.statement());
    if (parsed.statement() instanceof Utility.Copy from && from.from()) {
      copy.begin(parsed, from, true);
      portal.finish();
      return;
    }
    if (pipelined && parsed.statement() instanceof Statement.Insert && upcoming.isStatementNext()) {
      sequences.statementRepeats(
          () -> new Repetitions(portal, false, statements, upcoming).binds().size());
    }
    lifecycle.attempt(
        parsed.sql(),
        alone,
        portal.cursor() != null,
        again -> {
          ParsedStatement fresh = again ? SqlParser.parseOne(parsed.sql()) : parsed;
          parsed.ignored().forEach(writer::ignored);
          if (pipelined && !alone) {
            pipeline.run(portal, fresh, upcoming, () -> runner.runPortal(portal, fresh, 0));
          } else {
            runner.runPortal(portal, fresh, maxRows);
          }
        });
  }

  /// Ends the pipeline.
  ///
  /// @param commit ends the implicit transaction, if one is open
  public void sync(Runnable commit) {
    pipeline.end();
    long mark = uncheckedFrom;
    uncheckedFrom = NOWHERE;
    try {
      commit.run();
    } catch (SqlException e) {
      if (e.state().equals(SqlState.UNIQUE_VIOLATION)) {
        var _ = writer.rewind(mark);
      }
      throw e;
    }
  }

  public void failed() {
    uncheckedFrom = NOWHERE;
    pipeline.end();
  }

  /// As in PostgreSQL, DML without RETURNING runs to completion whatever the row limit is. PgJDBC
  /// sends a limit of one with every executeUpdate.
  private static boolean givesRows(Statement statement) {
    return !(statement instanceof Statement.Change change && change.returning().isEmpty());
  }

  public void closeStatement(String name) {
    repeats.aboutToReplace(name);
    statements.remove(name);
  }
}
