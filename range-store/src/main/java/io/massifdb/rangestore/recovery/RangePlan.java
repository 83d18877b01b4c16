package io.massifdb.rangestore.recovery;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.rangestore.replica.DirectoryPublisher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The plan for every key after a loss of nodes. It is a pure function of the surviving replicas.
///
/// Each key is assigned to the covering replica with the newest span epoch, and among those to the
/// one that Raft would elect. A range that keeps all its keys and has a surviving majority is left
/// alone. Every other part becomes a range with that replica as its only voter, and keys without a
/// replica become an empty range.
///
/// @param parts all keys, in order
/// @param replaced ranges whose current replicas are destroyed on every survivor
/// @param replicaId the id of the new voters, far above every id that the lost nodes may have
///   assigned
public record RangePlan(List<Part> parts, Set<RangeId> replaced, long replicaId, long lastRangeId) {
  private static final long ID_MARGIN = 100_000;
  private static final List<Key> AREAS =
      List.of(Keys.DIRECTORY_START, Keys.CATALOG_START, Keys.TABLES_START);

  /// Orders the most up-to-date replica first.
  private static final Comparator<SurveyedReplica> ADVANCE =
      Comparator.comparingLong((SurveyedReplica it) -> it.descriptor().epoch().span())
          .thenComparingLong(it -> it.tail().lastTerm())
          .thenComparingLong(it -> it.tail().lastIndex())
          .reversed()
          .thenComparing(SurveyedReplica::node);

  /// @param source null if no survivor has these keys
  /// @param next null if the range is left alone
  /// @param complete no acknowledged write can be missing
  public record Part(
      KeySpan span,
      @Nullable SurveyedReplica source,
      @Nullable RangeDescriptor next,
      boolean complete) {}

  public boolean changesSomething() {
    return !replaced.isEmpty();
  }

  public static RangePlan of(List<SurveyedReplica> replicas, SortedSet<NodeId> survivors) {
    List<Part> tiles = tiles(replicas, survivors);
    Set<RangeId> rewritten = rewritten(tiles, replicas);
    long epoch = DirectoryPublisher.RECOVERY_EPOCHS + max(replicas, it -> it.epoch().span());
    long replicaId = ID_MARGIN + max(replicas, RangeDescriptor::nextReplicaId);
    long lastId = ID_MARGIN + max(replicas, it -> it.id().value());
    List<Part> parts = new ArrayList<>();
    Set<RangeId> replaced = new TreeSet<>(rewritten);
    for (Part tile : tiles) {
      SurveyedReplica source = tile.source();
      if (source != null && !rewritten.contains(source.range())) {
        parts.add(tile);
        continue;
      }
      RangeId inherited = inheritedId(tile);
      RangeId id = inherited == null ? new RangeId(++lastId) : inherited;
      NodeId node = source == null ? survivors.first() : source.node();
      RangeDescriptor next =
          new RangeDescriptor(
              id,
              tile.span(),
              List.of(new ReplicaDescriptor(node, replicaId, false)),
              replicaId + 1,
              new RangeEpoch(1, epoch));
      boolean cut = source != null && source.tail().usableIndex() < source.tail().lastIndex();
      parts.add(new Part(tile.span(), source, next, tile.complete() && !cut));
      replaced.add(id);
    }
    Set<RangeId> tiled = sources(tiles).map(SurveyedReplica::range).collect(Collectors.toSet());
    for (SurveyedReplica stale : replicas) {
      if (!tiled.contains(stale.range())
          && parts.stream()
              .anyMatch(part -> part.next() != null && part.span().overlaps(stale.span()))) {
        replaced.add(stale.range());
      }
    }
    return new RangePlan(parts, replaced, replicaId, lastId);
  }

  /// A range never changes its start, so at most one part can inherit its id.
  private static @Nullable RangeId inheritedId(Part tile) {
    Key start = tile.span().start();
    SurveyedReplica source = tile.source();
    if (source != null) {
      return source.span().start().equals(start) ? source.range() : null;
    }
    if (start.equals(Keys.DIRECTORY_START)) {
      return new RangeId(2);
    }
    return start.equals(Key.MIN) ? RangeId.SYSTEM : null;
  }

  private static long max(List<SurveyedReplica> replicas, ToLongFunction<RangeDescriptor> value) {
    return replicas.stream().map(SurveyedReplica::descriptor).mapToLong(value).max().orElse(0);
  }

