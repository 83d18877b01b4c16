package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.WaitsForSink;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.sqllocks.lease.CatalogLease;
import io.massifdb.sqllocks.lease.CatalogLeaseRegistry;
import io.massifdb.sqllocks.lease.CatalogPeers;
import io.massifdb.sqllocks.lease.Evictor;
import io.massifdb.sqllocks.lease.ShownIds;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.sqllocks.lease.Waits;
import io.massifdb.sqllocks.lock.LockManager;
import io.massifdb.sqllocks.lock.LockServices;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import io.massifdb.txnlayer.oracle.EvictionService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// One node's access to the catalog. Each descriptor has its own key and version. DDL commits are
/// numbered, and the catalog's version is the number of the last one. Thread-safe.
///
/// **Commits.** A transaction's DDL stays in a [CatalogDraft]. To commit, the transaction locks the
/// version key, checks the draft against the commits since its base, and writes its descriptors, a
/// [CatalogLog] entry and the next version. So concurrent DDL waits only during a commit, and fails
/// only if it concerns the same objects.
///
/// **Leases.** A node uses its cached version without any reads, under a lease. It writes the lease
/// to the system range before it reads the version. So it either loads a new version itself, or the
/// committing node finds the lease and notifies it. The lease expires at an oracle timestamp, and a
/// transaction that uses it reads and commits only below that. A renewal also extends running
/// transactions if it was written before the lease expired by the oracle's time, because any node
/// that sees the old expiry pass then also sees the new entry.
///
/// **Evictions.** The oracle ends the lease of a silent node early if another waits for it
/// ([Evictor]). The lease then counts as having expired at the eviction's timestamp.
///
/// **Locks.** DDL excludes the users of the objects that it changes with the locks of
/// [LockManager]. A change is acknowledged, and its locks are released, once every node has the new
/// version or has lost its lease.
public final class CatalogStore implements AutoCloseable {

  /// How many ids a node reserves at once.
  private static final long IDS = 64;

  private final MetaEntries entries;
  private final Waits waits;
  private final Supplier<ClusterVersion> formats;
  private final CatalogLeaseRegistry book;
  private final CatalogCache cache;
  private final LeaseRenewal renewal;
  private final CatalogBroadcast broadcast;
  private final LockManager locks;
  private final NumberBlocks ids;

  /// @param leaseLength how long a dead node keeps its lease unless it is evicted; it must be the
  ///   same on all nodes
  /// @param formats the cluster's format version. It is stored in this store's entries, so it is
  ///   only available later.
  public CatalogStore(
      NodeId self,
      TransactionCoordinator transactions,
      EvictionService oracle,
      KvSender sender,
      Duration leaseLength,
      Clock clock,
      Scheduler scheduler,
      CatalogPeers peers,
      WaitsForSink deadlocks,
      Supplier<ClusterVersion> formats) {
    this.entries = new MetaEntries(sender);
    this.waits = new Waits(clock);
    this.formats = formats;
    this.book = new CatalogLeaseRegistry(clock);
    this.cache = new CatalogCache(transactions, book);
    Evictor evictor = new Evictor(self, oracle, entries, waits, scheduler);
    this.locks =
        new LockManager(
            new LockServices(
                self,
                sender,
                transactions::now,
                waits,
                scheduler,
                peers,
                deadlocks,
                cache,
                evictor));
    this.renewal =
        new LeaseRenewal(
            self,
            transactions,
            entries,
            leaseLength,
            clock,
            scheduler,
            book,
            cache,
            locks,
            evictor);
    this.broadcast =
        new CatalogBroadcast(self, transactions, entries, peers, clock, cache, renewal, evictor);

    this.ids = new NumberBlocks(entries, CatalogKeys.LAST_ID, IDS);
  }

  /// Starts renewing the lease in the background.
  public void start() {
    renewal.keepRenewing();
  }

  @Override
  public void close() {
    renewal.close();
    locks.close();
  }

  /// Ends the node's lease for good, so that no other node waits for this one once it has stopped.
  /// Blocks for at most a second. A lease that is still in use then, or cannot be reached, expires
  /// as usual.
  public void giveLeaseBack() {
    renewal.giveBack();
  }

  public MetaEntries entries() {
    return entries;
  }

  public ShownIds shownIds() {
    return locks.prepared().shownIds();
  }

  public LockManager locks() {
    return locks;
  }

  /// Renews the node's lease if it is about to expire, and throws if the transaction's lease has
  /// expired.
  public void requireUsable(CatalogLease lease) {
    if (!lease.node().isUsable(waits.clock().monotonicNanos())) {
      renewal.awaitRefresh(Work::checkpoint);
      lease.node().requireUsable(waits.clock().monotonicNanos());
    }
  }

  /// Throws if the transaction's lease was evicted before the call. It blocks only if the node has
  /// not heard from the oracle lately.
  public void requireNotEvicted(CatalogLease lease) {
    renewal.awaitContact();
    lease.node().requireNotEvicted();
  }

  /// Must be called when the oracle names this node, before anyone gets the timestamps of that
  /// answer. Does not block.
  public void evicted(Eviction eviction) {
    renewal.evicted(eviction);
  }

  /// Returns how often an eviction has ended a lease of this process.
  public long timesEvicted() {
    return renewal.timesEvicted();
  }

  /// Allocates an id for a new database, schema, relation, index or role. It is not reused after a
  /// rollback, because non-transactional data, such as a sequence's value, may be stored under it.
  public long newId() {
    return InitialCatalog.FIRST_ID - 1 + ids.next();
  }

  // ---- reading

  /// True when the cluster's first databases and roles were written.
  public boolean isInitialised() {
    return latest().version() > 0;
  }

