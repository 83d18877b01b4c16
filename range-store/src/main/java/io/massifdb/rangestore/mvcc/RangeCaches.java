package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.caches.VersionCache;
import io.massifdb.rangestore.erasures.Erasure;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Every [VersionCache] that may hold something of one replica. The applier announces each change
/// here before the engine holds it, and completes the announcement afterwards.
public final class RangeCaches {
  private final NewestVersions newest;
  private final CacheCheck check;
  private final List<VersionCache> ofRange;
  private final List<VersionCache> all;
  private final AtomicReference<@Nullable OfLease> ofLease = new AtomicReference<>();

  private record OfLease(long term, VersionCache cache) {}

  /// A change that the engine is about to make.
  public interface Pending {
    /// Call it once, when the engine holds the change and before the writer's latches are released.
    void done();
  }

  RangeCaches(StoreCaches store, NewestVersions newest) {
    this.newest = newest;
    check = store.check();
    ofRange = List.of(newest.absent(), newest);
    all = List.of(store.deadSpans(), store.rows(), newest.absent(), newest);
  }

  public NewestVersions newest() {
    return newest;
  }

  public CacheCheck check() {
    return check;
  }

  /// Adds the cache of a lease, in place of an earlier lease's. Call it before the lease proposes
  /// anything.
  public void addOfLease(long term, VersionCache cache) {
    ofLease.set(new OfLease(term, cache));
  }

  /// Announces the writes of a command of the given term.
  public Pending writing(long term, WriteBatch batch) {
    check.changing();
    Writes writes = new Writes(batch);
    OfLease lease = ofLease.get();
    if (lease != null && lease.term() == term) {
      writes.reportTo(lease.cache());
    } else if (lease != null && lease.term() < term) {
      endLease(lease);
    }
    return writes;
  }

  /// Announces a change of the span that is not a batch: an ingested file, a snapshot, or the
  /// removal of the replica.
  ///
  /// @param newest an upper bound for the versions that the span gains
  public Pending replacing(KeySpan span, Timestamp newest) {
    check.changing();
    reportToLease(span, newest);
    return () -> {
      all.forEach(cache -> cache.replaced(span, newest));
      check.changed();
    };
  }

  /// Reports that the range absorbs the span, before its state exposes those keys. The store's
  /// caches have followed them all along.
  public void merging(KeySpan span, Timestamp newest) {
    reportToLease(span, newest);
    ofRange.forEach(cache -> cache.replaced(span, newest));
  }

  /// Reports the range's garbage collection threshold, below which the caches promise nothing.
  public void collectsBelow(Timestamp threshold) {
    check.exemptBelow(threshold);
  }

  /// Frees the memory of the replica's own caches.
  public void close() {
    ofRange.forEach(cache -> cache.replaced(KeySpan.ALL, Timestamp.ZERO));
  }

  /// The cache of a lease that has ended can vouch for no key.
  private void endLease(OfLease lease) {
    lease.cache().replaced(KeySpan.ALL, Timestamp.MAX);
    ofLease.compareAndSet(lease, null);
  }

  private void reportToLease(KeySpan span, Timestamp newest) {
    OfLease lease = ofLease.get();
    if (lease != null) {
      lease.cache().replaced(span, newest);
    }
  }

  /// Decodes its batch at most once, and only if a cache is in use.
  private final class Writes implements Pending {
    private final WriteBatch batch;
    private @Nullable BatchChanges changes;

    Writes(WriteBatch batch) {
      this.batch = batch;
    }

    @Override
    public void done() {
      for (VersionCache cache : all) {
        reportTo(cache);
      }
      check.changed();
    }

    void reportTo(VersionCache cache) {
      if (cache.isUnused()) {
        return;
      }
      if (changes == null) {
        changes = BatchChanges.of(batch);
      }
      if (!changes.versions().isEmpty()) {
        cache.changed(changes.versions());
      }
      if (changes.recorded().isAfter(Timestamp.ZERO)) {
        cache.recorded(changes.recorded());
      }
      for (KeySpan span : changes.cleared()) {
        cache.replaced(span, Timestamp.ZERO);
      }
      for (Erasure erasure : changes.erasures()) {
        cache.replaced(erasure.span(), erasure.committedAt());
      }
    }
  }
}
