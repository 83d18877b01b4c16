package io.massifdb.sqlengine.session.dispatch;

import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.PortalRunner;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Arguments;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.execution.portal.TextRows;
import io.massifdb.sqlengine.session.resources.SessionState;
import io.massifdb.sqlengine.state.authorization.RunAs;
import io.massifdb.sqlengine.statement.prepared.StatementPreparer;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import io.massifdb.systemcatalog.listing.ListedRelations;
import io.massifdb.txnlayer.IsolationLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// PREPARE, EXECUTE and DEALLOCATE.
public final class PreparedCommands {
  private final SessionContext session;
  private final CatalogStore catalog;
  private final ResultSink results;
  private final TextRows rows;
  private final BlockStatus status;
  private final Characteristics characteristics;
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final Map<String, PreparedStatement> statements;
  private final SessionState state;
  private final StatementPreparer preparer;
  private final PlanExecutor executor;
  private final PortalRunner portalRunner;

  public PreparedCommands(
      SessionContext session,
      CatalogStore catalog,
      ResultSink results,
      TextRows rows,
      BlockStatus status,
      Characteristics characteristics,
      KvTransaction kv,
      CatalogView catalogView,
      Map<String, PreparedStatement> statements,
      SessionState state,
      StatementPreparer preparer,
      PlanExecutor executor,
      PortalRunner portalRunner) {
    this.session = session;
    this.catalog = catalog;
    this.results = results;
    this.rows = rows;
    this.status = status;
    this.characteristics = characteristics;
    this.kv = kv;
    this.catalogView = catalogView;
    this.statements = statements;
    this.state = state;
    this.preparer = preparer;
    this.executor = executor;
    this.portalRunner = portalRunner;
  }

  public void prepare(Utility.Prepare prepare, String text) {
    if (statements.containsKey(prepare.name())) {
      throw new SqlException(
          SqlState.DUPLICATE_PREPARED_STATEMENT,
          "prepared statement \"" + prepare.name() + "\" already exists");
    }
    int[] oids = prepare.types().stream().map(this::resolve).mapToInt(SqlType::oid).toArray();
    statements.put(prepare.name(), preparer.prepare(prepare.sql(), oids));
    state.prepared(prepare.name(), text, true);
    if (status.inBlock() && characteristics.isolation() == IsolationLevel.REPEATABLE_READ) {
      // As in PostgreSQL, this fixes the snapshot, and with it the partitions that are seen.
      var _ = kv.open().readTimestamp();
    }
  }

  /// Looks up a type that the parser knows only by name.
  private SqlType resolve(SqlType type) {
    return CatalogTypes.resolve(
        type,
        new SearchOrder(catalog.latest(), session.databaseId(), session.searchPath().all()),
        ListedRelations.ALL,
        session.user().rights());
  }

  /// Runs a prepared query or DML statement and returns null. Returns any other statement, which
  /// the caller runs as a command.
  public @Nullable ParsedStatement execute(
      Utility.Execute execute, Arguments arguments, boolean describeRows) {
    PreparedStatement prepared = named(execute);
    ParsedStatement parsed = prepared.parsed();
    if (parsed == null) {
      results.emptyQueryResponse();
      return null;
    }
    List<@Nullable Object> values = values(execute, prepared);
    status.ensure();
    if (!(parsed.statement() instanceof Statement.Planned)) {
      return SqlParser.parseOne(prepared.sql());
    }
    Portal portal = new Portal(prepared, values, arguments.formats());
    rows.describe(preparer.columns(prepared), describeRows);
    portalRunner.run(portal, parsed, 0);
    return null;
  }

  private @Nullable Object constant(Statement.Expression argument, SqlType type) {
    if (argument.node() instanceof Expr.Literal literal) {
      return literal.kind() == Expr.Literal.Kind.NULL
          ? null
          : TextParser.parse(literal.text(), type, executor.evaluation(List.of()));
    }
    return executor
        .internal()
        .value(
            RunAs.CALLER,
            "SELECT CAST(("
                + argument.sql()
                + ") AS "
                + CatalogTypes.reference(type, catalogView.catalog())
                + ")",
            catalogView.catalog());
  }

  /// @param name null for DEALLOCATE ALL
  public void deallocate(@Nullable String name) {
    if (name == null) {
      statements.keySet().removeIf(it -> !it.isEmpty());
    } else if (statements.remove(name) == null) {
      throw noStatement(name);
    }
  }

  private static SqlException noStatement(String name) {
    return new SqlException(
        SqlState.INVALID_SQL_STATEMENT_NAME, "prepared statement \"" + name + "\" does not exist");
  }

  /// For EXPLAIN EXECUTE: the prepared statement with its values.
  public Portal bind(Utility.Execute execute) {
    PreparedStatement prepared = named(execute);
    return new Portal(prepared, values(execute, prepared), new short[0]);
  }

  private List<@Nullable Object> values(Utility.Execute execute, PreparedStatement prepared) {
    List<SqlType> types = prepared.parameterTypes();
    if (types.size() != execute.arguments().size()) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "wrong number of parameters for prepared statement \"" + execute.name() + "\"",
          "Expected %d parameters but got %d.".formatted(types.size(), execute.arguments().size()),
          null);
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      values.add(constant(execute.arguments().get(i), types.get(i)));
    }
    return values;
  }

  Optional<PreparedStatement> find(String name) {
    return Optional.ofNullable(statements.get(name));
  }

  private PreparedStatement named(Utility.Execute execute) {
    return find(execute.name())
        .orElseThrow(() -> noStatement(execute.name()))
        .withCurrentTypes(executor.plans());
  }
}
