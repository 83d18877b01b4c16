package io.massifdb.sqlengine.session.protocol;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Portals;
import io.massifdb.sqlengine.session.dispatch.StatementRunner;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlfrontend.fingerprint.Fingerprint;
import io.massifdb.sqlfrontend.fingerprint.FingerprintLexer;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.systemcatalog.function.CalledFunction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The protocol's Query and FunctionCall messages.
public final class SimpleQueries {
  /// A shorter text is fingerprinted too quickly to be worth a timer.
  private static final int LONG_TEXT_CHARS = 1 << 16;

  private final MessageWriter writer;
  private final BlockStatus status;
  private final StatementRunner runner;
  private final StatementLifecycle lifecycle;

  private final PlanExecutor executor;
  private final CopySubprotocol copy;
  private final Portals portals;
  private final SessionSettings settings;

  public SimpleQueries(
      MessageWriter writer,
      BlockStatus status,
      StatementRunner runner,
      StatementLifecycle lifecycle,
      PlanExecutor executor,
      CopySubprotocol copy,
      Portals portals,
      SessionSettings settings) {

    this.writer = writer;
    this.status = status;
    this.runner = runner;
    this.lifecycle = lifecycle;

    this.executor = executor;
    this.copy = copy;
    this.portals = portals;
    this.settings = settings;
  }

  public void simpleQuery(String sql) {
    lifecycle.textArrives(sql);
    Fingerprint shape =
        sql.length() < LONG_TEXT_CHARS ? shape(sql) : lifecycle.stoppable(sql, () -> shape(sql));
    if (shape != null) {
      lifecycle.admitShape();
      portals.close("");
      lifecycle.attempt(
          sql,
          true,
          _ -> {
            lifecycle.hasShape(shape.text());
            runner.runShape(sql, shape);
          });
      return;
    }
    List<ParsedStatement> parsed = lifecycle.stoppable(sql, () -> SqlParser.parseNew(sql));
    if (parsed.isEmpty()) {
      writer.emptyQueryResponse();
      return;
    }
    portals.close("");
    boolean single = parsed.size() == 1;
    int left = parsed.size();
    for (ParsedStatement statement : parsed) {
      left--;
      lifecycle.parsedNotices(statement);
      lifecycle.admit(statement.statement());
      if (statement.statement() instanceof Utility.Copy from && from.from()) {
        if (left > 0) {
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "COPY FROM STDIN must be the last statement of a query text");
        }
        copy.begin(statement, from, false);
        return;
      }
      lifecycle.attempt(
          statement.sql(),
          single,
          again -> {
            statement.ignored().forEach(writer::ignored);
            runner.runSimple(again ? SqlParser.parseOne(statement.sql()) : statement);
          });
    }
    lifecycle.commitImplicit();
  }

  /// Returns the text without its constants; null if it is not a single query or DML statement, or
  /// has no constants.
  private @Nullable Fingerprint shape(String sql) {
    boolean wanted = !status.isFailed() && settings.get("auto_parameterize").equals("on");
    return wanted ? FingerprintLexer.of(sql) : null;
  }

  /// Calls a function by its oid. The call runs as a query, and the reply is the bare value.
  public void functionCall(FrontendMessage.FunctionCall call) {
    CalledFunction function = CalledFunction.of(call.function());
    String sql = function.query();
    lifecycle.textArrives(sql);
    ParsedStatement parsed = SqlParser.parseOne(sql);
    lifecycle.admit(parsed.statement());
    List<SqlType> types = function.arguments();
    if (call.arguments().size() != types.size()) {
      throw new SqlException(
          SqlState.PROTOCOL_VIOLATION,
          "function call message contains %d arguments but function requires %d"
              .formatted(call.arguments().size(), types.size()));
    }
    List<@Nullable Object> values =
        ParameterDecoder.decoded(
            call.arguments(),
            call.argumentFormats(),
            types,
            writer.encoding(),
            executor.evaluation(List.of()));
    lifecycle.attempt(
        sql,
        true,
        _ -> {
          Object value = executor.call(sql, new ArrayList<>(types), values);
          writer.functionCallResponse(
              value == null
                  ? null
                  : call.resultFormat() == 1
                      ? BinaryFormat.encode(value, function.result(), writer.encoding())
                      : writer
                          .encoding()
                          .encode(
                              TextFormat.format(
                                  value, function.result(), executor.evaluation(List.of()))));
        });
  }
}
