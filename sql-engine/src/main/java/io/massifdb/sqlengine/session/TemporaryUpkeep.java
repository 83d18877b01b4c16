package io.massifdb.sqlengine.session;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.sqlengine.state.monitor.ClusterBackends;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.sqlengine.state.peers.QuestionCodec;
import io.massifdb.sqllocks.lease.NodeLeases;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Drops the temporary schemas whose sessions have ended without doing so, as those of a dead node
/// (ADR 0185). It works on the node that leads the system range. Thread-safe.
public final class TemporaryUpkeep implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryUpkeep.class);
  private static final String TOPIC = "temporary-schemas";
  private static final Duration PAUSE = Duration.ofSeconds(10);

  /// A node that is cut off for about a minute or less keeps the tables of its sessions.
  private static final int UNCLAIMED_ROUNDS_MAX = 6;

  private final TransactionCoordinator transactions;
  private final CatalogStore catalogStore;
  private final ClusterBackends backends;
  private final LeaseView lease;
  private final Function<Map<String, String>, BackgroundSession> sessions;
  private final PeriodicTask task;

  /// By the id of a schema, the rounds in a row in which no node has claimed it. Rounds never
  /// overlap, and only they use it.
  private final Map<Long, Integer> unclaimed = new TreeMap<>();

  /// @param sessions opens a session with these parameters, without a login
  public TemporaryUpkeep(
      TransactionCoordinator transactions,
      CatalogStore catalogStore,
      ClusterBackends backends,
      Clock clock,
      LeaseView lease,
      Function<Map<String, String>, BackgroundSession> sessions) {
    this.transactions = transactions;
    this.catalogStore = catalogStore;
    this.backends = backends;
    this.lease = lease;
    this.sessions = sessions;
    this.task =
        new PeriodicTask(
            "temporary-schemas",
            clock,
            () -> PAUSE,
            this::round,
            e -> LOG.debug("temporary schemas not checked", e));
    backends
        .questions()
        .answer(
            TOPIC,
            _ ->
                QuestionCodec.numbers(
                    backends.local().temporarySchemas().stream().sorted().toList()));
  }

  public void start(Scheduler scheduler) {
    task.startInBackground(scheduler);
  }

  private void round() {
    // The catalog comes first, since a session claims its schema before it creates it.
    CatalogSnapshot catalog = catalogStore.latest();
    List<SchemaDescriptor> schemas =
        lease.leaseTerm(RangeId.SYSTEM).isEmpty()
            ? List.of()
            : catalog.schemas().stream().filter(SchemaDescriptor::isTemporary).toList();
    Set<String> claimed = schemas.isEmpty() ? Set.of() : claimed();
    if (claimed == null) {
      return;
    }
    List<SchemaDescriptor> others = Each.filter(schemas, it -> !claimed.contains(it.name()));
    unclaimed.keySet().retainAll(Set.copyOf(Each.map(others, SchemaDescriptor::id)));
    for (SchemaDescriptor schema : others) {
      if (unclaimed.merge(schema.id(), 1, Integer::sum) > UNCLAIMED_ROUNDS_MAX
          && !task.isClosed()) {
        drop(schema, catalog);
      }
    }
  }

  /// Returns the names that sessions use, or null unless each node with a catalog lease has told
  /// its own. No other node can run a statement.
  private @Nullable Set<String> claimed() {
    NodeQuestions.Answers answers = backends.questions().ask(TOPIC, new byte[0]);
    Timestamp now = transactions.now();
    for (var held : new NodeLeases(catalogStore.entries()).all().entrySet()) {
      if (held.getValue().isAlive(now) && !answers.byNode().containsKey(held.getKey())) {
        return null;
      }
    }
    return answers.byNode().values().stream()
        .flatMap(answer -> QuestionCodec.numbers(answer).stream())
        .map(CatalogNames::temporarySchema)
        .collect(Collectors.toSet());
  }

  private void drop(SchemaDescriptor schema, CatalogSnapshot catalog) {
    LOG.info("dropping a temporary schema whose session is gone: schema={}", schema.name());
    Map<String, String> parameters =
        Map.of(
            "user", schema.owner().name(catalog),
            "database", catalog.database(schema.databaseId()).orElseThrow().name());
    try (BackgroundSession heir = sessions.apply(parameters)) {
      heir.session().adoptTemporarySchema(schema.name());
    } catch (SqlException e) {
      LOG.warn("temporary schema {} not dropped; the next round tries again", schema.name(), e);
    }
  }

  @Override
  public void close() {
    task.close();
  }
}
