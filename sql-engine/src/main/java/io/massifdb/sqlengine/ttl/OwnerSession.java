package io.massifdb.sqlengine.ttl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.sqlengine.session.BackgroundSession;
import io.massifdb.sqlengine.statement.ttl.ExpiredRows;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The session in which a TTL's job works as the table's owner. It is replaced when the table gets
/// another owner. Confined to the job's thread.
final class OwnerSession implements AutoCloseable {
  /// These win over the defaults of the role and of the database, whose owner may be another role.
  /// The other defaults apply, since triggers depend on them. The timeouts make the job give way to
  /// other transactions, and bound how long DDL waits for it.
  private static final Map<String, String> SETTINGS =
      Map.ofEntries(
          Map.entry("application_name", ExpiredRows.APPLICATION),
          Map.entry("session_replication_role", "origin"),
          Map.entry("role", "none"),
          Map.entry("row_security", "on"),
          Map.entry("client_encoding", "UTF8"),
          Map.entry("client_min_messages", "error"),
          Map.entry("default_transaction_isolation", "serializable"),
          Map.entry("default_transaction_read_only", "off"),
          Map.entry("statement_timeout", "10s"),
          Map.entry("transaction_timeout", "0"),
          Map.entry("lock_timeout", "250ms"));

  private final TtlServices services;
  private @Nullable Open open;

  private record Open(Owner owner, String user, BackgroundSession backend, ExpiredRows rows) {}

  OwnerSession(TtlServices services) {
    this.services = services;
  }

  /// Runs work in a session of the table's present owner.
  <T> T run(TableDescriptor table, CatalogSnapshot catalog, Function<ExpiredRows, T> work) {
    Open current = open;
    String user = table.owner().name(catalog);
    if (current == null || !current.owner().equals(table.owner()) || !current.user().equals(user)) {
      close();
      current = connect(table, user, catalog);
      open = current;
    }
    try (var _ = current.backend().session().serveInBackground()) {
      return work.apply(current.rows());
    }
  }

  private Open connect(TableDescriptor table, String user, CatalogSnapshot catalog) {
    Map<String, String> parameters = new TreeMap<>(SETTINGS);
    parameters.put("user", user);
    parameters.put("database", catalog.database(table.databaseId()).orElseThrow().name());
    BackgroundSession backend = services.sessions().apply(parameters);
    return new Open(table.owner(), user, backend, backend.session().expiredRows());
  }

  /// Whether an administrator or DROP DATABASE has terminated the session.
  boolean isTerminated() {
    return open != null && open.backend().session().mustEnd();
  }

  @Override
  public void close() {
    Open closing = open;
    open = null;
    if (closing != null) {
      closing.backend().close();
    }
  }
}
