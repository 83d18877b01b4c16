package io.massifdb.cluster.membership;

import io.massifdb.cluster.version.EarlierRelease;
import io.massifdb.cluster.version.StoreFormat;
import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.ReplicaDescriptor;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.task.Backoff;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a node from opening a directory that is older than the oldest version which this build
/// speaks, until its cluster may migrate. The earlier release can still take the directory back
/// meanwhile, so a node that was restarted with this build by mistake loses nothing.
///
/// The gate opens in two cases:
///
/// - A member reports that such a version is active. So a node that comes late follows the others.
/// - No member answers as an earlier release, and a majority of the system range's voters wait at
///   their gates. Without these voters the earlier release cannot serve anymore.
///
/// The gate stores nothing, so a node that crashes simply asks again. A wrong guess about a silent
/// member costs no data, because migrated nodes refuse it like a node behind a partition.
/// Thread-safe.
public final class MigrationGate {
  private static final Logger LOG = LoggerFactory.getLogger(MigrationGate.class);
  private static final VersionRange SPOKEN = VersionRange.THIS_BUILD;

  /// A busy machine needs seconds for the first TLS handshake of a process.
  private static final Duration CALL = Duration.ofSeconds(5);

  /// The members audit each question, so a long wait asks seldom.
  private static final Backoff ROUNDS =
      Backoff.exponential("migration", Duration.ofMillis(100), Duration.ofSeconds(2));

  /// What a member's answer, or the lack of one, says about it.
  private enum Finding {
    MIGRATED,
    WAITING,
    EARLIER_RELEASE,
    SILENT
  }

  private final NodeId self;
  private final Disk disk;
  private final int format;
  private final List<NodeId> voters;
  private final NodeAddresses members;
  private final Transport transport;
  private final Clock clock;
  private volatile String waitsFor;
  private volatile int active = VersionRange.NONE_ACTIVE;

  private MigrationGate(
      NodeId self,
      Disk disk,
      int format,
      List<NodeId> voters,
      NodeAddresses members,
      Transport transport,
      Clock clock) {
    this.self = self;
    this.disk = disk;
    this.format = format;
    this.voters = voters;
    this.members = members;
    this.transport = transport;
    this.clock = clock;
    this.waitsFor = waiting("it asks the other members");
  }

  /// Returns the gate for a member's directory, or nothing if the directory needs no migration.
  public static Optional<MigrationGate> of(
      Identity identity, Disk disk, NodeAddresses members, Transport transport, Clock clock)
      throws IOException {
    int format = formatOf(disk).check();
    // A directory without a version is of version 1, or its store has never been opened.
    if (format >= SPOKEN.oldest() || (format == 1 && !new IdentityFile(disk).isOfVersionOne())) {
      return Optional.empty();
    }
    RangeDescriptor known = new KnownClusterFile(disk).read().systemRange();
    RangeDescriptor system =
        known == null ? InitialRanges.of(identity.founders()).getFirst() : known;
    List<NodeId> voters =
        system.replicas().stream()
            .filter(replica -> !replica.learner())
            .map(ReplicaDescriptor::node)
            .sorted()
            .toList();
    return Optional.of(
        new MigrationGate(identity.self(), disk, format, voters, members, transport, clock));
  }

  private static StoreFormat formatOf(Disk disk) {
    return new StoreFormat(disk, "the data directory");
  }

  /// The version that this node tells as active until its store runs.
  public int active() {
    return active;
  }

  /// This node's answer to [ClusterRequest.Versions] until its store runs.
  public ClusterReply.Versions versions() {
    return new ClusterReply.Versions(active, Map.of(self, SPOKEN));
  }

  /// Tells operators and clients why the node does not serve.
  public String waitsFor() {
    return waitsFor;
  }

  /// Blocks until the caller may [#pass].
  ///
  /// @return false if the node stops first
  public boolean await(BooleanSupplier stops) throws InterruptedException {
    for (int round = 1; !stops.getAsBoolean(); round++) {
      Optional<String> obstacle = obstacle(survey()).map(this::waiting);
      if (stops.getAsBoolean()) {
        break;
      }
      if (obstacle.isEmpty()) {
        return true;
      }
      if (!obstacle.get().equals(waitsFor)) {
        waitsFor = obstacle.get();
        LOG.warn("{}", waitsFor);
      }
      ROUNDS.pause(clock, round);
    }
    return false;
  }