  private static Stream<SurveyedReplica> sources(List<Part> tiles) {
    return tiles.stream().flatMap(tile -> Stream.ofNullable(tile.source()));
  }

  private static List<Part> tiles(List<SurveyedReplica> replicas, Set<NodeId> survivors) {
    Map<RangeId, List<Long>> present =
        replicas.stream()
            .collect(
                Collectors.groupingBy(
                    SurveyedReplica::range,
                    Collectors.mapping(SurveyedReplica::replicaId, Collectors.toList())));
    NavigableMap<Key, Part> tiles = new TreeMap<>();
    for (SurveyedReplica replica : replicas.stream().sorted(ADVANCE).toList()) {
      boolean quorum =
          hasQuorum(replica, present.getOrDefault(replica.range(), List.of()), survivors);
      for (KeySpan free : uncovered(replica.span(), tiles)) {
        tiles.put(
            free.start(), new Part(free, replica, null, quorum && free.equals(replica.span())));
      }
    }
    for (KeySpan gap : uncovered(KeySpan.ALL, tiles)) {
      Key start = gap.start();
      for (Key boundary : AREAS) {
        if (start.compareTo(boundary) < 0 && gap.contains(boundary)) {
          tiles.put(start, new Part(new KeySpan(start, boundary), null, null, false));
          start = boundary;
        }
      }
      tiles.put(start, new Part(new KeySpan(start, gap.end()), null, null, false));
    }
    return List.copyOf(tiles.values());
  }

  /// Returns the parts of a span that `others`, which are keyed by their start, do not cover.
  static List<KeySpan> uncovered(KeySpan span, NavigableMap<Key, Part> others) {
    List<KeySpan> free = new ArrayList<>();
    Key from = span.start();
    for (Part other :
        others
            .subMap(Objects.requireNonNullElse(others.floorKey(from), from), span.end())
            .values()) {
      if (from.compareTo(other.span().start()) < 0) {
        free.add(new KeySpan(from, other.span().start()));
      }
      from = from.compareTo(other.span().end()) < 0 ? other.span().end() : from;
    }
    if (from.compareTo(span.end()) < 0) {
      free.add(new KeySpan(from, span.end()));
    }
    return free;
  }

  /// Whether a majority survives in the current configuration, in both halves of a joint one, and
  /// in each one in the log's tail.
  private static boolean hasQuorum(
      SurveyedReplica replica, List<Long> present, Set<NodeId> survivors) {
    ConfigurationState members = replica.members();
    return isMajority(members.voters(), present)
        && (!members.isJoint() || isMajority(members.votersOutgoing(), present))
        && replica.tail().members().stream()
            .map(next ->
                next.replicas().stream()
                    .filter(it -> !it.learner())
                    .map(ReplicaDescriptor::node)
                    .toList())
            .allMatch(voters -> isMajority(voters, survivors));
  }

  private static <T> boolean isMajority(List<T> voters, Collection<T> there) {
    return 2 * voters.stream().filter(there::contains).count() > voters.size();
  }

  /// Returns the ranges that cannot continue by themselves, and those that must be rewritten with
  /// them.
  private static Set<RangeId> rewritten(List<Part> tiles, List<SurveyedReplica> replicas) {
    Set<RangeId> ranges = new TreeSet<>();
    List<Part> broken = tiles.stream().filter(tile -> !tile.complete()).toList();
    sources(broken).forEach(source -> ranges.add(source.range()));
    if (!broken.isEmpty()) {
      ranges.add(RangeId.SYSTEM); // it gets the new members and counters
    }
    // If only one side of a merge were rewritten, the other would wait for it forever, or absorb a
    // range that has moved on.
    List<KeySpan> merging =
        replicas.stream()
            .filter(SurveyedReplica::merging)
            .map(SurveyedReplica::span)
            .distinct()
            .toList();
    for (int before = -1; before < ranges.size(); ) {
      before = ranges.size();
      for (KeySpan side : merging) {
        List<Part> near = tiles.stream().filter(tile -> isNear(tile.span(), side)).toList();
        if (near.stream()
            .anyMatch(it -> it.source() == null || ranges.contains(it.source().range()))) {
          sources(near).forEach(source -> ranges.add(source.range()));
        }
      }
    }
    return ranges;
  }

  private static boolean isNear(KeySpan one, KeySpan other) {
    return one.start().compareTo(other.end()) <= 0 && other.start().compareTo(one.end()) <= 0;
  }
}
