package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.Homes.Home;
import io.massifdb.kvapi.NodeId;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Decides whether one unit has a home, and where. A home is far easier to keep than to get, and
/// losing it moves nothing while the unit is in use. So a unit near a threshold gathers at most
/// once, also under a new allocator that knows nothing of the home. Confined to the allocator's
/// thread.
final class HomeChoice {
  /// The short requests per second at which a unit gets a home.
  private static final double BUSY = 50;

  /// A unit is in use from this rate on, and until it stays below half of it.
  private static final double IN_USE = 10;

  /// A rate lies far from a threshold if it differs by this factor.
  private static final double FAR = 2;

  /// Leases gather only up to this part of a node's limit, since the load grows when they do.
  private static final double GATHERING_PART = 0.5;

  /// The same for a unit that has outgrown a home. Its load may grow fourfold again.
  private static final double GATHERING_AGAIN_PART = 0.2;

  /// After outgrowing a home, a unit must stay this far below the limits that it then exceeded.
  private static final double STAYING_AGAIN_PART = 0.75;

  /// A unit that uses more needs the caches and disks of several nodes.
  static final long BYTES_MAX = 16L << 30;

  private static final Duration LASTING = Duration.ofSeconds(30);
  private static final Duration SCANS_LASTING = Duration.ofMinutes(2);
  private static final long OUTGROWN_NANOS = Duration.ofMinutes(5).toNanos();

  /// @param load what one node may serve in all; 0 if homes are turned off
  /// @param patience how long a home may exceed a limit
  record Limits(double load, Duration patience) {}

  private final Verdict<Boolean> isInUse = new Verdict<>(false);
  private final Verdict<Boolean> deservesHome = new Verdict<>(false);
  private final Verdict<Boolean> isMisplaced = new Verdict<>(false);
  private final Verdict<Optional<NodeId>> rival = new Verdict<>(Optional.empty());
  private @Nullable NodeId node;
  private long chosenNanos;
  private @Nullable Long overSinceNanos;
  private @Nullable Long scannedSinceNanos;
  private boolean isTooLarge;

  /// When the unit last lost a home because it was too large.
  private @Nullable Long outgrownNanos;

  void round(UnitLoad use, ClusterView view, Loads loads, Limits limits, long nowNanos) {
    weighUse(use.shortRequests(), nowNanos);
    weighStrain(use, loads, limits, nowNanos);
    if (!staysTogether(limits, nowNanos)) {
      node = null;
      deservesHome.set(false);
      return;
    }
    HomeCandidates candidates =
        new HomeCandidates(use, view, it -> fits(it, use, loads, limits.load()));
    NodeId present = node;
    if (present == null) {
      weighFirstHome(use, candidates, nowNanos);
    } else if (isMisplaced.weigh(
        !candidates.mayStayAt(present), candidates.isClearAbout(present), LASTING, nowNanos)) {
      choose(candidates.best(), nowNanos);
    } else {
      weighRival(present, use, candidates, nowNanos);
    }
  }

  private void weighUse(double rate, long nowNanos) {
    if (rate >= IN_USE) {
      isInUse.set(true);
    }
    if (isInUse.value()) {
      var _ = isInUse.weigh(rate >= IN_USE / 2, rate >= IN_USE * FAR, LASTING, nowNanos);
    }
  }

  /// A report must not cost a unit its home, so its own scans count only if they go on for minutes.
  /// Then they may also outweigh the short requests, and need the caches of all nodes.
  private void weighStrain(UnitLoad use, Loads loads, Limits limits, long nowNanos) {
    double load = node == null ? use.load() : loads.of(node) + use.loadOutside(node);
    boolean isOver = load - use.averageScans() > limits.load() || use.bytes() > BYTES_MAX;
    boolean isOverByScans = load > limits.load() || use.latestScans() > FAR * use.shortRequests();
    overSinceNanos = isOver ? Objects.requireNonNullElse(overSinceNanos, nowNanos) : null;
    scannedSinceNanos =
        isOverByScans ? Objects.requireNonNullElse(scannedSinceNanos, nowNanos) : null;
    isTooLarge =
        hasLasted(overSinceNanos, limits.patience(), nowNanos)
            || (hasLasted(scannedSinceNanos, limits.patience(), nowNanos)
                && hasLasted(scannedSinceNanos, SCANS_LASTING, nowNanos))
            || (node == null && use.recentScans() > FAR * use.shortRequests());
    if (isTooLarge && node != null && limits.load() > 0) {
      outgrownNanos = nowNanos;
    }
  }

  private static boolean hasLasted(@Nullable Long sinceNanos, Duration time, long nowNanos) {
    return sinceNanos != null && nowNanos - sinceNanos >= time.toNanos();
  }

  private boolean fits(NodeId candidate, UnitLoad use, Loads loads, double loadMax) {
    double stayingPart = hasOutgrown() ? STAYING_AGAIN_PART : 1;
    double gatheringPart = hasOutgrown() ? GATHERING_AGAIN_PART : GATHERING_PART;
    double part = HomeCandidates.hasGathered(candidate, use) ? stayingPart : gatheringPart;
    return use.bytes() <= BYTES_MAX * stayingPart
        && loads.of(candidate) + use.loadOutside(candidate) <= loadMax * part;
  }

  /// A unit whose work is mostly scans stays where its rows are cached.
  private void weighFirstHome(UnitLoad use, HomeCandidates candidates, long nowNanos) {
    double rate = use.shortRequests();
    double enough = Math.max(BUSY, use.recentScans());
    NodeId best = rate < enough ? null : candidates.best();
    boolean isClear = best == null ? rate < enough / FAR : rate >= enough * FAR;
    if (deservesHome.weigh(best != null, isClear, Verdict.NEXT_ROUND, nowNanos)) {
      choose(best, nowNanos);
    }
  }

  /// Spread clients are never far from the threshold, so a narrow lead must last long.
  private void weighRival(NodeId home, UnitLoad use, HomeCandidates candidates, long nowNanos) {
    Optional<NodeId> ahead = candidates.aheadOf(home);
    boolean isClear =
        ahead
            .map(it -> candidates.isFarAhead(it, home))
            .orElseGet(() -> use.sentBy(home) * FAR > use.shortRequests());
    rival.weigh(ahead, isClear, LASTING, nowNanos).ifPresent(it -> choose(it, nowNanos));
  }

  private void choose(@Nullable NodeId chosen, long nowNanos) {
    node = chosen;
    chosenNanos = nowNanos;
    deservesHome.set(chosen != null);
    isMisplaced.set(false);
    rival.set(Optional.empty());
  }

  /// Whether the unit is in use and could have a home. Then no count of leases moves its ranges.
  boolean staysTogether(Limits limits, long nowNanos) {
    return isInUse.value()
        && limits.load() > 0
        && !isTooLarge
        && (outgrownNanos == null || nowNanos - outgrownNanos > OUTGROWN_NANOS);
  }

  boolean hasOutgrown() {
    return outgrownNanos != null;
  }

  @Nullable Home home(long nowNanos) {
    return node == null ? null : new Home(node, nowNanos - chosenNanos >= LASTING.toNanos());
  }

  boolean wasChosenAt(long nanos) {
    return node != null && chosenNanos == nanos;
  }
}
