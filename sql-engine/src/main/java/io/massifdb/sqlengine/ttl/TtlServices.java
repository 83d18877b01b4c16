package io.massifdb.sqlengine.ttl;

import io.massifdb.cluster.job.JobTransactions;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.planner.statistics.Statistics;
import io.massifdb.sqlengine.session.BackgroundSession;
import io.massifdb.sqlengine.statement.subscription.SubscriptionStatements;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.Map;
import java.util.function.Function;

/// The services of a node that row-level TTL uses.
///
/// @param sessions opens a session with these parameters, without a login
public record TtlServices(
    TransactionCoordinator transactions,
    CatalogStore catalog,
    Jobs jobs,
    SubscriptionStatements subscriptions,
    Statistics statistics,
    ClusterSettings settings,
    Function<Map<String, String>, BackgroundSession> sessions,
    Clock clock,
    Scheduler scheduler) {
  long nowMillis() {
    return transactions.now().millis();
  }

  /// Short transactions on the records of schedules, whose work may run several times.
  JobTransactions records() {
    return new JobTransactions(transactions);
  }
}
