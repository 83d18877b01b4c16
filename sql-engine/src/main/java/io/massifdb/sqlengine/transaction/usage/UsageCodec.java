package io.massifdb.sqlengine.transaction.usage;

import static io.massifdb.sqlengine.state.peers.QuestionCodec.parse;

import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.proto.Questions;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import io.massifdb.systemcatalog.state.StatementCost;
import io.massifdb.systemcatalog.state.StatementCost.Totals;
import io.massifdb.systemcatalog.state.StatisticsPort.FullText;
import io.massifdb.systemcatalog.state.StatisticsPort.Statements;
import io.massifdb.systemcatalog.state.Timing;
import java.util.List;
import java.util.Optional;

/// Encodes a node's answers about statistics. Each question is a list of numbers.
public final class UsageCodec {
  public static final String DATABASES = "statistics.databases";
  public static final String RELATIONS = "statistics.relations";
  public static final String STATEMENTS = "statistics.statements";
  public static final String RECENT_STATEMENTS = "statistics.recent-statements";
  public static final String STATEMENT_TEXTS = "statistics.statement-texts";
  public static final String RESET_COUNTERS = "statistics.reset-counters";
  public static final String RESET_STATEMENTS = "statistics.reset-statements";
  static final String ANALYZED = "statistics.analyzed";
  static final String EMPTIED = "statistics.emptied";
  public static final String SESSIONS = "statistics.sessions";

  private static final List<Counter> COUNTERS = List.of(Counter.values());

  private UsageCodec() {}

  static byte[] figures(List<Figure> figures) {
    var out = Questions.Figures.newBuilder();
    for (Figure it : figures) {
      out.addFiguresBuilder()
          .setOid(it.oid())
          .setCounter(it.counter().number())
          .setValue(it.value());
    }
    return out.build().toByteArray();
  }

  /// Skips the counters of later releases.
  public static void addFigures(byte[] bytes, Counts counts) {
    for (var in : parse(Questions.Figures.parser(), bytes).getFiguresList()) {
      if (in.getCounter() < COUNTERS.size()) {
        counts.add(in.getOid(), COUNTERS.get(in.getCounter()), in.getValue());
      }
    }
  }

  static byte[] statements(Statements statements) {
    var out = Questions.Statements.newBuilder();
    for (StatementCost cost : statements.entries()) {
      var it = addEntry(out, cost.key(), cost.query()).setUser(cost.user());
      it.setPlanning(toProto(cost.planning())).setExecution(toProto(cost.execution()));
      it.setWhole(toProto(cost.whole())).setLastRunMicros(cost.lastRunMicros());
      Totals totals = cost.totals();
      it.setRows(totals.rows()).setErrors(totals.errors()).setRetries(totals.retries());
      it.setTemporaryBytes(totals.temporaryBytes()).setLockNanos(totals.lockNanos());
      it.setConsensusNanos(totals.consensusNanos()).setOracleNanos(totals.oracleNanos());
      it.addAllNodes(cost.nodes());
      Optional.ofNullable(cost.lastError()).ifPresent(it::setLastError);
      Optional.ofNullable(cost.plan()).ifPresent(it::setPlan);
    }
    out.setEvictions(statements.evictions()).setResetMicros(statements.resetMicros());
    return out.build().toByteArray();
  }

  public static Statements statements(byte[] bytes) {
    var in = parse(Questions.Statements.parser(), bytes);
    List<StatementCost> costs = Each.map(in.getEntriesList(), UsageCodec::of);
    return new Statements(costs, in.getEvictions(), in.getResetMicros());
  }

  static byte[] texts(List<FullText> texts) {
    var out = Questions.Statements.newBuilder();
    texts.forEach(text -> addEntry(out, text.key(), text.query()));
    return out.build().toByteArray();
  }

  public static List<FullText> texts(byte[] bytes) {
    var in = parse(Questions.Statements.parser(), bytes);
    return Each.map(in.getEntriesList(), it -> new FullText(key(it), it.getQuery()));
  }

  private static Questions.StatementCost.Builder addEntry(
      Questions.Statements.Builder out, StatementCost.Key key, String query) {
    var it = out.addEntriesBuilder().setUserId(key.userId()).setDatabaseId(key.databaseId());
    return it.setQueryId(key.queryId()).setQuery(query);
  }

  private static StatementCost.Key key(Questions.StatementCost in) {
    return new StatementCost.Key(in.getUserId(), in.getDatabaseId(), in.getQueryId());
  }

  private static StatementCost of(Questions.StatementCost in) {
    return new StatementCost(
        key(in),
        in.getUser(),
        in.getQuery(),
        of(in.getPlanning()),
        of(in.getExecution()),
        of(in.getWhole()),
        new Totals(
            in.getRows(),
            in.getErrors(),
            in.getRetries(),
            in.getTemporaryBytes(),
            in.getLockNanos(),
            in.getConsensusNanos(),
            in.getOracleNanos()),
        in.getLastRunMicros(),
        in.hasLastError() ? in.getLastError() : null,
        in.getNodesList(),
        in.hasPlan() ? in.getPlan() : null);
  }

  private static Questions.Timing toProto(Timing timing) {
    var out = Questions.Timing.newBuilder().setCount(timing.count()).setTotal(timing.total());
    return out.setMin(timing.min()).setMax(timing.max()).setSquares(timing.squares()).build();
  }

  private static Timing of(Questions.Timing in) {
    return new Timing(in.getCount(), in.getTotal(), in.getMin(), in.getMax(), in.getSquares());
  }
}