  /// Durably shuts earlier releases out of the directory. The node may then open its store.
  public void pass() throws IOException {
    new IdentityFile(disk).upgrade();
    formatOf(disk).mark(SPOKEN.oldest());
    active = SPOKEN.oldest();
    waitsFor = "the node is starting";
    LOG.info(
        "the node migrates from format version {} to {}; its earlier release cannot open the data"
            + " directory anymore",
        format,
        SPOKEN.oldest());
  }

  private String waiting(String obstacle) {
    return ("the node waits to migrate from format version %d to %d: %s. Until then its data is"
            + " unchanged, and its earlier release can start on it again")
        .formatted(format, SPOKEN.oldest(), obstacle);
  }

  private Optional<String> obstacle(SortedMap<NodeId, Finding> findings) {
    if (findings.containsValue(Finding.MIGRATED)) {
      return Optional.empty();
    }
    List<NodeId> earlier =
        findings.keySet().stream()
            .filter(it -> findings.get(it) == Finding.EARLIER_RELEASE)
            .toList();
    if (!earlier.isEmpty()) {
      return Optional.of(
          "an earlier release still runs on %s. %s"
              .formatted(named(earlier), EarlierRelease.STOP_ALL));
    }
    List<NodeId> absent =
        voters.stream().filter(it -> findings.get(it) != Finding.WAITING).toList();
    return 2 * absent.size() < voters.size()
        ? Optional.empty()
        : Optional.of(
            "a majority of %s must run this release, and no answer comes from %s"
                .formatted(named(voters), named(absent)));
  }

  private static String named(Collection<NodeId> nodes) {
    return nodes.stream()
        .map(node -> Integer.toString(node.value()))
        .collect(Collectors.joining(", ", nodes.size() == 1 ? "node " : "nodes ", ""));
  }

  private SortedMap<NodeId, Finding> survey() throws InterruptedException {
    byte[] question = ClusterMessageCodec.encode(new ClusterRequest.Versions());
    Map<NodeId, CompletableFuture<Finding>> calls = new TreeMap<>();
    CompletableFuture<Void> enough = new CompletableFuture<>();
    for (NodeDescriptor member : members.all()) {
      if (!member.id().equals(self)) {
        CompletableFuture<Finding> call =
            transport
                .call(member.id(), Transport.Channel.CLUSTER, question, CALL)
                .handle(
                    (answer, failure) -> failure == null ? ofAnswer(answer) : ofFailure(failure));
        calls.put(member.id(), call);
        var _ =
            call.thenAccept(it -> {
              if (it == Finding.MIGRATED) {
                enough.complete(null);
              }
            });
      }
    }
    var all = CompletableFuture.allOf(calls.values().toArray(CompletableFuture<?>[]::new));
    var _ = clock.await(CompletableFuture.anyOf(all, enough), CALL);
    SortedMap<NodeId, Finding> findings = new TreeMap<>(Map.of(self, Finding.WAITING));
    calls.forEach((node, call) -> findings.put(node, call.getNow(Finding.SILENT)));
    return findings;
  }

  private static Finding ofAnswer(byte[] answer) {
    if (!(ClusterMessageCodec.decodeReply(answer)
        instanceof ClusterReply.Versions(int active, _, _))) {
      return Finding.SILENT;
    }
    if (active >= SPOKEN.oldest()) {
      return Finding.MIGRATED;
    }
    // The previous release answers too, also if its own upgrade was never finalized.
    return active == VersionRange.NONE_ACTIVE ? Finding.WAITING : Finding.EARLIER_RELEASE;
  }

  private Finding ofFailure(Throwable failure) {
    // An earlier release repeats its refusal, in its own words, as the error of each later call.
    String message = EarlierRelease.withCurrentAdvice(String.valueOf(failure.getMessage()));
    // Version 1 only hangs up, as any other program at a dead member's address might.
    return message.contains(EarlierRelease.STOP_ALL)
            || (format == 1 && message.contains(EarlierRelease.HANGS_UP))
        ? Finding.EARLIER_RELEASE
        : Finding.SILENT;
  }
}
