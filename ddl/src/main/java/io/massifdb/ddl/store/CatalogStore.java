package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.lease.CatalogLease;
import io.massifdb.ddl.lease.CatalogPeers;
import io.massifdb.ddl.lease.LeaseBook;
import io.massifdb.ddl.lease.StaleCatalogException;
import io.massifdb.ddl.lease.TableFence;
import io.massifdb.ddl.lease.Waits;
import io.massifdb.ddl.lock.LockManager;
import io.massifdb.ddl.lock.LockServices;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.admission.TableWait;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.kvapi.port.WaitsForSink;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.txnlayer.NewestValue;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The catalog as one node uses it. Each descriptor has its own key and version. DDL commits are
 * numbered, and the catalog's version is the number of the last one.
 *
 * <p><b>Commits.</b> A transaction's DDL stays in a {@link CatalogDraft}. To commit, it locks the
 * version key, checks the draft against the commits since its base, and writes its descriptors, an
 * entry of the {@link CatalogLog} and the next version. So concurrent DDL queues for one commit,
 * and fails only if it concerns the same objects.
 *
 * <p><b>Leases.</b> A node uses its cached version without reading anything, under a lease that it
 * wrote to the system range before it read the version: either the change of the version came
 * before that reading and the node loads it, or whoever made it finds the lease and asks the node.
 * The lease ends at an oracle timestamp E; a transaction that used it reads and commits below E or
 * not at all. A lease is prolonged for running transactions too if it was written anew while it had
 * not ended yet, by the oracle's clock: who has seen it end has then seen the new entry first.
 *
 * <p><b>Locks.</b> DDL keeps the users of what it changes away by the locks of {@link LockManager}.
 * A change is acknowledged, and its locks are released, when every node has the new version. A dead
 * node's lease ends by itself.
 *
 * <p><b>Fences.</b> Nodes before format version 9 know no such locks. While {@link #needsFences},
 * transactions also {@link #touch} the tables that they use and {@link #fence} those that they lock
 * in a strong mode, and a transaction in the way of a change has one more lease period.
 *
 * <p>Thread-safe.
 */
public final class CatalogStore implements AutoCloseable {

  /** Ids that a node takes at once. */
  private static final long IDS = 64;

  private final MetaEntries entries;
  private final Scheduler scheduler;
  private final Waits waits;
  private final Supplier<ClusterVersion> formats;
  private final LeaseBook book;
  private final CatalogCache cache;
  private final LeaseRenewal renewal;
  private final CatalogBroadcast broadcast;
  private final TableFences fences;
  private final LockManager locks;
  private final NumberBlocks ids;

  /**
   * @param leaseLength how long a dead node holds a schema change up, at most; the same on all
   *     nodes
   * @param formats what all nodes read; it is kept in this store's entries, so it comes later
   */
  public CatalogStore(
      NodeId self,
      TransactionCoordinator transactions,
      KvSender sender,
      Duration leaseLength,
      Clock clock,
      Scheduler scheduler,
      CatalogPeers peers,
      WaitsForSink deadlocks,
      Supplier<ClusterVersion> formats) {
    this.entries = new MetaEntries(sender);
    this.scheduler = scheduler;
    this.waits = new Waits(clock);
    this.formats = formats;
    this.book = new LeaseBook(clock);
    this.cache = new CatalogCache(transactions, book);
    this.locks =
        new LockManager(
            new LockServices(
                self, sender, transactions::now, waits, scheduler, peers, deadlocks, cache));
    this.renewal =
        new LeaseRenewal(
            self, transactions, entries, leaseLength, clock, scheduler, book, cache, locks);
    this.broadcast =
        new CatalogBroadcast(self, transactions, entries, peers, clock, book, cache, renewal);
    this.fences =
        new TableFences(transactions, entries, clock, scheduler, book, cache, renewal, broadcast);

    this.ids = new NumberBlocks(entries, CatalogKeys.LAST_ID, IDS);
  }

  /** Starts renewing the lease in the background. */
  public void start() {
    renewal.keepRenewing(scheduler, fences::prolongAll);
  }

  @Override
  public void close() {
    renewal.close();
    locks.close();
  }

  public MetaEntries entries() {
    return entries;
  }

  public LockManager locks() {
    return locks;
  }

  /** Whether a node may run that heeds fences and knows no lock queues. */
  public boolean needsFences() {
    return !formats.get().isActive(FormatFeature.LOCK_QUEUES);
  }

  /** Renews the node's lease if it is about to end, and fails if the transaction's has ended. */
  public void requireUsable(CatalogLease lease) {
    if (!lease.node().isUsable(waits.clock().monotonicNanos())) {
      renewal.awaitRefresh(Work::checkpoint);
      lease.node().requireUsable(waits.clock().monotonicNanos());
    }
  }

  /**
   * A number for a new database, schema, relation, index or role. Not given out again when the
   * transaction is rolled back: what is not transactional, such as the values of a sequence, may
   * have been kept under it.
   */
  public long newId() {
    return FirstCatalog.FIRST_ID - 1 + ids.next();
  }

  // ---- reading

  /** True when the cluster's first databases and roles were written. */
  public boolean isInitialised() {
    return latest().version() > 0;
  }

  /** The newest version that this node knows. */
  public CatalogSnapshot latest() {
    return book.current();
  }

  /** The catalog at the snapshot of a read-only transaction. */
  public CatalogSnapshot read(Transaction reader) {
    return cache.seenBy(reader);
  }

  /**
   * Makes {@link #latest} include commits that are not announced yet. The transaction only waits.
   */
  public void catchUp(Transaction transaction) {
    var _ =
        cache.atLeast(
            CatalogReader.version(
                transaction.getNewest(CatalogKeys.VERSION, LockStrength.NONE).value()));
  }

  // ---- leases

  /** The current version, for a transaction that begins. Blocks only if the lease ran out. */
  public CatalogLease acquire() {
    return renewal.acquire();
  }

  /**
   * Must be called before a transaction uses tables. Blocks while they are fenced.
   *
   * @param cancelled asked again and again; throws to give up
   * @throws StaleCatalogException when it may not use them under its version of the catalog
   */
  public void touch(CatalogLease lease, Set<Long> tables, Runnable cancelled) {
    fences.touch(lease, tables, cancelled);
  }

  /** Takes or prolongs the node's lease, and loads the newest version. */
  public void refresh() {
    renewal.refresh();
  }

  /**
   * Before a change commits: returns when nobody but {@code owner} uses the tables, on any node,
   * and nobody will until the fence is given to {@link #publish} or {@link #release}.
   *
   * @param cancelled asked again and again; throws to give up waiting
   */
  public TableFence fence(Set<Long> tables, CatalogLease owner, Runnable cancelled) {
    return fences.fence(tables, owner, cancelled);
  }

  /** The change was given up: the tables are free again. */
  public void release(TableFence fence) {
    fences.release(fence);
  }

  /** Nobody knows whether the change committed: the fence stands until its deadline. */
  public void forsake(TableFence fence) {
    fences.forsake(fence);
  }

  // ---- changes

  /** False while a node may run that cannot read what this one writes. */
  public boolean isWritable() {
    return formats.get().confirmActive(FormatFeature.CATALOG_LOG);
  }

  /** For a transaction's first DDL; 55000 unless {@link #isWritable}. */
  public CatalogDraft draft(CatalogSnapshot base) {
    requireWritable();
    return new CatalogDraft(base, cache.reads());
  }

  private void requireWritable() {
    if (!isWritable()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "DDL needs format version "
              + FormatFeature.CATALOG_LOG.version()
              + ", which is not active in the cluster yet",
          null,
          "Upgrade the remaining nodes, or decommission them.");
    }
  }

  /** Makes {@code after} the draft's catalog. */
  public void change(Transaction transaction, CatalogDraft draft, CatalogSnapshot after) {
    FormatCheck.require(draft.catalog(), after, formats.get());
    if (!transaction.hasWrites()) {
      // Only a transaction that has written has a token, by which a client can ask for its fate.
      byte[] id = CatalogKeys.longBytes(transaction.id().begin().value());
      transaction.delete(Keys.append(CatalogKeys.ANCHORS, id), null);
    }
    CatalogWriter.noteDropped(transaction, draft.catalog(), after, formats.get());
    draft.change(after);
  }

  /**
   * Writes the draft. The transaction must commit or roll back next: other DDL waits until then.
   *
   * @throws StaleCatalogException if the draft conflicts with a commit since its base
   */
  public CatalogCommit write(Transaction transaction, CatalogDraft draft) {
    NewestValue locked = lockVersion(transaction);
    CatalogSnapshot newest = catalogAt(locked);
    StaleCatalogException conflict = draft.conflictWith(newest).orElse(null);
    if (conflict != null) {
      throw conflict;
    }
    return CatalogWriter.write(
        transaction,
        newest,
        draft.appliedTo(newest),
        locked.readAt(),
        draft.objectsRead(),
        formats.get());
  }

  /**
   * Writes a change that is computed from the newest catalog while other DDL waits, so that it
   * cannot conflict. Empty if the function returns its argument.
   */
  public Optional<CatalogCommit> write(
      Transaction transaction, UnaryOperator<CatalogSnapshot> change) {
    requireWritable();
    NewestValue locked = lockVersion(transaction);
    CatalogSnapshot newest = catalogAt(locked);
    CatalogSnapshot after = change.apply(newest);
    if (after == newest) {
      return Optional.empty();
    }
    FormatCheck.require(newest, after, formats.get());
    CatalogWriter.noteDropped(transaction, newest, after, formats.get());
    return Optional.of(
        CatalogWriter.write(transaction, newest, after, locked.readAt(), Set.of(), formats.get()));
  }

  /**
   * The commit cannot lie below this read. From an older snapshot it would be pushed, and with
   * reads in another range it would then need intents and a record.
   */
  private static NewestValue lockVersion(Transaction transaction) {
    NewestValue locked = transaction.getNewest(CatalogKeys.VERSION, LockStrength.EXCLUSIVE);
    transaction.catchUp();
    return locked;
  }

  private CatalogSnapshot catalogAt(NewestValue locked) {
    long version = CatalogReader.version(locked.value());
    CatalogSnapshot newest = cache.atLeast(version);
    if (newest.version() != version) {
      throw new StaleCatalogException("the lock on the catalog was lost");
    }
    return newest;
  }

  /**
   * Called after the change committed: returns when every node uses it, and nobody uses the tables
   * under an older version.
   *
   * @param tables that were changed or dropped
   * @param cancelled asked again and again; throws to give up waiting (the change stays)
   */
  public void publish(
      CatalogCommit commit, Set<Long> tables, List<TableFence> held, Runnable cancelled) {
    cache.install(commit);
    announce(commit, tables, held, cancelled);
  }

  /**
   * Returns when every node uses the newest version, as after its {@link #publish}: whoever made it
   * may have died before.
   */
  public void settle(Set<Long> tables, Runnable cancelled) {
    CatalogSnapshot newest = cache.loadNewest();
    announce(new CatalogCommit(newest, newest, List.of()), tables, List.of(), cancelled);
  }

  private void announce(
      CatalogCommit commit, Set<Long> tables, List<TableFence> held, Runnable cancelled) {
    // Whoever takes a lease anew and still finds the fence looks again later; so both at a time.
    CompletableFuture<Void> removed = fences.removeAll(held);
    List<Long> nonces =
        held.isEmpty() ? List.of(0L) : held.stream().map(TableFence::nonce).toList();
    long version = commit.after().version();
    try (var _ = Work.waits().forTables(TableWait.Kind.PUBLISH, tables, version, waits.clock())) {
      for (long nonce : nonces) {
        broadcast.askAll(CatalogMessage.move(commit, nonce, tables), null, cancelled);
      }
    }
    var _ = waits.await(removed, Waits.CALL);
  }

  /** What another node's {@link CatalogPeers} brings here. Blocks. */
  public byte[] serve(byte[] bytes) {
    return LockManager.isCall(bytes) ? locks.serve(bytes) : broadcast.serve(bytes);
  }
}
