package io.massifdb.sqlengine.state.prepared;

import io.massifdb.cluster.metrics.MetricSource;
import io.massifdb.cluster.metrics.Scrape;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.port.LeaseView;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import io.massifdb.sqllocks.prepared.PreparedList;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionToken;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Watches the list of prepared transactions for the metrics. On the node that leads the system
/// range it also removes the entries, and with them the locks, that failed gateways have left.
/// Thread-safe.
public final class PreparedUpkeep implements MetricSource, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PreparedUpkeep.class);
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final PreparedTransactions prepared;
  private final Clock clock;
  private final LeaseView lease;

  private final PeriodicTask task;
  private volatile List<PreparedList.Listed> seen = List.of();

  public PreparedUpkeep(PreparedTransactions prepared, Clock clock, LeaseView lease) {
    this.prepared = prepared;
    this.clock = clock;
    this.lease = lease;

    this.task =
        new PeriodicTask(
            "prepared-transactions",
            clock,
            () -> PAUSE,
            this::round,
            e -> LOG.debug("prepared transactions not read", e));
  }

  public void start(Scheduler scheduler) {
    task.startInBackground(scheduler);
  }

  private void round() {

    Set<TransactionToken> before = Set.copyOf(Each.map(seen, it -> it.entry().token()));
    seen = prepared.listed();
    for (PreparedList.Listed each : seen) {
      // Most entries are gone long before the next round.
      if (before.contains(each.entry().token())
          && lease.leaseTerm(RangeId.SYSTEM).isPresent()
          && !task.isClosed()) {
        try {
          var _ = prepared.removeIfEnded(each);
        } catch (TransactionException e) {
          LOG.debug("the record of a prepared transaction does not answer", e);
        }
      }
    }
  }

  /// Zero if no transaction is prepared.
  public Duration oldestAge() {
    long now = clock.wallMillis();
    long oldest =
        seen.stream().mapToLong(it -> it.entry().preparedMicros() / 1000).min().orElse(now);
    return Duration.ofMillis(Math.max(0, now - oldest));
  }

  @Override
  public void report(Scrape scrape) {

    scrape.gauge(
        "massif_prepared_transactions",
        "Prepared transactions of the whole cluster, as this node saw them a few seconds ago",
        (long) seen.size());
    scrape.gauge(
        "massif_prepared_transaction_age_seconds",
        "How long the oldest of massif_prepared_transactions has been prepared; 0 if there is none",
        oldestAge().toMillis() / 1e3);
  }

  @Override
  public void close() {
    task.close();
  }
}
