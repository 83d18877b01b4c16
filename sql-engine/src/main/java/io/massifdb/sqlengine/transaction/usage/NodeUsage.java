package io.massifdb.sqlengine.transaction.usage;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.execution.usage.TableUsage;
import io.massifdb.expression.SqlException;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.planner.Planner;
import io.massifdb.planner.explain.Explanation;
import io.massifdb.planner.explain.StructuredFormat;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.sqlengine.state.peers.QuestionCodec;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import io.massifdb.systemcatalog.state.StatementCost;
import io.massifdb.systemcatalog.state.StatisticsPort.FullText;
import io.massifdb.systemcatalog.state.StatisticsPort.Statements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's usage counters since it started. It also answers the other nodes' questions about
/// them. Thread-safe.
public final class NodeUsage {
  private static final Logger LOG = LoggerFactory.getLogger(NodeUsage.class);
  private static final Duration TELLING_TIMEOUT = Duration.ofSeconds(1);
  private static final byte[] DONE = new byte[0];

  /// A console asks every few seconds, so only the plans of the most costly statements are
  /// formatted.
  private static final int PLANS_SHOWN = 500;

  final CounterRegistry counters = new CounterRegistry();
  final StatementRegistry statements = new StatementRegistry();
  final Set<SessionUsage> sessions = ConcurrentHashMap.newKeySet();

  private final NodeId self;
  private final NodeQuestions questions;
  private final CatalogStore catalog;
  private final StatisticsStore statistics;
  private final Clock clock;
  private final TableCounting tables;
  private volatile long statementsResetMicros;

  public NodeUsage(
      NodeId self,
      NodeQuestions questions,
      CatalogStore catalog,
      StatisticsStore statistics,
      Clock clock) {
    this.self = self;
    this.questions = questions;
    this.catalog = catalog;
    this.statistics = statistics;
    this.clock = clock;
    this.tables =
        new TableCounting(
            counters,
            catalog,
            null,
            (table, changed, added) -> statistics.count(table, changed, added, 0));
    this.statementsResetMicros = nowMicros();
    answer(UsageCodec.DATABASES, _ -> UsageCodec.figures(ofDatabases()));
    answer(UsageCodec.RELATIONS, asked -> UsageCodec.figures(ofRelations(asked.getFirst())));
    answer(UsageCodec.STATEMENTS, asked -> statements(asked.get(0) != 0, asked.get(1) != 0, null));
    answer(
        UsageCodec.RECENT_STATEMENTS,
        asked -> statements(true, asked.get(0) != 0, Duration.ofSeconds(asked.get(1))));
    answer(UsageCodec.STATEMENT_TEXTS, _ -> UsageCodec.texts(fullTexts()));
    answer(UsageCodec.RESET_COUNTERS, asked -> resetCounters(asked.get(0), asked.get(1)));
    answer(
        UsageCodec.RESET_STATEMENTS,
        asked -> resetStatements(new StatementCost.Key(asked.get(0), asked.get(1), asked.get(2))));
    answer(UsageCodec.ANALYZED, this::analyzedElsewhere);
    answer(UsageCodec.EMPTIED, this::reload);
    answer(UsageCodec.SESSIONS, _ -> QuestionCodec.numbers(List.of((long) sessions.size())));
  }

  private void answer(String topic, Function<List<Long>, byte[]> answerer) {
    questions.answer(topic, question -> answerer.apply(QuestionCodec.numbers(question)));
  }

  /// For plans that run without a session.
  public TableUsage tables() {
    return tables;
  }

  /// Removes the counters of dropped objects. One thread calls this periodically.
  public void sweep() {
    counters.dateScans(nowMicros());
    counters.sweep(catalog.latest());
  }

  /// Records that this node has stored new statistics of the tables, and waits for the other nodes
  /// to reload them.
  public void analyzed(List<Long> tableIds, boolean automatically) {
    if (tableIds.isEmpty()) {
      return;
    }
    for (Counters table : countersOf(tableIds)) {
      table.add(automatically ? Counter.AUTOMATIC_ANALYSES : Counter.ANALYSES, 1);
      table.set(
          automatically ? Counter.LAST_AUTOMATIC_ANALYSIS : Counter.LAST_ANALYSIS, nowMicros());
      table.set(Counter.MODIFIED_SINCE_ANALYSIS, 0);
    }
    // A node that misses the message reads them at its next refresh.
    var _ =
        questions.askOthers(
            UsageCodec.ANALYZED, QuestionCodec.numbers(tableIds), TELLING_TIMEOUT, _ -> false);
  }

  int nodes() {
    return questions.nodes();
  }

