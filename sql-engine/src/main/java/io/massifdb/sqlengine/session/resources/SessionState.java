package io.massifdb.sqlengine.session.resources;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.TextStyle;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datetime.TimeZoneSetting;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.zone.Zone;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.state.monitor.SessionMonitor;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.ShownSettings;
import io.massifdb.sqlengine.transaction.sequence.SessionSequences;
import io.massifdb.systemcatalog.state.Activity;
import io.massifdb.systemcatalog.state.ClusterSettingRow;
import io.massifdb.systemcatalog.state.HoldStatus;
import io.massifdb.systemcatalog.state.NodeMetrics;
import io.massifdb.systemcatalog.state.PlacementState;
import io.massifdb.systemcatalog.state.SlotStatus;
import io.massifdb.systemcatalog.state.StatisticsPort;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import io.massifdb.systemcatalog.state.SystemState;
import io.massifdb.systemcatalog.state.TtlStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The state that system tables show: that of the node, and this session's named statements and
/// cursors. Confined to the session's thread.
public final class SessionState implements SystemState {
  private final SystemState node;
  private final SessionMonitor monitor;
  private final LongSupplier nowMicros;
  private final StatisticsPort statistics;
  private final SessionSequences sequences;
  private final SessionSettings settings;
  private final Supplier<String> query;
  private final Consumer<IgnoredNotice> notices;
  private final Map<String, PreparedStatement> statements;
  private final Map<String, Portal> portals;
  private final Supplier<List<LargeObject>> largeObjects;
  private final Supplier<List<SubscriptionStatus>> subscriptions;

  /// When and how each named statement was prepared.
  private final Map<String, Origin> origins = new LinkedHashMap<>();

  /// Kept apart, because a driver may have hundreds of its own and asks after each statement.
  private final Set<String> namesOfPrepare = new HashSet<>();

  private record Origin(String text, long micros, boolean fromSql) {}

  SessionState(
      SystemState node,
      SessionMonitor monitor,
      LongSupplier nowMicros,
      StatisticsPort statistics,
      Map<String, PreparedStatement> statements,
      Map<String, Portal> portals,
      Supplier<List<LargeObject>> largeObjects,
      Supplier<List<SubscriptionStatus>> subscriptions,
      SessionSequences sequences,
      SessionSettings settings,
      Supplier<String> query,
      Consumer<IgnoredNotice> notices) {
    this.query = query;
    this.settings = settings;
    this.notices = notices;
    this.sequences = sequences;
    this.node = node;
    this.monitor = monitor;
    this.nowMicros = nowMicros;
    this.statistics = statistics;
    this.statements = statements;
    this.portals = portals;
    this.largeObjects = largeObjects;
    this.subscriptions = subscriptions;
  }

  @Override
  public EvaluationContext values() {
    return new EvaluationContext() {
      @Override
      public Zone timeZone() {
        return TimeZoneSetting.parse(settings.get("TimeZone")).zone();
      }

      @Override
      public String currentQuery() {
        return query.get();
      }

      @Override
      public TextStyle textStyle() {
        return settings.textStyle();
      }

      @Override
      public long transactionMicros() {
        return nowMicros.getAsLong();
      }
    };
  }

  /// Records a prepared statement.
  ///
  /// @param fromSql whether PREPARE created it
  public void prepared(String name, String text, boolean fromSql) {
    if (!name.isEmpty()) {
      origins.put(name, new Origin(text, nowMicros.getAsLong(), fromSql));
      origins.keySet().retainAll(statements.keySet());
      var _ = fromSql ? namesOfPrepare.add(name) : namesOfPrepare.remove(name);
    }
  }

  /// Whether a statement exists that PREPARE created.
  boolean hasStatementOfPrepare() {
    if (!namesOfPrepare.isEmpty()) {
      namesOfPrepare.retainAll(statements.keySet());
    }
    return !namesOfPrepare.isEmpty();
  }

  @Override
  public List<Prepared> preparedStatements() {
    List<Prepared> found = new ArrayList<>();
    statements.forEach((name, statement) -> {
      Origin origin = origins.get(name);
      if (origin != null) {
        found.add(
            new Prepared(
                name,
                origin.text(),
                origin.micros(),
                statement.parameterTypes(),
                statement.columns() == null || statement.columns().isEmpty()
                    ? null
                    : Each.map(statement.columns(), Column::type),
                origin.fromSql()));
      }
    });
    return found;
  }

  @Override
  public List<OpenCursor> cursors() {
    List<OpenCursor> found = new ArrayList<>();
    portals.forEach((name, portal) -> {
      if (!name.isEmpty()) {
        found.add(
            new OpenCursor(
                name,
                portal.shownSql(),
                portal.holds(),
                portal.resultFormats().length == 1 && portal.resultFormats()[0] == 1,
                portal.scrolls(),
                portal.createdMicros()));
      }
    });
    return found;
  }

  @Override
  public List<LargeObject> largeObjects() {
    return largeObjects.get();
  }

  @Override
  public List<SubscriptionStatus> subscriptions() {
    return subscriptions.get();
  }

  @Override
  public List<Setting> settings() {
    return ShownSettings.of(settings);
  }

  @Override
  public void report(IgnoredNotice notice) {
    notices.accept(notice);
  }

  @Override
  public List<SessionActivity> sessions() {
    return monitor.sessions("the list of sessions").stream()
        .map(Activity.SessionStatus::activity)
        .toList();
  }

  @Override
  public Activity activity() {
    return monitor;
  }

  @Override
  public void warnIncomplete(String view, @Nullable String gaps) {
    monitor.warnIncomplete(view, gaps);
  }

  @Override
  public StatisticsPort statistics() {
    return statistics;
  }

  @Override
  public @Nullable RowCounts rowCounts(TableDescriptor table) {
    return node.rowCounts(table);
  }

  @Override
  public long estimatedRows(long tableId) {
    return node.estimatedRows(tableId);
  }

  @Override
  public @Nullable Long lastSequenceValue(long sequenceId) {
    return sequences.lastValue(sequenceId);
  }

  @Override
  public SequencePosition sequencePosition(SequenceDescriptor sequence) {
    return sequences.position(sequence);
  }

  @Override
  public Long nowMicros() {
    return nowMicros.getAsLong();
  }

  @Override
  public @Nullable Long startedMicros() {
    return node.startedMicros();
  }

  @Override
  public List<SlotStatus> slots() {
    return node.slots();
  }

  @Override
  public List<NodeStatus> nodes() {
    return node.nodes();
  }

  @Override
  public List<ClusterSettingRow> clusterSettings() {
    return node.clusterSettings();
  }

  @Override
  public Optional<PlacementState> placement() {
    return node.placement();
  }

  @Override
  public NodeMetrics metrics() {
    return node.metrics();
  }

  @Override
  public List<TtlStatus> ttls() {
    return node.ttls();
  }

  @Override
  public List<HoldStatus> holds() {
    return node.holds();
  }

  @Override
  public List<RangeStatus> ranges() {
    return node.ranges();
  }

  @Override
  public long sizeBytes(TableDescriptor table, IndexDescriptor index) {
    return node.sizeBytes(table, index);
  }
}
