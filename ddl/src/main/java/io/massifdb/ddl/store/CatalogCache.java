package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqllocks.lease.CatalogLeaseRegistry;
import io.massifdb.sqllocks.lock.LockServices;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps the node's copy of the catalog up to date. It applies announced commits, falls back to the
/// [CatalogLog], and as a last resort reads every descriptor. Thread-safe.
final class CatalogCache implements LockServices.Catalog {
  private final TransactionCoordinator transactions;
  private final CatalogLeaseRegistry book;
  private final CommittedReads reads = new CommittedReads();
  private final PastCatalogs past = new PastCatalogs();
  private final AtomicReference<Reign> reign =
      new AtomicReference<>(new Reign(0, Timestamp.ZERO, Timestamp.ZERO));

  /// Held while every descriptor is read, so that concurrent callers do not all read them.
  private final ReentrantLock loading = new ReentrantLock();

  /// The newest version that was read, with the first and last snapshot that showed it. Versions
  /// only grow, so all snapshots between those show it too.
  private record Reign(long version, Timestamp from, Timestamp to) {
    Reign with(Reign other) {
      if (other.version != version) {
        return other.version > version ? other : this;
      }
      return new Reign(version, Timestamp.min(from, other.from), Timestamp.max(to, other.to));
    }
  }

  CatalogCache(TransactionCoordinator transactions, CatalogLeaseRegistry book) {
    this.transactions = transactions;
    this.book = book;
  }

  @Override
  public long version() {
    return book.current().version();
  }

  /// Returns the reads of all installed commits.
  CommittedReads reads() {
    return reads;
  }

  /// Installs a commit of this node.
  void install(CatalogCommit commit) {
    if (book.current().version() < commit.before().version()) {
      throw new AssertionError("a commit on a version that the node does not have");
    }
    install(commit.after(), commit.writes());
  }

  /// Installs a commit of another node, whose `writes` turn version `base` into `version`.
  void install(long base, long version, List<KeyValue> writes) {
    CatalogSnapshot catalog = book.current();
    if (catalog.version() != base) {
      var _ = atLeast(version);
    } else if (version > base) {
      for (KeyValue write : writes) {
        if (CatalogKeys.OBJECTS.contains(write.key())) {
          catalog = CatalogReader.with(catalog, write.key(), write.value());
        }
      }
      install(catalog.withVersion(version), writes);
    }
  }

  private void install(CatalogSnapshot catalog, List<KeyValue> writes) {
    writes.stream()
        .filter(write -> write.key().startsWith(CatalogKeys.LOG))
        .findFirst()
        .map(write -> CatalogLogCodec.decode(Objects.requireNonNull(write.value())))
        .ifPresentOrElse(reads::add, () -> reads.unknownUpTo(catalog.version()));
    book.install(catalog);
  }

  /// Returns the node's catalog, after catching up to the committed version if necessary.
  @Override
  public CatalogSnapshot atLeast(long version) {
    CatalogSnapshot catalog = book.current();
    return catalog.version() >= version ? catalog : loadNewest();
  }

  /// Returns a catalog that includes every commit that ended before the call.
  @Override
  public CatalogSnapshot loadNewest() {
    return transactions.read(reader -> {
      long version = readVersion(reader);
      if (!catchUpFromLog(reader, version)) {
        loadAll(reader, version);
      }
      return book.current();
    });
  }

  private boolean catchUpFromLog(Transaction reader, long version) {
    CatalogSnapshot cached = book.current();
    if (cached.version() >= version) {
      return true;
    }
    List<CatalogLog.Entry> entries =
        CatalogLog.read(reader, cached.version(), version).orElse(null);
    if (entries == null) {
      return false;
    }
    List<Key> keys = entries.stream().flatMap(it -> it.written().stream()).distinct().toList();
    CatalogSnapshot catalog = CatalogReader.refreshed(reader, cached, keys);
    entries.forEach(reads::add);
    book.install(catalog.withVersion(version));
    return true;
  }

  private void loadAll(Transaction reader, long version) {
    loading.lock();
    try {
      if (!catchUpFromLog(reader, version)) {
        CatalogSnapshot catalog = CatalogReader.all(reader);
        reads.unknownUpTo(version);
        book.install(catalog.withVersion(version));
      }
    } finally {
      loading.unlock();
    }
  }

  /// The catalog at the snapshot of a read-only transaction.
  CatalogSnapshot seenBy(Transaction reader) {
    long version = versionSeenBy(reader);
    CatalogSnapshot cached = book.current();
    if (cached.version() == version) {
      return cached;
    }
    CatalogSnapshot older = past.get(version);
    if (older == null) {
      older = CatalogReader.all(reader).withVersion(version);
      past.put(older);
    }
    return older;
  }

  /// Each renewal of the lease reads the version. That spares a node in another region a read which
  /// may have to go to the leaseholder.
  private long versionSeenBy(Transaction reader) {
    if (transactions.recentTime() == null || !reader.readTimestamp().isChosen()) {
      return CatalogReader.version(reader);
    }
    Reign known = reign.get();
    Timestamp at = reader.readTimestamp();
    return at.isBefore(known.from) || at.isAfter(known.to) ? readVersion(reader) : known.version;
  }

  private long readVersion(Transaction reader) {
    long version = CatalogReader.version(reader);
    Timestamp at = reader.readTimestamp();
    reign.accumulateAndGet(new Reign(version, at, at), Reign::with);
    return version;
  }
}
