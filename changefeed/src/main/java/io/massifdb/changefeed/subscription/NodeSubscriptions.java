package io.massifdb.changefeed.subscription;

import io.massifdb.changefeed.subscription.worker.SubscriptionServices;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.statement.subscription.SubscriptionStatements;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;

/// Connects the sessions of a node to the cluster's subscriptions.
public record NodeSubscriptions(SubscriptionServices services) implements SubscriptionStatements {
  @Override
  public SubscriptionStatements.OfSession open(
      SessionContext session,
      ResultSink results,
      SessionTransaction transaction,
      Runnable noRetry) {
    return new SessionSubscriptions(
        services,
        session,
        results,
        transaction,
        new PublisherWork(services, session, results, noRetry));
  }
}
