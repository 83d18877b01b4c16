package io.massifdb.cluster.allocator;

import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.load.RangeLoad;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What the allocator has concluded about the use of one range from the reports of many rounds.
/// Confined to the allocator's thread.
final class RangeMemory {
  /// A lease that moves has no holder in one report, and next to no measurements in the next.
  private static final int ROUNDS_BRIDGED = 2;

  /// A main gateway needs 100 requests a second and nine tenths of all. These lie far from that.
  private static final double FEW_REQUESTS = 50;

  private static final double MANY_REQUESTS = 200;
  private static final double SMALL_SHARE = 0.7;
  private static final double LARGE_SHARE = 0.97;
  private static final double TELLING_SHARE = 0.25;

  /// The commits and reads by key per second from which a range follows its unit's home.
  private static final double USED = 0.5;

  private static final double CLEARLY_USED = 5;

  /// A range reports no load between rare uses, so only this much idleness ends its use.
  private static final Duration IDLE = Duration.ofMinutes(5);

  private static final Duration LASTING = Duration.ofSeconds(30);

  private final long firstSeenNanos;
  private final Verdict<Optional<NodeId>> mainGateway = new Verdict<>(Optional.empty());
  private final Verdict<Optional<String>> unit = new Verdict<>(Optional.empty(), IDLE);
  private final Verdict<Boolean> isUsed = new Verdict<>(false, IDLE.multipliedBy(3));
  private final ScanMemory scans;
  private RangeLoad load = RangeLoad.NONE;
  private @Nullable Key end;
  private @Nullable NodeId leaseholder;
  private int bridged;

  RangeMemory(long nowNanos) {
    firstSeenNanos = nowNanos;
    scans = new ScanMemory(nowNanos);
  }

  /// @param unitOf see [AllocatorInputs#unitOf]
  void round(RangeReport report, Function<Key, @Nullable String> unitOf, long nowNanos) {
    end = report.end();
    boolean hasMoved = leaseholder == null || !leaseholder.equals(report.leaseholder());
    leaseholder = report.leaseholder();
    if (hasMoved && load.requests() > 0 && bridged < ROUNDS_BRIDGED) {
      bridged++;
      return;
    }
    bridged = 0;
    load = Objects.requireNonNullElse(report.load(), RangeLoad.NONE);
    scans.round(load.scans(), nowNanos);
    weighUse(nowNanos);
    Key key = load.medianKey();
    if (key != null) {
      weighUnit(Optional.ofNullable(unitOf.apply(key)), nowNanos);
    } else if (!isUsed() && !scans.isScanned()) {
      unit.set(Optional.empty());
    }
  }

  /// Called after [#round]. Scans gain more from warm caches on many nodes than from a near one, so
  /// no gateway attracts a range while they outweigh its requests.
  ///
  /// @param unitScans the recent load of scans on the range's whole unit
  void weighGateway(@Nullable NodeId wantedBy, double unitScans, long nowNanos) {
    if (bridged > 0) {
      return;
    }
    NodeId present = mainGateway.value().orElse(null);
    boolean isOutweighed = unitScans > load.requests() && !Objects.equals(wantedBy, present);
    NodeId reported = isOutweighed ? null : wantedBy;
    boolean isClear;
    if (reported != null) {
      isClear =
          reported.equals(present)
              || (load.requests() >= MANY_REQUESTS && !hasLessThan(LARGE_SHARE, reported));
    } else if (present != null) {
      isClear = hasLessThan(0.5, present);
    } else {
      isClear =
          load.requests() < FEW_REQUESTS
              || (knowsShares()
                  && load.gateways().keySet().stream()
                      .allMatch(it -> hasLessThan(SMALL_SHARE, it)));
    }
    var _ =
        mainGateway.weigh(
            Optional.ofNullable(reported),
            isClear,
            reported == null ? LASTING : Duration.ZERO,
            nowNanos);
  }

  /// Only short requests are reported by gateway, so they must be enough to speak for all.
  private boolean knowsShares() {
    return load.shortRequests() > TELLING_SHARE * load.requests();
  }

  private boolean hasLessThan(double share, NodeId gateway) {
    return knowsShares()
        && load.gateways().getOrDefault(gateway, 0f) < share * load.shortRequests();
  }

  private void weighUse(long nowNanos) {
    double rate = load.shortRequests();
    var _ =
        isUsed.value()
            ? isUsed.weigh(rate > 0, rate > 0, IDLE, nowNanos)
            : isUsed.weigh(
                rate >= USED, rate == 0 || rate >= CLEARLY_USED, Duration.ZERO, nowNanos);
  }

  /// The median key of a range that two units share falls now into one and now into the other.
  private void weighUnit(Optional<String> sampled, long nowNanos) {
    if (unit.value().isEmpty()) {
      unit.set(sampled);
    } else {
      var _ = unit.weigh(sampled, sampled.equals(unit.value()), LASTING, nowNanos);
    }
  }

  /// The last load that was measured, which may be that of the previous leaseholder.
  RangeLoad load() {
    return load;
  }

  /// Whether [#load] is carried over a move of the lease.
  boolean isBridging() {
    return bridged > 0;
  }

  /// Called after [#round].
  Key end() {
    return Objects.requireNonNull(end);
  }

  ScanMemory scans() {
    return scans;
  }

  /// The requests per second, each weighted by its cost. A small request counts as one.
  double work() {
    return load.requests() + load.largeWrites() + scans.average();
  }

  @Nullable NodeId leaseholder() {
    return leaseholder;
  }

  /// The gateway that sends nearly all of many requests.
  @Nullable NodeId mainGateway() {
    return mainGateway.value().orElse(null);
  }

  /// The unit that gets most of the range's requests, or last did.
  @Nullable String unit() {
    return unit.value().orElse(null);
  }

  /// Whether short transactions use the range often enough to move it for their sake.
  boolean isUsed() {
    return isUsed.value();
  }

  /// Whether this allocator has seen the range for less than the given time.
  boolean isNewerThan(Duration time, long nowNanos) {
    return nowNanos - firstSeenNanos < time.toNanos();
  }
}
