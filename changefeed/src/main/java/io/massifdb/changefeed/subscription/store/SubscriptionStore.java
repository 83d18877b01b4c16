package io.massifdb.changefeed.subscription.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.job.JobTransactions;
import io.massifdb.ddl.store.CatalogKeys;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The subscriptions as one transaction sees them. They lie in the catalog's area: `50` + id: the
/// definition, `51` + database + name: the id, `52` + id + table: a [SubscribedTable], `53` + id:
/// the [Origin], `54` + id: the [WorkerReport], `55` + database + table + source: a [FormerTable].
///
/// The lock on a definition guards all keys of its subscription. A statement holds it exclusively,
/// and a worker shares it for each commit.
public record SubscriptionStore(Transaction transaction) {
  private static final Key DEFINITIONS = Key.of(0x03, 0x50);
  private static final Key NAMES = Key.of(0x03, 0x51);
  private static final Key TABLES = Key.of(0x03, 0x52);
  private static final Key ORIGINS = Key.of(0x03, 0x53);
  private static final Key REPORTS = Key.of(0x03, 0x54);
  private static final Key FORMER_TABLES = Key.of(0x03, 0x55);

  public List<Subscription> all() {
    return Each.map(values(DEFINITIONS), SubscriptionCodec::subscription);
  }

  public @Nullable Subscription find(long id) {
    return decoded(transaction.reads().get(key(DEFINITIONS, id)));
  }

  /// Locks the name, and the subscription if there is one.
  public @Nullable Subscription lock(long databaseId, String name) {
    byte[] id = locked(name(databaseId, name));
    return id == null ? null : decoded(locked(Keys.append(DEFINITIONS, id)));
  }

  private byte @Nullable [] locked(Key key) {
    return transaction
        .reads()
        .read(List.of(key), ReadSpec.check(LockStrength.EXCLUSIVE, WaitPolicy.WAIT))
        .values()
        .getFirst();
  }

  /// Returns the newest committed definition, which stays so until this transaction ends.
  public @Nullable Subscription hold(long id) {
    return decoded(
        transaction
            .reads()
            .read(List.of(key(DEFINITIONS, id)), ReadSpec.newest(LockStrength.SHARED))
            .value());
  }

  /// Changes the newest committed definition, if there is one.
  public void update(long id, UnaryOperator<Subscription> change) {
    Key key = key(DEFINITIONS, id);
    FoundRows stored =
        transaction.reads().read(List.of(key), ReadSpec.newest(LockStrength.EXCLUSIVE));
    Subscription old = decoded(stored.value());
    if (old != null) {
      transaction.writes().put(key, SubscriptionCodec.encode(change.apply(old)), stored.readAt());
    }
  }

  /// Stores a subscription whose name is [#lock]ed.
  public void put(Subscription subscription) {
    transaction
        .writes()
        .put(key(DEFINITIONS, subscription.id()), SubscriptionCodec.encode(subscription), null);
    transaction
        .writes()
        .put(
            name(subscription.databaseId(), subscription.name()),
            CatalogKeys.longBytes(subscription.id()),
            null);
  }

  public void releaseName(Subscription subscription) {
    transaction.writes().delete(name(subscription.databaseId(), subscription.name()), null);
  }

  public void remove(Subscription subscription, CatalogSnapshot catalog) {
    long id = subscription.id();
    removeTables(subscription, tables(id), catalog);
    releaseName(subscription);
    List.of(DEFINITIONS, ORIGINS, REPORTS)
        .forEach(it -> transaction.writes().delete(key(it, id), null));
  }

  /// Only statements add and remove tables, so a worker's change of their states is no conflict.
  public List<SubscribedTable> tables(long id) {
    return Each.map(
        transaction.reads().withoutValidation(() -> values(key(TABLES, id))),
        SubscriptionCodec::table);
  }

  /// Returns the ids of the tables of all subscriptions.
  public Set<Long> allTableIds() {
    return new TreeSet<>(Each.map(values(TABLES), it -> SubscriptionCodec.table(it).id()));
  }

  public boolean hasAny(long id, List<Long> tableIds) {
    return Each.any(tableIds, it -> transaction.reads().get(key(key(TABLES, id), it)) != null);
  }

  /// Returns the newest committed state of a table, and locks it.
  public @Nullable SubscribedTable lockTable(long id, long tableId) {
    byte[] stored =
        transaction
            .reads()
            .read(List.of(key(key(TABLES, id), tableId)), ReadSpec.newest(LockStrength.EXCLUSIVE))
            .value();
    return stored == null ? null : SubscriptionCodec.table(stored);
  }

