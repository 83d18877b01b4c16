package io.massifdb.sqlengine.statement.prepared;

import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.TransactionOpener;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.plan.SessionPlans;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.statement.command.CallCommand;
import io.massifdb.sqlengine.statement.explain.ExplainText;
import io.massifdb.sqlengine.statement.explain.Explainer;
import io.massifdb.sqlengine.statement.job.JobArguments;
import io.massifdb.sqlengine.statement.lifecycle.StatementLifecycle;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.JobStatement;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Parses and plans a statement for later, and so finds the types of its parameters.
public final class StatementPreparer {
  private final CatalogStore catalog;
  private final long databaseId;
  private final StatementLifecycle lifecycle;
  private final TransactionOpener opener;
  private final SessionPlans plans;

  public StatementPreparer(
      CatalogStore catalog,
      long databaseId,
      StatementLifecycle lifecycle,
      TransactionOpener opener,
      SessionPlans plans) {
    this.catalog = catalog;
    this.databaseId = databaseId;
    this.lifecycle = lifecycle;
    this.opener = opener;
    this.plans = plans;
  }

  public PreparedStatement prepare(String sql, int[] oids) {
    List<@Nullable SqlType> given = types(oids);
    List<ParsedStatement> parsed = SqlParser.parseNew(sql);
    if (parsed.isEmpty()) {
      return new PreparedStatement(sql, null, given, List.of());
    }
    if (parsed.size() > 1) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR, "cannot insert multiple commands into a prepared statement");
    }
    ParsedStatement statement = parsed.getFirst();
    lifecycle.admit(statement.statement());
    lifecycle.parsedNotices(statement);
    return prepare(statement, given);
  }

  /// Prepares a query or DML statement without notices or other side effects. Returns null for any
  /// other statement and for AS OF.
  public @Nullable PreparedStatement prepareAhead(FrontendMessage.Parse message) {
    List<ParsedStatement> parsed = SqlParser.parseNew(message.sql());
    return parsed.size() == 1
            && parsed.getFirst().asOf() == null
            && parsed.getFirst().statement() instanceof Statement.Planned
        ? prepare(parsed.getFirst(), types(message.parameterOids()))
        : null;
  }

  private List<@Nullable SqlType> types(int[] oids) {
    List<@Nullable SqlType> given = new ArrayList<>();
    for (int oid : oids) {
      given.add(oid == 0 || oid == SqlType.UNKNOWN.oid() ? null : type(oid));
    }
    return given;
  }

  /// Returns null for an unknown oid; the type is then inferred from the statement.
  private @Nullable SqlType type(int oid) {
    SqlType type = SqlType.fromOid(oid, -1);
    return type == null ? CatalogTypes.byOid(oid, catalog.latest(), databaseId) : type;
  }

  public PreparedStatement prepare(ParsedStatement parsed, List<@Nullable SqlType> given) {
    if (!(parsed.statement() instanceof Statement.Planned)) {
      return new PreparedStatement(parsed.sql(), parsed, given, parametersOfCommand(parsed, given));
    }
    PlannedStatement plan =
        opener.withoutBeginning(() -> {
          opener.begin(parsed);
          return plans.toPrepare(parsed, given);
        });
    return new PreparedStatement(
        parsed.sql(), parsed, given, plan.parameterTypes(), plan.columns());
  }

  /// Returns the columns of the result of a query or of DML.
  public List<Column> columns(PreparedStatement statement) {
    ParsedStatement parsed = Objects.requireNonNull(statement.parsed());
    opener.begin(parsed);
    return plans.withoutLocks(() -> plans.of(statement, parsed).columns());
  }

  /// Plans the query that computes the arguments of a CALL.
  public PlannedStatement planArguments(
      Utility.Call call, ParsedStatement parsed, List<@Nullable SqlType> given) {
    ParsedStatement query = CallCommand.query(call, parsed);
    opener.begin(query);
    return plans.ofTree(query, given);
  }

  private List<SqlType> parametersOfCommand(ParsedStatement parsed, List<@Nullable SqlType> given) {
    if (parsed.statement() instanceof JobStatement) {
      return JobArguments.parameterTypes(parsed, given);
    }
    if (!(parsed.statement() instanceof Statement.QueryHolder holder)) {
      return List.of();
    }
    return switch (holder) {
      case Utility.Call it ->
          opener.withoutBeginning(() -> planArguments(it, parsed, given)).parameterTypes();
      // A client that declares no parameters binds none for a generic plan.
      case Utility.Explain it when Explainer.isGeneric(it) && given.isEmpty() -> List.of();
      case Utility.Explain it -> {
        ParsedStatement inner = ExplainText.explained(it, parsed);
        yield inner.statement() instanceof Statement.Planned
            ? parametersOf(inner.sql(), parsed, given)
            : List.of();
      }
      case Utility.DeclareCursor it -> parametersOf(it.querySql(), parsed, given);
      case Ddl.InvalidateConstraints it -> parametersOf(it.querySql(), parsed, given);
      case Ddl.CreateTableAs it ->
          it.materializedView() ? List.of() : parametersOf(it.querySql(), parsed, given);
    };
  }

  private List<SqlType> parametersOf(
      String query, ParsedStatement holder, List<@Nullable SqlType> given) {
    return holder.parameterCount() == 0
        ? List.of()
        : prepare(SqlParser.parseOne(query), given).parameterTypes();
  }
}