  public CatalogSnapshot latest() {
    return book.current();
  }

  /// Returns a catalog that includes every commit that ended before the call. Blocks.
  public CatalogSnapshot loadNewest() {
    return cache.loadNewest();
  }

  /// The catalog at the snapshot of a read-only transaction.
  public CatalogSnapshot read(Transaction reader) {
    return cache.seenBy(reader);
  }

  /// Makes [#latest] include commits that are not announced yet. The transaction may wait, but
  /// records no read.
  public void catchUp(Transaction transaction) {
    var _ =
        cache.atLeast(
            CatalogReader.version(
                transaction
                    .reads()
                    .read(List.of(CatalogKeys.VERSION), ReadSpec.newest(LockStrength.NONE))
                    .value()));
  }

  // ---- leases

  /// Leases the current version to a new transaction. It blocks only if the node's lease has ended,
  /// or if the node has not heard from the oracle lately.
  public CatalogLease acquire() {
    return renewal.acquire();
  }

  /// Takes or renews the node's lease, and loads the newest version.
  public void refresh() {
    renewal.refresh();
  }

  // ---- changes

  /// Creates the draft for a transaction's first DDL.
  public CatalogDraft draft(CatalogSnapshot base) {
    return new CatalogDraft(base, cache.reads());
  }

  public void change(Transaction transaction, CatalogDraft draft, CatalogSnapshot after) {
    FormatCheck.require(draft.catalog(), after, formats.get());
    if (!transaction.writes().exist()) {
      // Only a transaction with a write has a token, with which a client can look up its outcome.
      byte[] id = CatalogKeys.longBytes(transaction.id().begin().value());
      transaction.writes().delete(Keys.append(CatalogKeys.ANCHORS, id), null);
    }
    CatalogWriter.noteDropped(transaction, draft.catalog(), after);
    draft.change(after);
  }

  /// Writes the draft. The transaction must commit or roll back next, because other DDL waits until
  /// then.
  ///
  /// @throws StaleCatalogException if the draft conflicts with a commit since its base
  public CatalogCommit write(Transaction transaction, CatalogDraft draft) {
    FoundRows locked = lockVersion(transaction);
    CatalogSnapshot newest = catalogAt(locked);
    StaleCatalogException conflict = draft.conflictWith(newest).orElse(null);
    if (conflict != null) {
      throw conflict;
    }
    return CatalogWriter.write(
        transaction, newest, draft.appliedTo(newest), locked.readAt(), draft.objectsRead());
  }

  /// Writes a change that is computed from the newest catalog while other DDL waits, so that it
  /// cannot conflict. Empty if the function returns its argument.
  public Optional<CatalogCommit> write(
      Transaction transaction, UnaryOperator<CatalogSnapshot> change) {
    FoundRows locked = lockVersion(transaction);
    CatalogSnapshot newest = catalogAt(locked);
    CatalogSnapshot after = change.apply(newest);
    if (after == newest) {
      return Optional.empty();
    }
    FormatCheck.require(newest, after, formats.get());
    CatalogWriter.noteDropped(transaction, newest, after);
    return Optional.of(CatalogWriter.write(transaction, newest, after, locked.readAt(), Set.of()));
  }

  /// Locks the version key and advances the snapshot. A commit from an older snapshot would be
  /// pushed above this read, and with reads in another range it would then need intents and a
  /// record.
  private static FoundRows lockVersion(Transaction transaction) {
    FoundRows locked =
        transaction
            .reads()
            .read(List.of(CatalogKeys.VERSION), ReadSpec.newest(LockStrength.EXCLUSIVE));
    transaction.reads().catchUp();
    return locked;
  }

  private CatalogSnapshot catalogAt(FoundRows locked) {
    long version = CatalogReader.version(locked.value());
    CatalogSnapshot newest = cache.atLeast(version);
    if (newest.version() != version) {
      throw new StaleCatalogException("the lock on the catalog was lost");
    }
    return newest;
  }

  /// Publishes a committed change. It returns once every node has the new version or has lost its
  /// lease.
  ///
  /// @param tables the tables that were changed or dropped, which the session is shown waiting for
  /// @param cancelled is polled, and throws to stop waiting; the change stays committed
  public void publish(CatalogCommit commit, Set<Long> tables, Runnable cancelled) {
    cache.install(commit);
    announce(commit, tables, cancelled);
  }

  /// Like [#publish], for a session's own commit. If that concerns only the session's temporary
  /// schema, no other node is called: they learn of it when they renew their leases, or run DDL.
  public void publishFromSession(
      CatalogCommit commit, String temporarySchema, Set<Long> tables, Runnable cancelled) {
    cache.install(commit);
    if (!commit.staysIn(temporarySchema)) {
      announce(commit, tables, cancelled);
    }
  }

  /// Publishes the newest version again, because the node that committed it may have died before
  /// [#publish].
  public void settle(Set<Long> tables, Runnable cancelled) {
    CatalogSnapshot newest = cache.loadNewest();
    announce(new CatalogCommit(newest, newest, List.of()), tables, cancelled);
  }

  private void announce(CatalogCommit commit, Set<Long> tables, Runnable cancelled) {
    try (var _ = Work.waits().forTables(TableWait.Kind.PUBLISH, tables, waits.clock())) {
      broadcast.announce(CatalogMessage.of(commit), cancelled);
    }
  }

  /// Handles a message from another node's [CatalogPeers]. Blocks.
  public byte[] serve(byte[] bytes) {
    return LockManager.isCall(bytes) ? locks.serve(bytes) : broadcast.serve(bytes);
  }
}
