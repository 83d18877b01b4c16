package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.mvcc.MvccWriter;
import io.massifdb.rangestore.versions.SpanRewrite;
import java.util.List;

/// The part of a round of [GarbageCollection] that concerns committed erasures. Used once, by the
/// thread that holds the sweep.
final class ErasureCollection {
  /// The rows of so many erasures are rewritten under one latch.
  private static final int ERASURES_PER_REWRITE = 32;

  private static final int ERASURES_PER_REMOVAL = 500;

  private final Replica replica;
  private final Sweeper.Sweep sweep;
  private final LeaseState lease;
  private final RangeDescriptor range;
  private final Timestamp threshold;

  ErasureCollection(
      Replica replica,
      Sweeper.Sweep sweep,
      LeaseState lease,
      RangeDescriptor range,
      Timestamp threshold) {
    this.replica = replica;
    this.sweep = sweep;
    this.lease = lease;
    this.range = range;
    this.threshold = threshold;
  }

  /// Drops the erased rows by range deletions where few others lie among them. Returns the number
  /// of deleted versions, or -1 if it could not finish.
  long dropRows() throws InterruptedException {
    long deleted = 0;
    for (KeySpan rest = range.span(); rest != null; ) {
      List<Erasure> next = next(rest, ERASURES_PER_REWRITE);
      if (next.isEmpty()) {
        break;
      }
      Key index = Keys.indexPrefix(next.getFirst().span().start());
      List<Erasure> expired =
          next.stream()
              .takeWhile(it -> isExpired(it) && it.span().start().startsWith(index))
              .toList();
      KeySpan hull = next.getFirst().span();
      if (!expired.isEmpty()) {
        hull = hull.hull(expired.getLast().span());
        long versions = rewrite(hull);
        if (versions < 0 || !sweep.pause()) {
          return -1;
        }
        deleted += versions;
      }
      rest = rest.from(hull.end());
    }
    return deleted;
  }

  /// Unlike the removal of single versions, a range deletion would also take new ones with it. So
  /// it needs the latch.
  private long rewrite(KeySpan span) throws InterruptedException {
    Guard guard =
        replica
            .concurrency()
            .acquire(List.of(LatchSpan.write(span)), replica.settings().proposalWait());
    if (guard == null) {
      return -1;
    }
    SpanRewrite rewrite = null;
    try (Work.Scope _ = Work.critical()) {
      int rowsMin = replica.intentIndex().limits().runs().keysMax();
      rewrite = SpanRewrite.plan(replica.services().engine(), span, threshold, rowsMin);
    } finally {
      if (rewrite == null) {
        guard.release();
      }
    }
    if (rewrite == null) {
      return 0;
    }
    MvccWriter writer = new MvccWriter();
    writer.addStatistics(RangeStatistics.UNKNOWN);
    rewrite.writeTo(writer.batch());
    return sweep.apply(lease, range.epoch(), writer, guard::release) ? rewrite.versions() : -1;
  }

  /// Removes the expired erasures within the span, none of whose rows may have a version below its
  /// deletion any more. Returns false if it could not finish.
  boolean forget(KeySpan span) throws InterruptedException {
    for (KeySpan rest = span; rest != null; ) {
      List<Erasure> next = next(rest, ERASURES_PER_REMOVAL);
      MvccWriter writer = new MvccWriter();
      next.stream()
          .filter(it -> isExpired(it) && span.contains(it.span()))
          .forEach(it -> it.removeBy(writer.batch()));
      if (!writer.isEmpty() && !sweep.apply(lease, range.epoch(), writer)) {
        return false;
      }
      rest = next.isEmpty() ? null : rest.from(next.getLast().span().end());
    }
    return true;
  }

  private List<Erasure> next(KeySpan span, int countMax) {
    return Erasure.overlapping(replica.services().engine(), span, countMax);
  }

  private boolean isExpired(Erasure erasure) {
    return !erasure.committedAt().isAfter(threshold);
  }
}
