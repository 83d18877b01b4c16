package io.massifdb.changefeed.subscription.worker;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.changefeed.subscription.store.Subscription;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlengine.session.BackgroundSession;
import io.massifdb.sqlengine.session.Session;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// The local session of a worker. Confined to one thread, except [#terminate].
final class WorkerSession implements AutoCloseable {
  /// These win over the defaults of the role and of the database, whose owner need not be a
  /// superuser. A standby's database is read-only by default, but not for its subscription. All
  /// other defaults apply, as in PostgreSQL, since columns, defaults and triggers depend on them.
  private static final Map<String, String> SETTINGS =
      Map.ofEntries(
          Map.entry("session_replication_role", "replica"),
          Map.entry("role", "none"),
          Map.entry("search_path", "pg_catalog"),
          Map.entry("client_encoding", "UTF8"),
          Map.entry("client_min_messages", "error"),
          Map.entry("xmloption", "content"),
          Map.entry("default_transaction_isolation", "read committed"),
          Map.entry("default_transaction_read_only", "off"),
          Map.entry("statement_timeout", "0"),
          Map.entry("transaction_timeout", "0"),
          Map.entry("lock_timeout", "0"));

  private final BackgroundSession backend;
  private final Session session;
  private final Subscription subscription;

  WorkerSession(SubscriptionServices services, Subscription subscription) {
    CatalogSnapshot catalog = services.catalog().latest();
    this.subscription = subscription;
    requireSuperuser(subscription, catalog);
    Map<String, String> parameters = new TreeMap<>(SETTINGS);
    parameters.put("user", subscription.owner().name(catalog));
    parameters.put(
        "database",
        catalog
            .database(subscription.databaseId())
            .orElseThrow(() ->
                new SqlException(SqlState.INVALID_CATALOG_NAME, "the database does not exist"))
            .name());
    parameters.put("application_name", "subscription " + subscription.name());
    this.backend = services.sessions().open(parameters);
    this.session = backend.session();
  }

  private static void requireSuperuser(Subscription subscription, CatalogSnapshot catalog) {
    Owner owner = subscription.owner();
    // Only a trusted user has no role, and may then do everything.
    if (!owner.role(catalog).map(RoleDescriptor::superuser).orElse(owner.roleId() == 0)) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "the owner of subscription \"" + subscription.name() + "\" is not a superuser");
    }
  }

  ReplicaWrites writes() {
    return session.replicaWrites();
  }

  /// Runs work on the session under admission control.
  void serve(Runnable work) {
    try (var _ = session.serve(false)) {
      work.run();
    }
  }

  void run(String sql) {
    session.simpleQuery(sql);
  }

  /// Reads the stored state of subscriptions in the open transaction.
  void read(Consumer<SubscriptionStore> work) {
    writes()
        .statement(
            "READ SUBSCRIPTION",
            () -> {
              writes().transaction().statements().begin();
              work.accept(new SubscriptionStore(writes().transaction()));
            });
  }

  /// Writes the worker's own state as the last step of the open transaction, and commits.
  void commit(Consumer<SubscriptionStore> state) {
    writes()
        .statement(
            "STORE POSITION",
            () -> {
              writes().transaction().statements().begin();
              // The owner may have been demoted since this session began.
              requireSuperuser(subscription, writes().catalog());
              state.accept(new SubscriptionStore(writes().transaction()));
            });
    run("COMMIT");
  }

  /// Throws if an administrator has terminated the session.
  void check() {
    if (session.mustEnd()) {
      throw new SqlException(
          SqlState.ADMIN_SHUTDOWN,
          "terminating logical replication worker due to administrator command");
    }
  }

  int processId() {
    return session.processId();
  }

  /// Callable from any thread.
  void terminate() {
    session.terminate();
  }

  @Override
  public void close() {
    backend.close();
  }
}