  /// Returns the summed counts of the other nodes that answer, for the relations of a database.
  Counts ofOtherNodes(long databaseId) {
    Counts counts = new Counts();
    byte[] question = QuestionCodec.numbers(List.of(databaseId));
    questions
        .askOthers(UsageCodec.RELATIONS, question, TELLING_TIMEOUT, _ -> false)
        .byNode()
        .forEach((_, answer) -> UsageCodec.addFigures(answer, counts));
    return counts;
  }

  /// Marks tables as never analyzed on all nodes, after a TRUNCATE has committed. Does not throw.
  public void emptied(List<Long> tableIds) {
    List<Long> known = tableIds.stream().filter(statistics::isKnown).toList();
    if (known.isEmpty()) {
      return;
    }
    try {
      known.forEach(statistics::remove);
    } catch (SqlException e) {
      LOG.debug("statistics not removed", e);
    }
    var _ =
        questions.askOthers(
            UsageCodec.EMPTIED, QuestionCodec.numbers(known), TELLING_TIMEOUT, _ -> false);
  }

  private List<Counters> countersOf(List<Long> tableIds) {
    List<Counters> found = new ArrayList<>();
    for (long id : tableIds) {
      Counters table = tables.table(id);
      if (table != null) {
        found.add(table);
      }
    }
    return found;
  }

  private List<Figure> ofRelations(long databaseId) {
    List<Counters> relations = counters.relations(databaseId);
    long now = nowMicros();
    relations.forEach(it -> it.dateScans(now));
    return figures(relations);
  }

  private List<Figure> ofDatabases() {
    List<Figure> figures = figures(counters.databases());
    sessions.forEach(session -> session.addTo(figures));
    return figures;
  }

  private static List<Figure> figures(Collection<Counters> all) {
    List<Figure> figures = new ArrayList<>();
    all.forEach(each -> each.addTo(figures));
    return figures;
  }

  /// @param period null for all runs since the last reset
  private byte[] statements(boolean withEntries, boolean withPlans, @Nullable Duration period) {
    record Read(StatementCost cost, @Nullable PhysicalPlan plan) {}
    long nowNanos = clock.monotonicNanos();
    long zeroMicros = nowMicros() - nowNanos / 1000;
    List<Read> all = new ArrayList<>();
    if (withEntries) {
      for (StatementEntry entry : statements.all()) {
        StatementCost cost =
            period == null
                ? entry.cost(self.value(), zeroMicros)
                : entry.costSince(nowNanos - period.toNanos(), self.value(), zeroMicros);
        if (cost != null) {
          all.add(new Read(cost, entry.plan()));
        }
      }
    }
    all.sort(Comparator.comparingDouble(it -> -it.cost().whole().total()));
    List<StatementCost> costs = new ArrayList<>(all.size());
    int plansLeft = withPlans ? PLANS_SHOWN : 0;
    for (Read read : all) {
      PhysicalPlan plan = read.plan();
      costs.add(plan != null && plansLeft-- > 0 ? read.cost().withPlan(json(plan)) : read.cost());
    }
    return UsageCodec.statements(
        new Statements(costs, statements.evictions(), statementsResetMicros));
  }

  private List<FullText> fullTexts() {
    List<FullText> texts = new ArrayList<>();
    for (StatementEntry entry : statements.all()) {
      String text = entry.fullText();
      if (text != null) {
        texts.add(new FullText(entry.key, text));
      }
    }
    return texts;
  }

  private String json(PhysicalPlan plan) {
    return StructuredFormat.JSON.print(
        Explanation.of(plan, Planner.estimator(statistics.forPlanner()), _ -> null, true)
            .fields(null));
  }

  /// @param oid a table or an index; 0 for all of them and the database itself
  private byte[] resetCounters(long databaseId, long oid) {
    Counters database = counters.database(databaseId);
    if (oid == 0) {
      database.reset();
      sessions.forEach(session -> session.restartTime(databaseId));
    }
    counters.relations(databaseId).stream()
        .filter(it -> oid == 0 || it.oid == oid)
        .forEach(Counters::reset);
    database.set(Counter.LAST_RESET, nowMicros());
    return DONE;
  }

  private byte[] resetStatements(StatementCost.Key which) {
    statements.reset(which);
    if (which.isAll()) {
      statementsResetMicros = nowMicros();
    }
    return DONE;
  }

  private byte[] analyzedElsewhere(List<Long> tableIds) {
    countersOf(tableIds).forEach(table -> table.set(Counter.MODIFIED_SINCE_ANALYSIS, 0));
    tableIds.forEach(statistics::restartCounts);
    return reload(tableIds);
  }

  private byte[] reload(List<Long> tableIds) {
    try {
      statistics.reload(tableIds);
    } catch (SqlException e) {
      LOG.debug("statistics not refreshed", e);
    }
    return DONE;
  }

  private long nowMicros() {
    return clock.wallMillis() * 1000;
  }
}
