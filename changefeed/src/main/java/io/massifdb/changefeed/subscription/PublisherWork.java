package io.massifdb.changefeed.subscription;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.changefeed.subscription.apply.Targets;
import io.massifdb.changefeed.subscription.source.Publisher;
import io.massifdb.changefeed.subscription.source.SourceTable;
import io.massifdb.changefeed.subscription.store.SubscribedTable;
import io.massifdb.changefeed.subscription.store.Subscription;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.changefeed.subscription.worker.SubscriptionServices;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.cluster.job.Jobs;
import io.massifdb.cluster.job.Pauses;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.StopSignal;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What statements on subscriptions do on the publisher.
record PublisherWork(
    SubscriptionServices services, SessionContext session, ResultSink results, Runnable noRetry) {
  private static final Backoff SLOT_IN_USE =
      Backoff.constant("subscription-slot", Duration.ofMillis(100));

  /// Long enough for a worker to stop, and for a publisher to notice that its node has died.
  private static final int SLOT_ATTEMPTS = 200;

  Publisher connect(Subscription subscription, CatalogSnapshot catalog) {
    return Publisher.connect(
        services.publishers(),
        subscription.connectionIn(catalog),
        true,
        session.interruption()::check);
  }

  /// Warns of publications that the publisher does not have.
  void check(Publisher publisher, List<String> publications) {
    List<String> missing = publisher.missing(publications);
    if (!missing.isEmpty()) {
      results.notice(
          "WARNING",
          SqlState.UNDEFINED_OBJECT.code(),
          (missing.size() == 1 ? "publication %s does" : "publications %s do")
                  .formatted(String.join(", ", Each.map(missing, Names::quoted)))
              + " not exist on the publisher");
    }
  }

  /// Makes the subscription's tables those that its publications have now. Returns whether it has
  /// added one that awaits its copy.
  boolean refresh(
      Publisher publisher,
      Subscription subscription,
      boolean copies,
      SubscriptionStore store,
      CatalogSnapshot catalog) {
    Map<Long, SubscribedTable> old = new TreeMap<>();
    store.tables(subscription.id()).forEach(it -> old.put(it.id(), it));
    boolean awaitsCopy = false;
    for (SourceTable source : publisher.tables(subscription.publications())) {
      long id = localTable(source, subscription.databaseId(), catalog).id();
      SubscribedTable known = old.remove(id);
      if (known != null
          && known.schema().equals(source.schema())
          && known.name().equals(source.name())) {
        continue;
      }
      // A renamed table keeps its state, which its worker may have changed since the snapshot.
      known = known == null ? null : store.lockTable(subscription.id(), id);
      awaitsCopy |= known == null && copies;
      SubscribedTable.State first =
          copies ? SubscribedTable.State.WAITING : SubscribedTable.State.FOLLOWING;
      store.putTable(
          subscription.id(),
          new SubscribedTable(
              id,
              source.schema(),
              source.name(),
              known == null ? first : known.state(),
              known == null ? 0 : known.lsn()));
    }
    store.removeTables(subscription, old.values(), catalog);
    return awaitsCopy;
  }

  /// Puts the slot behind the publisher's position, so that nobody takes the subscription for
  /// caught up before the new tables are copied. No worker confirms a later position until then:
  /// the old one is fenced by this statement's lock, and the next one copies first.
  ///
  /// A failure is only a warning, because the statement may have created the slot already.
  void fallBehind(Publisher publisher) {
    try {
      if (publisher.advancePosition(services.clock(), session.interruption()::check)) {
        return;
      }
    } catch (SqlException _) {
      session.interruption().check();
    }
    results.notice(
        "WARNING",
        "01000",
        "could not advance the publisher's position, so the slot may look caught up before the"
            + " tables are copied");
  }

  private static TableDescriptor localTable(
      SourceTable source, long databaseId, CatalogSnapshot catalog) {
    if (catalog.schema(databaseId, source.schema()).isEmpty()) {
      throw new SqlException(
          SqlState.INVALID_SCHEMA_NAME, "schema \"" + source.schema() + "\" does not exist");
    }
    return Targets.table(catalog, databaseId, source.schema(), source.name())
        .orElseThrow(() ->
            new SqlException(
                SqlState.UNDEFINED_TABLE,
                "relation \"%s.%s\" does not exist".formatted(source.schema(), source.name())));
  }

  void createSlot(Publisher publisher, String slot, boolean failover) {
    publisher.requireFailover(failover);
    noRetry.run();
    try {
      publisher.createSlot(slot, failover);
    } catch (SqlException e) {
      session.interruption().check();
      throw new SqlException(
          SqlState.PROTOCOL_VIOLATION,
          "could not create replication slot \"%s\": %s".formatted(slot, e.message()),
          e.detail(),
          e.hint());
    }
    results.notice("NOTICE", "00000", "created replication slot \"" + slot + "\" on publisher");
  }

  /// Drops the slot, for which it pauses the job that reads it. The job goes on if that fails.
  void dropSlot(Subscription subscription, String slot, CatalogSnapshot catalog) {
    Jobs jobs = services.jobs();
    long job = subscription.jobId();
    try (Publisher publisher = connect(subscription, catalog)) {
      noRetry.run();
      boolean runs = jobs.find(job).filter(it -> it.status() == JobStatus.RUNNING).isPresent();
      if (runs) {
        jobs.pause(job);
      }
      try {
        dropOnceFree(publisher, slot);
      } catch (RuntimeException e) {
        if (runs) {
          try (var _ = Work.stoppedOnlyBy(StopSignal.NEVER)) {
            jobs.resume(job);
          }
        }
        throw e;
      }
    } catch (SqlException e) {
      session.interruption().check();
      throw new SqlException(
          SqlState.CONNECTION_FAILURE,
          "could not drop replication slot \"%s\" on publisher: %s".formatted(slot, e.message()),
          null,
          "Use ALTER SUBSCRIPTION ... DISABLE to disable the subscription, and then use ALTER"
              + " SUBSCRIPTION ... SET (slot_name = NONE) to disassociate it from the slot.");
    }
  }

  private void dropOnceFree(Publisher publisher, String slot) {
    for (int attempt = 1; ; attempt++) {
      try {
        publisher.dropSlot(slot);
        results.notice("NOTICE", "00000", "dropped replication slot \"" + slot + "\" on publisher");
        return;
      } catch (SqlException e) {
        if (e.state().equals(SqlState.UNDEFINED_OBJECT)) {
          results.notice(
              "WARNING", "01000", "replication slot \"" + slot + "\" does not exist on publisher");
          return;
        }
        if (!e.state().equals(SqlState.OBJECT_IN_USE) || attempt == SLOT_ATTEMPTS) {
          throw e;
        }
      }
      session.interruption().check();
      Pauses.pause(services.clock(), SLOT_IN_USE, attempt);
    }
  }
}
