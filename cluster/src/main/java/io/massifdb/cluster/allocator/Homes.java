package io.massifdb.cluster.allocator;

import io.massifdb.cluster.allocator.ClusterView.Range;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses a home for each database in use: the node on which its leases gather, and the oracle
/// with them, so that a transaction makes few calls between nodes (ADR 0102).
///
/// Clients follow leases and leases follow clients. So a home counts only from its second round on,
/// and it is easier to keep than to get. Confined to the allocator's thread.
final class Homes {
  /// The commits and point reads per second at which a database gets a home.
  private static final double LOAD_TO_GET = 50;

  private static final double LOAD_TO_KEEP = 10;

  /// Leases gather only up to this part of a node's limit, since the load grows when they do.
  private static final double GATHERING_PART = 0.5;

  /// A node that serves this fraction of a database's load already counts as hosting it.
  private static final double NEARLY_ALL = 0.9;

  /// A database that uses more needs the caches and disks of several nodes.
  private static final long BYTES_MAX = 16L << 30;

  private static final long SETTLED_NANOS = Duration.ofSeconds(30).toNanos();
  private static final long OUTGROWN_NANOS = Duration.ofMinutes(5).toNanos();
  private static final long IDLE_NANOS = Duration.ofMinutes(5).toNanos();

  /// @param isSettled whether the home has lasted long enough to be worth moving a replica
  record Home(NodeId node, boolean isSettled) {}

  /// @param ofDatabases only homes that can serve most of their database now, for its clients
  record Decision(Map<Long, Home> ofRanges, Map<String, NodeId> ofDatabases) {}

  private record Choice(NodeId node, long sinceNanos) {}

  private record LastUse(String database, long nanos) {}

  private final Map<Long, LastUse> lastUses = new HashMap<>();
  private Map<String, Choice> choices = Map.of();
  private final Map<String, Long> outgrownNanos = new HashMap<>();

  /// @param loadMax the requests per second that a home may serve in all
  Decision round(ClusterView view, Map<String, DatabaseLoad> uses, double loadMax, long nowNanos) {
    outgrownNanos.values().removeIf(since -> nowNanos - since > OUTGROWN_NANOS);
    Decision decision = new Decision(new TreeMap<>(), new TreeMap<>());
    Map<String, Choice> next = new HashMap<>();
    Loads loads = new Loads(view);
    double allLoad = uses.values().stream().mapToDouble(DatabaseLoad::load).sum();
    uses.forEach((database, use) -> {
      Choice choice = choose(database, use, view, nowNanos);
      if (choice == null) {
        return;
      }
      boolean lasts = choice.equals(choices.get(database));
      if (!fits(use, choice.node, loads, lasts, loadMax)) {
        if (lasts && loadMax > 0) {
          outgrownNanos.put(database, nowNanos);
        }
        return;
      }
      next.put(database, choice);
      if (lasts) {
        Home home = new Home(choice.node, nowNanos - choice.sinceNanos >= SETTLED_NANOS);
        double gathered = gather(use, home, view, loads, decision.ofRanges);
        if (gathered >= NEARLY_ALL * use.load()) {
          decision.ofDatabases.put(database, home.node);
        }
        if (gathered >= NEARLY_ALL * allLoad) {
          decision.ofRanges.put(RangeId.SYSTEM.value(), home);
        }
      } else {
        keepGathered(use, choice.node, view, allLoad, decision.ofRanges);
      }
    });
    choices = next;
    keepIdleRanges(view, uses, nowNanos, decision.ofRanges);
    return decision;
  }

  /// A new allocator must not scatter the leases that its predecessor gathered. The oracle's lease
  /// is one of them: its arrival at the home is what starts the new allocator there.
  private static void keepGathered(
      DatabaseLoad use, NodeId node, ClusterView view, double allLoad, Map<Long, Home> into) {
    boolean keepsOracle = use.servedBy(node) >= NEARLY_ALL * allLoad;
    Stream.concat(
            use.ranges().stream().filter(range -> range.wantedBy() == null),
            view.ranges().stream()
                .filter(range -> keepsOracle && range.id() == RangeId.SYSTEM.value()))
        .filter(range -> node.equals(range.leaseholder()))
        .forEach(range -> into.put(range.id(), new Home(node, false)));
  }

  /// A range reports no load between rare uses. If it left its home for that, the balance of lease
  /// counts and its next use would send it back and forth.
  private void keepIdleRanges(
      ClusterView view, Map<String, DatabaseLoad> uses, long nowNanos, Map<Long, Home> into) {
    uses.forEach((database, use) ->
        use.ranges().forEach(range -> lastUses.put(range.id(), new LastUse(database, nowNanos))));
    lastUses.values().removeIf(last -> nowNanos - last.nanos > IDLE_NANOS);
    for (Range range : view.ranges()) {
      LastUse last = lastUses.get(range.id());
      Choice choice = last == null ? null : choices.get(last.database);
      if (choice != null && choice.node.equals(range.leaseholder()) && range.wantedBy() == null) {
        into.putIfAbsent(range.id(), new Home(choice.node, false));
      }
    }
  }

  private @Nullable Choice choose(
      String database, DatabaseLoad use, ClusterView view, long nowNanos) {
    Choice before = choices.get(database);
    if (outgrownNanos.containsKey(database)
        || use.bytes() > BYTES_MAX
        || use.shortLoad() < (before == null ? LOAD_TO_GET : LOAD_TO_KEEP)) {
      return null;
    }
    NodeId node = use.bestNode(view, before == null ? null : before.node);
    if (node == null) {
      return null;
    }
    return before != null && before.node.equals(node) ? before : new Choice(node, nowNanos);
  }

  private static boolean fits(
      DatabaseLoad use, NodeId node, Loads loads, boolean lasts, double loadMax) {
    boolean hasIt = lasts || use.servedBy(node) >= NEARLY_ALL * use.load();
    return loads.of(node) + use.load() - use.servedBy(node)
        <= loadMax * (hasIt ? 1 : GATHERING_PART);
  }

  /// Assigns the database's ranges to the home, except those used almost only by another gateway.
  /// Returns the load that the home can serve with the replicas it already has.
  private static double gather(
      DatabaseLoad use, Home home, ClusterView view, Loads loads, Map<Long, Home> into) {
    double gathered = 0;
    for (Range range : use.ranges()) {
      if ((range.wantedBy() == null || home.node.equals(range.wantedBy()))
          && view.suits(home.node, range)) {
        into.put(range.id(), home);
        loads.move(Objects.requireNonNull(range.leaseholder()), home.node, range.load());
        gathered += range.voters().contains(home.node) ? range.load() : 0;
      }
    }
    return gathered;
  }

  /// Whether the next round may decide otherwise although nothing changes.
  boolean isWatching() {
    return !choices.isEmpty();
  }

  /// Called after skipped rounds, when it is unknown whether a choice has lasted.
  void forgetChoices() {
    choices = Map.of();
  }
}
