package io.massifdb.changefeed.subscription;

import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.changefeed.subscription.worker.SubscriptionServices;
import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.statement.subscription.SubscriptionStatements;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.Set;

/// Connects the sessions of a node to the cluster's subscriptions.
public record NodeSubscriptions(SubscriptionServices services) implements SubscriptionStatements {
  @Override
  public Set<Long> subscribedTables(Transaction reader) {
    return new SubscriptionStore(reader).allTableIds();
  }

  @Override
  public boolean fillsAny(Transaction reader, List<Long> tableIds) {
    SubscriptionStore store = new SubscriptionStore(reader);
    return Each.any(store.all(), it -> store.hasAny(it.id(), tableIds));
  }

  @Override
  public SubscriptionStatements.OfSession open(
      SessionContext session,
      ResultSink results,
      BlockStatus status,
      Characteristics characteristics,
      KvTransaction kv,
      TransactionSchema schema,
      Runnable noRetry) {
    return new SessionSubscriptions(
        services,
        session,
        results,
        status,
        characteristics,
        kv,
        schema,
        new PublisherWork(services, session, results, noRetry));
  }
}
