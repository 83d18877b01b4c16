package io.massifdb.rangestore;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.replica.Replica;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Gets back the space of removed entries while the store's disk is scarce, by [Compactions] of two
/// kinds:
///
/// - Running clean-ups are followed closely. After each portion, the stretches that they have
///   passed are compacted, and the store counts as behind until that is done.
/// - A whole range is compacted if the engine stores much more for it than it holds. That also
///   finds what was removed before the disk became scarce, or before a restart.
///
/// One thread at a time calls it.
final class SpaceReclaim {
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
  private static final Duration BETWEEN_COMPACTIONS = Duration.ofSeconds(10);

  /// Clean-ups may write this part of the reserve before they wait for a compaction.
  private static final int PORTIONS_PER_RESERVE = 8;

  /// A range is not rewritten to gain less than this part of its size, or of a portion.
  private static final int GAIN_PART = 20;

  /// The engine's own overhead may explain an excess of up to this part of what it stores.
  private static final int OVERHEAD_PART = 4;

  private static final List<Kind> KINDS =
      List.of(
          new Kind(List.of(Family.INTENT), RangeStatistics::intentBytes),
          new Kind(List.of(Family.DATA, Family.HISTORY), RangeStatistics::versionBytes));

  private final Engine engine;
  private final Clock clock;
  private final Compactions compactions;
  private final Supplier<Collection<Replica>> replicas;
  private Map<Part, Account> accounts = Map.of();
  private long lookedNanos;

  /// Entries that the statistics count apart, with the families that store them.
  private record Kind(List<Family> families, ToLongFunction<RangeStatistics> bytes) {}

  private record Part(RangeId range, List<Family> families) {}

  /// What is known of one kind of a range's entries since its last compaction.
  private static final class Account {
    final KeySpan span;

    /// The uncompressed size at the last look.
    long bytes;

    /// By how much that size has fallen. Compression can hide this from the engine's sizes.
    long removed;

    /// The excess of stored over held bytes that the last compaction has left.
    long overhead;

    boolean wasJustCompacted;
    long notBeforeNanos;

    Account(KeySpan span, long bytes, long nowNanos) {
      this.span = span;
      this.bytes = bytes;
      this.notBeforeNanos = nowNanos;
    }
  }

  SpaceReclaim(
      Engine engine, Clock clock, Compactions compactions, Supplier<Collection<Replica>> replicas) {
    this.engine = engine;
    this.clock = clock;
    this.compactions = compactions;
    this.replicas = replicas;
    lookedNanos = clock.monotonicNanos();
  }

  /// Call it several times a second. Returns whether the store is behind.
  boolean step(boolean scarce, long reserveBytes) {
    compactions.setScarce(scarce);
    if (!scarce) {
      accounts = Map.of();
      return false;
    }
    long portion = reserveBytes / PORTIONS_PER_RESERVE;
    followCleanUps(portion);
    long now = clock.monotonicNanos();
    if (now - lookedNanos >= BETWEEN_LOOKS.toNanos() && compactions.isIdle()) {
      lookedNanos = now;
      lookAtRanges(portion / GAIN_PART, now);
    }
    return compactions.isBehind();
  }

  private void followCleanUps(long portion) {
    Collection<Replica> all = replicas.get();
    if (all.stream().mapToLong(it -> it.history().stretches().bytes()).sum() >= portion) {
      all.forEach(it -> it.history().stretches().takeAll().forEach(compactions::catchUp));
    }
  }

  private void lookAtRanges(long gainMin, long now) {
    Map<Part, Account> next = new HashMap<>();
    for (Replica replica : replicas.get()) {
      KeySpan span = replica.descriptor().map(it -> it.span()).orElse(null);
      RangeStatistics statistics = replica.size().statistics();
      if (span == null || statistics.isEstimate()) {
        continue;
      }
      for (Kind kind : KINDS) {
        Part part = new Part(replica.range(), kind.families);
        long bytes = kind.bytes.applyAsLong(statistics);
        Account account = accounts.get(part);
        if (account == null || !account.span.equals(span)) {
          account = new Account(span, bytes, now);
        }
        next.put(part, account);
        lookAt(account, kind.families, bytes, gainMin, now);
      }
    }
    accounts = next;
  }

  private long stored(KeySpan span, Family family) {
    return engine.approximateBytes(family, span.start().bytes(), span.end().bytes());
  }

  private void lookAt(Account account, List<Family> families, long bytes, long gainMin, long now) {
    long stored = families.stream().mapToLong(family -> stored(account.span, family)).sum();
    long excess = Math.max(0, stored - bytes);
    if (account.wasJustCompacted) {
      // A greater excess was kept for a reader's snapshot, and a later compaction gets it.
      account.overhead = Math.min(excess, stored / OVERHEAD_PART);
      account.wasJustCompacted = false;
    }
    account.removed += Math.max(0, account.bytes - bytes);
    account.bytes = bytes;
    double removedShare = (double) account.removed / Math.max(1, account.removed + bytes);
    long dead = Math.max(excess - account.overhead, (long) (stored * removedShare));
    if (dead > Math.max(gainMin, stored / GAIN_PART) && now - account.notBeforeNanos >= 0) {
      for (Family family : families) {
        // The engine relies on this figure, so another family's dead entries must not count.
        long own = stored(account.span, family);
        compactions.reclaim(
            account.span, family, Math.max(own - bytes, (long) (own * removedShare)));
      }
      account.removed = 0;
      account.wasJustCompacted = true;
      account.notBeforeNanos = now + BETWEEN_COMPACTIONS.toNanos();
    }
  }
}
