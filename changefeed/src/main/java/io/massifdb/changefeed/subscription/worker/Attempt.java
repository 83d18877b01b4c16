package io.massifdb.changefeed.subscription.worker;

import io.massifdb.changefeed.subscription.source.Publisher;
import io.massifdb.changefeed.subscription.store.Subscription;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.cluster.job.JobStoppedException;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// One attempt to run one revision of a subscription. It knows the sessions and connections of its
/// threads, so that [#stop] can end their waits. Thread-safe.
final class Attempt {
  final SubscriptionServices services;
  final Subscription subscription;
  final JobRun run;
  final Monitor monitor;
  private final Queue<Runnable> stoppers = new ConcurrentLinkedQueue<>();
  private volatile boolean stopped;

  Attempt(SubscriptionServices services, Subscription subscription, JobRun run, Monitor monitor) {
    this.services = services;
    this.subscription = subscription;
    this.run = run;
    this.monitor = monitor;
  }

  WorkerSession openSession() {
    WorkerSession session = new WorkerSession(services, subscription);
    onStop(session::terminate);
    return session;
  }

  Publisher connect(boolean replication) {
    Publisher publisher =
        Publisher.connect(
            services.publishers(),
            subscription.connectionIn(services.catalog().latest()),
            replication,
            this::check);
    onStop(publisher::close);
    return publisher;
  }

  private void onStop(Runnable stopper) {
    stoppers.add(stopper);
    if (stopped) {
      stopper.run();
    }
  }

  void stop() {
    stopped = true;
    stoppers.forEach(Runnable::run);
  }

  void check() {
    if (stopped) {
      throw superseded();
    }
  }

  /// Lets the transaction commit only while the definition is the same and this node owns the job.
  /// So nothing is applied after an ALTER SUBSCRIPTION, a PAUSE JOB or a takeover has returned.
  void fence(SubscriptionStore store) {
    requireSame(store.hold(subscription.id()));
    try {
      run.fence(store.transaction());
    } catch (JobStoppedException _) {
      throw giveUp();
    }
  }

  /// Ends the attempt if its definition has changed. Unlike [#fence], it promises nothing.
  void requireCurrent(SubscriptionStore store) {
    requireSame(store.find(subscription.id()));
  }

  private void requireSame(@Nullable Subscription now) {
    if (now == null || now.revision() != subscription.revision()) {
      throw giveUp();
    }
  }

  /// Ends the attempt without an error of the subscription: somebody else has changed its state.
  SqlException giveUp() {
    stopped = true;
    return superseded();
  }

  boolean isStopped() {
    return stopped;
  }

  private static SqlException superseded() {
    return new SqlException(SqlState.QUERY_CANCELED, "the worker of the subscription was stopped");
  }
}
