package io.massifdb.sqlengine.statement.subscription;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.SubscriptionChange;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Runs the statements on subscriptions. The module `changefeed` implements it once for each node.
public interface SubscriptionStatements {
  /// Opens the part of a new session that deals with subscriptions.
  ///
  /// @param noRetry keeps the server from retrying the running statement
  OfSession open(
      SessionContext session,
      ResultSink results,
      BlockStatus status,
      Characteristics characteristics,
      KvTransaction kv,
      TransactionSchema schema,
      Runnable noRetry);

  /// Returns the ids of the tables that any subscription fills, also a disabled one.
  Set<Long> subscribedTables(Transaction reader);

  /// Whether any of these tables is among the [#subscribedTables]. It reads only their entries.
  boolean fillsAny(Transaction reader, List<Long> tableIds);

  /// One session's view of the subscriptions. Its changes are part of the session's transaction.
  interface OfSession {
    /// Runs a statement that a superuser has sent.
    ///
    /// @param newOwner the role of OWNER TO, which the statement may give as CURRENT_USER
    /// @return the ids of the tables that have left the subscription
    List<Long> run(SubscriptionChange change, @Nullable String newOwner, DdlContext context);

    default List<Long> run(SubscriptionChange change, DdlContext context) {
      return run(
          change,
          change instanceof SubscriptionChange.SetOwner it ? context.roleName(it.owner()) : null,
          context);
    }

    /// Throws if the DDL has dropped a database or a role that a subscription needs. Otherwise it
    /// forgets what subscriptions have copied into a dropped database.
    void requireKept(CatalogSnapshot before, CatalogSnapshot after);

    /// Implements REASSIGN OWNED for the subscriptions of the session's database.
    void reassign(List<String> roles, String newOwner, DdlContext context);

    /// Returns the subscriptions of all databases, as the system tables show them.
    List<SubscriptionStatus> shown();

    /// Carries DDL over to the subscriptions, which lie outside the catalog.
    ///
    /// @param context the state before the statement
    default void follow(Ddl statement, DdlContext context, CatalogSnapshot after) {
      if (statement instanceof Ddl.Owned owned && owned.newOwner() != null) {
        reassign(
            Each.map(owned.roles(), context::roleName),
            context.roleName(owned.newOwner()),
            context);
      }
      requireKept(context.catalog(), after);
    }
  }
}
