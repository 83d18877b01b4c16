package io.massifdb.rangestore;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.raft.ConfigurationState;
import io.massifdb.rangestore.replica.Replica;
import io.massifdb.rangestore.services.StoreServices;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Destroys replicas that were removed while this node was away and were never told. A learner
/// never campaigns, and the members that a voter would ask may have left too.
///
/// The directory can be trusted for this, because every entry was once the state of a range, and
/// neither replica ids nor ranges are reused. It is only used to destroy replicas, never to create
/// them. Thread-safe.
final class StrayReplicas {
  private static final Logger LOG = LoggerFactory.getLogger(StrayReplicas.class);
  private static final Duration BUDGET = Duration.ofSeconds(2);

  private final StoreServices services;
  private final Supplier<Collection<Replica>> replicas;
  private final Duration interval;
  private volatile boolean closed;
  private volatile Clock.@Nullable Timer timer;

  StrayReplicas(StoreServices services, Supplier<Collection<Replica>> replicas, Duration interval) {
    this.services = services;
    this.replicas = replicas;
    this.interval = interval;
  }

  void start() {
    if (!closed) {
      timer =
          services
              .clock()
              .schedule(interval, () -> services.scheduler().spawn("stray replicas", this::round));
    }
  }

  void close() {
    closed = true;
    Clock.Timer present = timer;
    if (present != null) {
      present.cancel();
    }
  }

  private void round() {
    for (Replica replica : replicas.get()) {
      RangeDescriptor own = replica.descriptor().orElse(null);
      if (!closed && own != null && isDoubtful(replica, own)) {
        check(replica, own);
      }
    }
    start();
  }

  /// A voter that has a leader is certainly still a member.
  private static boolean isDoubtful(Replica replica, RangeDescriptor own) {
    boolean voter =
        own.replica(replica.group().replicaId()).filter(it -> !it.learner()).isPresent();
    return !replica.isLeaseholder() && (!voter || replica.group().leader().isEmpty());
  }

  private void check(Replica replica, RangeDescriptor own) {
    if (hasLeft(own, replica.group().replicaId(), replica.group().configuration())) {
      destroy(replica, own);
      return;
    }
    Answer answer =
        services
            .sender()
            .send(new Request.MetaGet(Keys.directoryEntry(own.span().start())), BUDGET);
    byte[] entry = answer instanceof Answer.Value found ? found.value() : null;
    if (entry == null) {
      return;
    }
    RangeDescriptor listed = DescriptorCodec.decodeRange(entry);
    long id = replica.group().replicaId();
    if (isGone(own, id, listed, here()) && !isLeftToMerge(replica)) {
      destroy(replica, own);
    }
  }

  /// Whether a merge on this store needs the replica's state, or has just taken it and will end the
  /// replica once that is durable. The directory does not show this if the merged range was split
  /// at the same key again.
  private boolean isLeftToMerge(Replica replica) {
    return replica.isAwaitedByMerge() || !here().contains(replica.range());
  }

  private static void destroy(Replica replica, RangeDescriptor own) {
    long id = replica.group().replicaId();
    LOG.info("a replica that was removed is destroyed: {} replica {}", own.id(), id);
    var _ = replica.group().destroy(true);
  }

  /// Whether the replica has applied its own removal. It is normally destroyed right then, unless
  /// the store stopped at that moment. A replica that is still being added has an id that the
  /// descriptor has not assigned yet.
  static boolean hasLeft(RangeDescriptor own, long replicaId, ConfigurationState members) {
    return replicaId < own.nextReplicaId()
        && own.replica(replicaId).isEmpty()
        && !members.contains(replicaId);
  }

  private Set<RangeId> here() {
    return replicas.get().stream().map(Replica::range).collect(Collectors.toSet());
  }

  /// Whether the replica no longer belongs to the range.
  ///
  /// @param own the replica's own descriptor
  /// @param listed the directory's entry for the range's start key
  /// @param here the ranges with a replica on this store; a lagging one may still need this
  ///   replica's state for a merge
  static boolean isGone(
      RangeDescriptor own, long replicaId, RangeDescriptor listed, Set<RangeId> here) {
    if (!listed.epoch().isNewerThan(own.epoch())) {
      return false;
    }
    if (listed.id().equals(own.id())) {
      return replicaId < listed.nextReplicaId() && listed.replica(replicaId).isEmpty();
    }
    return listed.span().contains(own.span().start()) && !here.contains(listed.id());
  }
}
