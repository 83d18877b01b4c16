package io.massifdb.sqlengine.session.dispatch;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.datetime.IntervalParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.PortalRunner;
import io.massifdb.sqlengine.execution.TransactionOpener;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.plan.SessionPlans;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlfrontend.fingerprint.Fingerprint;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs one statement in the session's transaction. It hands queries and DML to [PortalRunner] and
/// all else to [CommandRunner].
public final class StatementRunner {
  private final ResultSink results;
  private final BlockStatus status;
  private final CatalogView catalogView;
  private final TransactionOpener opener;
  private final PlanExecutor executor;
  private final PortalRunner portalRunner;
  private final CommandRunner commands;
  private final SessionPlans plans;

  public StatementRunner(
      ResultSink results,
      BlockStatus status,
      CatalogView catalogView,
      TransactionOpener opener,
      PlanExecutor executor,
      PortalRunner portalRunner,
      CommandRunner commands) {
    this.results = results;
    this.status = status;
    this.catalogView = catalogView;
    this.opener = opener;
    this.executor = executor;
    this.portalRunner = portalRunner;
    this.commands = commands;
    this.plans = executor.plans();
  }

  /// Runs a statement of a simple query. It describes its own rows, always in text format.
  public void runSimple(ParsedStatement parsed) {
    if (!(parsed.statement() instanceof Statement.Planned)) {
      commands.run(parsed, Arguments.NONE, true);
      return;
    }
    opener.begin(parsed);
    portalRunner.runAtOnce(prepared(parsed), plans.once(parsed), List.of());
  }

  /// Runs a simple query that is one query or DML statement. If its shape has a cached plan, it is
  /// neither parsed nor planned. Otherwise it is planned normally and the shape is learned.
  public void runShape(String sql, Fingerprint shape) {
    status.ensure();
    if (catalogView.hasOwnSchemaChanges()) {
      ParsedStatement parsed = SqlParser.parseOneNew(sql);
      portalRunner.runAtOnce(prepared(parsed), plans.once(parsed), List.of());
      return;
    }
    PlannedStatement known = plans.ofShape(shape);
    List<@Nullable Object> values = known == null ? null : values(shape, known.parameterTypes());
    if (known != null && values != null) {
      known = plans.admitted(shape, known, values);
    }
    if (known != null && values != null) {
      portalRunner.runAtOnce(
          new PreparedStatement(sql, null, shape.types(), known.parameterTypes()), known, values);
      return;
    }
    ParsedStatement parsed = SqlParser.parseOneNew(sql);
    PlannedStatement plan = plans.once(parsed);
    plans.learn(shape, plan);
    portalRunner.runAtOnce(prepared(parsed), plan, List.of());
  }

  private static PreparedStatement prepared(ParsedStatement parsed) {
    return new PreparedStatement(parsed.sql(), parsed, List.of(), List.of());
  }

  /// Returns null if a constant is not valid for its type. Ordinary planning then reports the error
  /// with its position.
  private @Nullable List<@Nullable Object> values(Fingerprint shape, List<SqlType> types) {
    EvaluationContext evaluation = executor.evaluation(List.of());
    List<@Nullable Object> values = new ArrayList<>(types.size());
    try {
      for (int i = 0; i < types.size(); i++) {
        String text = shape.literals().get(i).text();
        if (types.get(i).kind() == TypeKind.INTERVAL
            && IntervalParser.dependsOnFields(text, evaluation.textStyle().intervals())) {
          // A literal is parsed with its column's interval fields, which a parameter's type lacks.
          return null;
        }
        values.add(TextParser.parse(text, types.get(i), evaluation));
      }
      return values;
    } catch (SqlException _) {
      return null;
    }
  }

  /// Runs a portal, from its beginning or from where it stopped.
  public void runPortal(Portal portal, ParsedStatement parsed, int maxRows) {
    if (portal.isFinished()) {
      // As PostgreSQL: a finished portal gives no more rows.
      results.commandComplete("SELECT 0");
      return;
    }
    if (!(parsed.statement() instanceof Statement.Planned)) {
      commands.run(parsed, portal.arguments(), false);
      portal.finish();
      return;
    }
    portalRunner.run(portal, parsed, maxRows);
  }

  /// RowDescription or NoData of a prepared statement.
  public void describe(PreparedStatement statement, short[] formats) {
    List<Column> columns = opener.withoutBeginning(() -> commands.columns(statement));
    ParsedStatement parsed = statement.parsed();
    boolean query = parsed != null && parsed.statement() instanceof Statement.Query;
    if (columns.isEmpty() && !query) {
      results.noData();
    } else {
      results.rowDescription(ResultEncoder.withFormats(columns, formats));
    }
  }
}