  public void putTable(long id, SubscribedTable table) {
    transaction
        .writes()
        .put(key(key(TABLES, id), table.id()), SubscriptionCodec.encode(table), null);
  }

  /// Removes the tables, and keeps a [FormerTable] for each that may have received rows.
  public void removeTables(
      Subscription subscription, Collection<SubscribedTable> tables, CatalogSnapshot catalog) {
    long id = subscription.id();
    // The worker may have connected, or finished a copy, since this statement's snapshot.
    Origin origin =
        SubscriptionCodec.origin(
            transaction
                .reads()
                .read(List.of(key(ORIGINS, id)), ReadSpec.newest(LockStrength.EXCLUSIVE))
                .value());
    String source = FormerTable.source(subscription, origin, catalog);
    for (SubscribedTable seen : tables) {
      SubscribedTable table = seen.awaitsCopy() ? lockTable(id, seen.id()) : seen;
      if (table != null && !table.awaitsCopy() && !origin.equals(Origin.NONE)) {
        FormerTable former = new FormerTable(table.id(), table.schema(), table.name(), source);
        transaction
            .writes()
            .put(key(subscription.databaseId(), former), SubscriptionCodec.encode(former), null);
      }
      transaction.writes().delete(key(key(TABLES, id), seen.id()), null);
    }
  }

  /// They outlast their subscriptions, so that a new one finds them too.
  public List<FormerTable> formerTables(long databaseId) {
    return Each.map(values(key(FORMER_TABLES, databaseId)), SubscriptionCodec::formerTable);
  }

  public void removeFormerTables(long databaseId) {
    formerTables(databaseId).forEach(it -> transaction.writes().delete(key(databaseId, it), null));
  }

  public Origin origin(long id) {
    return SubscriptionCodec.origin(
        transaction
            .reads()
            .withoutValidation(() -> Optional.ofNullable(transaction.reads().get(key(ORIGINS, id))))
            .orElse(null));
  }

  /// Moves the origin. Returns false if another transaction has moved it from `expected`.
  public boolean advance(long id, Origin expected, Origin next) {
    Key key = key(ORIGINS, id);
    FoundRows stored =
        transaction.reads().read(List.of(key), ReadSpec.newest(LockStrength.EXCLUSIVE));
    if (!SubscriptionCodec.origin(stored.value()).equals(expected)) {
      return false;
    }
    transaction.writes().put(key, SubscriptionCodec.encode(next), stored.readAt());
    return true;
  }

  public WorkerReport report(long id) {
    return SubscriptionCodec.report(
        transaction
            .reads()
            .withoutValidation(() -> Optional.ofNullable(transaction.reads().get(key(REPORTS, id))))
            .orElse(null));
  }

  public void putReport(long id, WorkerReport report) {
    transaction.writes().put(key(REPORTS, id), SubscriptionCodec.encode(report), null);
  }

  /// Returns all subscriptions as the system tables show them.
  public List<SubscriptionStatus> shown(long nowMicros, CatalogSnapshot catalog) {
    return Each.map(all(), it -> shown(it, nowMicros, catalog));
  }

  private SubscriptionStatus shown(Subscription it, long nowMicros, CatalogSnapshot catalog) {
    List<SubscribedTable> tables = tables(it.id());
    boolean awaitsCopies =
        Each.any(tables, table -> table.awaitsCopy() && catalog.table(table.id()).isPresent());
    long applied = origin(it.id()).lsn();
    return new SubscriptionStatus(
        it.id(),
        it.databaseId(),
        it.name(),
        it.owner(),
        it.isEnabled(),
        it.connection().toString(),
        it.publications(),
        it.options(),
        it.skipLsn(),
        it.comment(),
        Each.map(tables, table -> table.shown(applied)),
        applied,
        report(it.id()).shown(nowMicros, it.isEnabled(), awaitsCopies));
  }

  private List<byte[]> values(Key prefix) {
    return Each.map(
        JobTransactions.scan(transaction, ScanSpec.all(KeySpan.prefix(prefix))),
        pair -> requireNonNull(pair.value()));
  }

  private static @Nullable Subscription decoded(byte @Nullable [] stored) {
    return stored == null ? null : SubscriptionCodec.subscription(stored);
  }

  private static Key key(Key prefix, long id) {
    return Keys.append(prefix, CatalogKeys.longBytes(id));
  }

  private static Key key(long databaseId, FormerTable table) {
    return Keys.append(
        key(key(FORMER_TABLES, databaseId), table.id()), (table.source() + '\0').getBytes(UTF_8));
  }

  private static Key name(long databaseId, String name) {
    return Keys.append(key(NAMES, databaseId), (name + '\0').getBytes(UTF_8));
  }
}
