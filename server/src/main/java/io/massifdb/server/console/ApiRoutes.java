package io.massifdb.server.console;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.api.Charts;
import io.massifdb.server.console.api.NameSearch;
import io.massifdb.server.console.api.Overview;
import io.massifdb.server.console.api.RangeAnswers;
import io.massifdb.server.console.api.ResourceCharts;
import io.massifdb.server.console.api.SqlAnswers;
import io.massifdb.server.console.api.TablePage;
import io.massifdb.server.console.api.TableSizes;
import io.massifdb.server.console.api.Viewer;
import io.massifdb.server.console.api.ViewerSession;
import io.massifdb.server.console.history.ChartHistory;
import io.massifdb.server.console.history.ClusterWatch;
import io.massifdb.server.console.history.RangeMap;
import io.massifdb.server.node.Node;
import io.massifdb.sqlengine.state.audit.AuditLog;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Handles one authenticated request to a route under `/api`.
final class ApiRoutes {
  private static final long CHART_MINUTES = 10;
  private static final long SQL_WAIT_SECONDS = 5;

  private final Request request;
  private final Viewer viewer;
  private final Node node;
  private final Shared shared;

  /// The state that all requests share.
  ///
  /// @param sqlTurns limits the SQL sessions, which count against no other limit
  record Shared(
      ClusterWatch watch, AuditLog audit, Semaphore sqlTurns, @Nullable DemoControls demo) {}

  ApiRoutes(Request request, Viewer viewer, Node node, Shared shared) {
    this.request = request;
    this.viewer = viewer;
    this.node = node;
    this.shared = shared;
  }

  /// Throws [Refusal] or [SqlException].
  Object answer() {
    return request.isPost() ? post() : get();
  }

  private Object get() {
    return switch (request.path()) {
      case "/api/overview" -> Overview.of(node, observation(), shared.watch().charts());
      case "/api/charts" -> Charts.of(shared.watch().charts().points(chartPeriod(), chartNode()));
      case "/api/resources" -> resources();
      case "/api/ranges" ->
          ranges().at(request.number("at", 0, Long.MAX_VALUE, Long.MAX_VALUE), search());
      case "/api/events" -> ranges().eventsAfter(request.number("since", 0, Long.MAX_VALUE, 0));
      case "/api/statements" -> statements();
      case "/api/statement-text" -> statementText();
      case "/api/sessions" -> sql(SqlAnswers::sessions);
      case "/api/contention" -> sql(SqlAnswers::contention);
      case "/api/jobs" -> sql(SqlAnswers::jobs);
      case "/api/backups" -> sql(answers -> answers.backups(rights().isUnrestricted()));
      case "/api/slots" -> sql(SqlAnswers::slots);
      case "/api/databases" -> sql(SqlAnswers::databases);
      case "/api/tables" -> tables();
      case "/api/views" -> sql(openDatabase(), SqlAnswers::views);
      case "/api/table" -> table();
      case "/api/demo" -> demo().state();
      default -> throw notFound();
    };
  }

  private Object post() {
    return switch (request.path()) {
      case "/api/sessions/cancel" -> sql(answers -> answers.cancel(processId()));
      case "/api/sessions/terminate" -> sql(answers -> answers.terminate(processId()));
      case "/api/demo/bank", "/api/demo/node" -> demoAction(demo());
      default -> throw notFound();
    };
  }

  private Refusal notFound() {
    return new Refusal(404, "there is no such route for " + request.method());
  }

  private int processId() {
    return (int) request.number("pid", 0, Integer.MAX_VALUE);
  }

  private ClusterWatch.Observation observation() {
    return shared
        .watch()
        .look()
        .orElseThrow(() -> new Refusal(503, "the node has not seen its cluster yet"));
  }

  private Rights rights() {
    return viewer.rights(node.catalog().latest());
  }

  private Duration chartPeriod() {
    return Duration.ofMinutes(
        request.number("minutes", 1, ChartHistory.KEPT.toMinutes(), CHART_MINUTES));
  }

  /// Null for all nodes. Also waits for a fresh sample.
  private @Nullable NodeId chartNode() {
    int only = (int) request.number("node", 1, Integer.MAX_VALUE, 0);
    NodeId member = only == 0 ? null : new NodeId(only);
    RangeMap map = observation().map();
    if (member != null && !map.nodes().containsKey(member)) {
      throw new Refusal(404, "there is no node " + only);
    }
    return member;
  }

