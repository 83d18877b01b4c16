package io.massifdb.sqlengine.statement.lifecycle;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.cluster.job.Job;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.planner.statistics.ColumnStatistics;
import io.massifdb.planner.statistics.TableStatistics;
import io.massifdb.sqlengine.state.activity.RunningStatement;
import io.massifdb.sqlengine.state.authorization.Authorizer;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.sqlengine.state.peers.QuestionCodec;
import io.massifdb.sqlengine.state.statistics.ColumnSummaries;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.sqlengine.statement.job.ShownJobs;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlengine.transaction.usage.UsageCodec;
import io.massifdb.systemcatalog.state.Counts;
import io.massifdb.systemcatalog.state.StatementCost;
import io.massifdb.systemcatalog.state.StatisticsPort;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Provides a session's statistics views with the sums of all nodes' counts. A statement asks the
/// nodes once, however often it reads the views. Confined to the session's thread.
public final class SessionStatistics implements StatisticsPort {
  /// Thousands of statements with their plans take longer than the usual second.
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Jobs jobs;
  private final StatisticsStore statistics;
  private final ClusterBackends backends;
  private final SessionContext session;
  private final BiConsumer<String, @Nullable String> warnings;
  private boolean asked;
  private @Nullable Counts relations;
  private @Nullable Counts databases;
  private @Nullable List<FullText> fullTexts;

  /// By question. Those of the two topics differ in their second number.
  private final Map<List<Long>, Statements> statements = new HashMap<>();

  /// @param warnings receives a view's name and a description of the nodes missing from it, or null
  public SessionStatistics(
      Jobs jobs,
      StatisticsStore statistics,
      ClusterBackends backends,
      SessionContext session,
      BiConsumer<String, @Nullable String> warnings) {

    this.jobs = jobs;
    this.statistics = statistics;
    this.backends = backends;
    this.session = session;
    this.warnings = warnings;
  }

  public void ends(RunningStatement statement) {
    if (asked) {
      forget();
    }
  }

  private void forget() {
    asked = false;
    relations = null;
    databases = null;
    fullTexts = null;
    statements.clear();
  }

  @Override
  public Counts relations(String view) {
    if (relations == null) {
      relations = counts(view, UsageCodec.RELATIONS);
    }
    return relations;
  }

  @Override
  public Counts databases(String view) {
    if (databases == null) {
      databases = counts(view, UsageCodec.DATABASES);
    }
    return databases;
  }

  private Counts counts(String view, String topic) {
    Counts counts = new Counts();
    for (byte[] answer : ask(view, topic, List.of(session.databaseId()))) {
      UsageCodec.addFigures(answer, counts);
    }
    return counts;
  }

  @Override
  public Map<Long, Long> sessionsByNode() {
    Map<Long, Long> sessions = new HashMap<>();
    backends
        .questions()
        .ask(UsageCodec.SESSIONS, QuestionCodec.numbers(List.of()))
        .byNode()
        .forEach((node, answer) ->
            sessions.put((long) node.value(), QuestionCodec.numbers(answer).getFirst()));
    return sessions;
  }

  @Override
  public Counts ofTransaction() {
    return session.usage().ofBlock();
  }

  @Override
  public Statements statements(String view, Detail detail) {
    List<Long> wanted =
        List.of(
            detail == Detail.NO_ENTRIES ? 0L : 1L, detail == Detail.ENTRIES_AND_PLANS ? 1L : 0L);
    return statements.computeIfAbsent(wanted, _ -> gather(view, UsageCodec.STATEMENTS, wanted));
  }

  @Override
  public List<StatementCost> recentStatements(String view, Duration period, boolean withPlans) {
    List<Long> wanted = List.of(withPlans ? 1L : 0L, period.toSeconds());
    return statements
        .computeIfAbsent(wanted, _ -> gather(view, UsageCodec.RECENT_STATEMENTS, wanted))
        .entries();
  }

  @Override
  public List<FullText> fullTexts(String view) {
    if (fullTexts == null) {
      Map<StatementCost.Key, FullText> texts = new LinkedHashMap<>();
      for (byte[] answer : ask(view, UsageCodec.STATEMENT_TEXTS, List.of())) {
        UsageCodec.texts(answer).forEach(text -> texts.putIfAbsent(text.key(), text));
      }
      fullTexts = List.copyOf(texts.values());
    }
    return fullTexts;
  }

  private Statements gather(String view, String topic, List<Long> wanted) {
    Map<StatementCost.Key, StatementCost> costs = new LinkedHashMap<>();
    long evictions = 0;
    long resetMicros = 0;
    for (byte[] answer : ask(view, topic, wanted)) {
      Statements ofNode = UsageCodec.statements(answer);
      ofNode.entries().forEach(cost -> costs.merge(cost.key(), cost, StatementCost::plus));
      evictions += ofNode.evictions();
      resetMicros = Math.max(resetMicros, ofNode.resetMicros());
    }
    return new Statements(List.copyOf(costs.values()), evictions, resetMicros);
  }

  @Override
  public void resetCounters(long oid) {
    reset(UsageCodec.RESET_COUNTERS, List.of(session.databaseId(), oid));
  }

  @Override
  public void resetStatements(StatementCost.Key which) {
    reset(
        UsageCodec.RESET_STATEMENTS, List.of(which.userId(), which.databaseId(), which.queryId()));
  }

  private void reset(String topic, List<Long> what) {
    var _ = ask("the reset", topic, what);
    forget();
  }

  private Collection<byte[]> ask(String view, String topic, List<Long> question) {
    asked = true;
    NodeQuestions.Answers answers =
        backends.questions().ask(topic, QuestionCodec.numbers(question), TIMEOUT);
    session.interruption().check();
    warnings.accept(view, answers.gaps());
    return answers.byNode().values();
  }

  @Override
  public List<ColumnSummary> columns(TableDescriptor table) {
    return ColumnSummaries.of(table, statistics.table(table.id()));
  }

  @Override
  public void requireMaintainer(TableDescriptor table) {
    if (!Authorizer.mayAnalyze(session.user().rights(), table)) {
      throw Rights.denied(table.kindName(), table.name());
    }
  }

  @Override
  public void setRows(TableDescriptor table, double rows) {
    if (rows < 0) {
      statistics.remove(table.id());
    } else {
      statistics.put(table.id(), new TableStatistics(rows, statistics.table(table.id()).columns()));
    }
  }

  @Override
  public void setColumn(TableDescriptor table, int columnId, @Nullable ColumnSummary summary) {
    TableStatistics known = statistics.table(table.id());
    Map<Integer, ColumnStatistics> columns = new HashMap<>(known.columns());
    columns.compute(columnId, (_, _) -> summary == null ? null : ColumnSummaries.encoded(summary));
    statistics.put(table.id(), new TableStatistics(known.rows(), columns));
  }

  @Override
  public List<Job> jobs() {
    return ShownJobs.all(jobs);
  }
}
