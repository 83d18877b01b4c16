package io.massifdb.cluster.rpc;

import io.massifdb.cluster.version.EarlierRelease;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.NodeId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds this node's greeting and decides which callers to accept. The accepting side answers a
/// greeting as if it were call [#GREETING_ID]: with an empty reply, or with the reason for
/// refusing. Thread-safe.
final class Handshake {
  static final long GREETING_ID = 0;

  private static final Logger LOG = LoggerFactory.getLogger(Handshake.class);
  private static final int WARNINGS_REMEMBERED = 256;

  private record Member(String clusterId, int node) {}

  private final VersionRange spoken;
  private final AddressBook members;
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private volatile Member self = new Member("", 0);
  private volatile IntSupplier active;
  private final AtomicInteger newestHeard = new AtomicInteger();
  private volatile IntConsumer listener = _ -> {};

  Handshake(VersionRange spoken, AddressBook members) {
    this.members = members;
    this.spoken = spoken;
    this.active = spoken::oldest;
  }

  void becomeMember(String clusterId, int node) {
    self = new Member(clusterId, node);
  }

  void followActiveVersion(IntSupplier version) {
    active = version;
  }

  void reportTo(IntConsumer heard) {
    listener = heard;
    heard.accept(newestHeard.get());
  }

  int activeVersion() {
    return active.getAsInt();
  }

  /// Takes note of the active version of a caller that was accepted, if it is a member.
  void accepted(Frame.Greeting caller) {
    if (caller.node() != 0
        && !caller.clusterId().isEmpty()
        && caller.clusterId().equals(self.clusterId())) {
      listener.accept(newestHeard.accumulateAndGet(caller.activeVersion(), Math::max));
    }
  }

  int node() {
    return self.node();
  }

  Frame.Greeting greeting() {
    return greeting(0);
  }

  /// Greets one member. A call to whoever listens (0) tells no generation and no age, so that an
  /// outdated copy of a node can still learn that it is one.
  Frame.Greeting greeting(int called) {
    Member member = self;
    long generation = called == 0 ? 0 : members.generation(new NodeId(member.node()));
    return new Frame.Greeting(
        member.clusterId(),
        member.node(),
        spoken,
        active.getAsInt(),
        called,
        generation,
        called == 0 ? 0 : members.ageAtStart());
  }

  /// Why the caller is refused, in words that are clear in the logs of both; null to accept it.
  @Nullable String refusal(Frame.Greeting caller) {
    Frame.Greeting own = greeting();
    // Nodes without a cluster may talk to anybody: that is how they find one.
    if (!own.clusterId().isEmpty()
        && !caller.clusterId().isEmpty()
        && !own.clusterId().equals(caller.clusterId())) {
      return "the two nodes belong to different clusters, %s and %s"
          .formatted(caller.clusterId(), own.clusterId());
    }
    String callerName = caller.node() == 0 ? "the caller" : "node " + caller.node();
    String ownName = own.node() == 0 ? "the called node" : "node " + own.node();
    if (caller.called() != 0 && own.node() != 0 && caller.called() != own.node()) {
      return "%s listens at the address at which %s expects node %d"
          .formatted(ownName, callerName, caller.called());
    }
    NodeId node = new NodeId(caller.node());
    if ((caller.generation() != 0 && caller.generation() < members.generation(node))
        || members.isOutdated(node, caller.ageAtStart())) {
      return callerName + " runs on an outdated copy of its data directory";
    }
    return versionRefusal(caller, callerName, own, ownName);
  }

  private @Nullable String versionRefusal(
      Frame.Greeting caller, String callerName, Frame.Greeting own, String ownName) {
    // The previous release speaks this build's oldest version, but may not have activated it.
    if (own.activeVersion() == VersionRange.NONE_ACTIVE
        && caller.versions().newest() < spoken.newest()
        && caller.activeVersion() < spoken.oldest()) {
      return ("%s runs a newer release than %s, and waits. %s. Until then %s can go back to its"
              + " earlier release")
          .formatted(ownName, callerName, EarlierRelease.STOP_ALL, ownName);
    }
    if (caller.versions().newest() < own.activeVersion()) {
      return tooOld(callerName, caller.versions(), own.activeVersion(), ownName);
    }
    if (spoken.newest() < caller.activeVersion()) {
      return tooOld(ownName, spoken, caller.activeVersion(), callerName);
    }
    if (!caller.versions().overlaps(spoken)) {
      return "%s speaks format version %s and %s speaks %s: start both with the same release"
          .formatted(callerName, caller.versions(), ownName, spoken);
    }
    return null;
  }

  private static String tooOld(String name, VersionRange versions, int active, String newer) {
    return ("%s speaks format version %s, and the cluster's active version is %d: upgrade it to the"
            + " release of %s, and keep its data directory")
        .formatted(name, versions, active, newer);
  }

  /// An earlier release advises to upgrade it alone, which helps only once its cluster has
  /// migrated.
  String explain(String refusal) {
    boolean migrated = node() != 0 && activeVersion() != VersionRange.NONE_ACTIVE;
    return migrated ? refusal : EarlierRelease.withCurrentAdvice(refusal);
  }

  /// Logs each message once, because a refused node keeps retrying.
  void warnOnce(String message) {
    if (warnings.size() >= WARNINGS_REMEMBERED) {
      warnings.clear();
    }
    if (warnings.add(message)) {
      LOG.warn("{}", message);
    }
  }
}