  private ResourceCharts resources() {
    Duration period = chartPeriod();
    NodeId only = chartNode();
    return ResourceCharts.of(shared.watch().charts().resources(period), only);
  }

  private Object statements() {
    String period = request.optional("period");
    if (period != null && !SqlAnswers.PERIODS.contains(period)) {
      throw new Refusal(400, "period must be one of " + String.join(", ", SqlAnswers.PERIODS));
    }
    return sql(answers -> answers.statements(period));
  }

  private Object statementText() {
    long id = request.number("id", Long.MIN_VALUE, Long.MAX_VALUE);
    return sql(answers -> answers.fullText(id));
  }

  private TablePage table() {
    String database = openDatabase();
    long id = request.number("id", 1, Integer.MAX_VALUE);
    RangeMap map = observation().map();
    Rights rights = rights();
    CatalogSnapshot catalog = rights.catalog();
    Optional<Long> databaseId = catalog.database(database).map(DatabaseDescriptor::id);
    return catalog
        .table(id)
        .filter(table -> databaseId.equals(Optional.of(table.databaseId())))
        .flatMap(table ->
            sql(
                database,
                answers ->
                    answers
                        .definition(id)
                        .map(it -> TablePage.of(it, table, node.sizes(), map, rights))))
        .orElseThrow(() -> new Refusal(404, "there is no such table; it may have been dropped"));
  }

  private String openDatabase() {
    String name = request.text("database");
    if (!databases().contains(name)) {
      throw new Refusal(404, "there is no such database that this role may connect to");
    }
    return name;
  }

  private RangeAnswers ranges() {
    return new RangeAnswers(shared.watch().ranges(), observation().map().time(), rights());
  }

  private Object tables() {
    RangeMap map = observation().map();
    List<String> wanted =
        request.optional("database") == null ? databases() : List.of(openDatabase());
    SqlAnswers.Tables tables =
        SqlAnswers.Tables.together(
            wanted.stream().map(database -> sql(database, SqlAnswers::tables)).toList());
    acquireSqlSlot();
    try {
      return new TableSizes(node.sizes(), map, rights()).measured(tables, search());
    } finally {
      shared.sqlTurns().release();
    }
  }

  private NameSearch search() {
    return new NameSearch(request.optional("find"));
  }

  private List<String> databases() {
    return viewer.databases(node.catalog().latest());
  }

  /// For views that show the whole cluster from any database.
  private Object sql(Function<SqlAnswers, Object> question) {
    List<String> open = databases();
    if (open.isEmpty()) {
      throw new Refusal(403, "this role may connect to no database");
    }
    return sql(open.getFirst(), question);
  }

  private <T> T sql(String database, Function<SqlAnswers, T> question) {
    String trouble = node.health().trouble().orElse(null);
    if (trouble != null) {
      throw new Refusal(503, "this node cannot serve SQL: " + trouble);
    }
    acquireSqlSlot();
    String client = request.client().getAddress().getHostAddress();
    try (var session = new ViewerSession(node, viewer, database, shared.audit(), client)) {
      return question.apply(new SqlAnswers(session));
    } finally {
      shared.sqlTurns().release();
    }
  }

  private void acquireSqlSlot() {
    try {
      if (shared.sqlTurns().tryAcquire(SQL_WAIT_SECONDS, TimeUnit.SECONDS)) {
        return;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw new Refusal(503, "the console is busy with other requests");
  }

  private DemoControls demo() {
    DemoControls demo = shared.demo();
    if (demo == null) {
      throw new Refusal(404, "this route exists only in massif demo");
    }
    return demo;
  }

  private enum BankAction {
    START,
    STOP
  }

  private Object demoAction(DemoControls demo) {
    try {
      if (request.path().endsWith("/bank")) {
        demo.runBank(action(BankAction.values()) == BankAction.START);
      } else {
        demo.act(
            (int) request.number("node", 1, demo.nodes()),
            action(DemoControls.NodeAction.values()));
      }
    } catch (IllegalStateException e) {
      throw new Refusal(409, String.valueOf(e.getMessage()));
    }
    return demo.state();
  }

  private <T extends Enum<T>> T action(T[] actions) {
    for (T action : actions) {
      if (action.name().toLowerCase(Locale.ROOT).equals(request.text("action"))) {
        return action;
      }
    }
    throw new Refusal(400, "there is no such action");
  }
}
