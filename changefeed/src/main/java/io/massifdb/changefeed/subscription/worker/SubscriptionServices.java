package io.massifdb.changefeed.subscription.worker;

import io.massifdb.changefeed.subscription.source.Publishers;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.cluster.job.JobTransactions;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.sqlengine.session.BackgroundSession;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/// The services of a node that subscriptions use.
public record SubscriptionServices(
    TransactionCoordinator transactions,
    CatalogStore catalog,
    Jobs jobs,
    Publishers publishers,
    Sessions sessions,
    Clock clock,
    Scheduler scheduler) {

  /// Opens sessions that need no login.
  @FunctionalInterface
  public interface Sessions {
    BackgroundSession open(Map<String, String> parameters);
  }

  /// Reads in a transaction of its own.
  public <T> T read(Function<SubscriptionStore, T> work) {
    return new JobTransactions(transactions).read(it -> work.apply(new SubscriptionStore(it)));
  }

  /// Writes in a transaction of its own. The work may run several times.
  void change(Consumer<SubscriptionStore> work) {
    new JobTransactions(transactions).change(it -> work.accept(new SubscriptionStore(it)));
  }

  public long nowMicros() {
    return clock.wallMillis() * 1000;
  }
}
