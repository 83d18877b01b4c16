package io.massifdb.server.node;

import io.massifdb.cluster.membership.KnownCluster;
import io.massifdb.cluster.membership.KnownClusterFile;
import io.massifdb.cluster.membership.NodeAddresses;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.task.PeriodicTask;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The list of members in the system range. Each node maintains its own entry and reads the
/// others'. The last list read is saved in a file for the next start.
final class NodeRegistry {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRegistry.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration RETRY = Duration.ofMillis(200);

  private final MetaEntries entries;
  private final NodeAddresses addresses;
  private final NodeDescriptor self;
  private final List<NodeDescriptor> founders;
  private final PeriodicTask updates;
  private final KnownClusterFile file;
  private final Supplier<RangeDescriptor> systemRange;
  private final AtomicBoolean storing = new AtomicBoolean();
  private KnownCluster stored;
  private volatile KnownCluster known;
  private volatile Map<NodeId, NodeStanding> standings = Map.of();
  private boolean registered;

  /// @param systemRange this node's latest descriptor of the system range
  NodeRegistry(
      MetaEntries entries,
      NodeAddresses addresses,
      NodeDescriptor self,
      List<NodeDescriptor> founders,
      Clock clock,
      KnownClusterFile file,
      Supplier<RangeDescriptor> systemRange) {
    this.entries = entries;
    this.addresses = addresses;
    this.self = self;
    this.founders = founders;
    this.updates =
        new PeriodicTask(
            "node-registry",
            clock,
            () -> INTERVAL,
            this::update,
            e -> LOG.debug("node registry not reached", e));
    this.file = file;
    this.systemRange = systemRange;
    this.stored = file.read();
    this.known = stored;
  }

  void start(Scheduler scheduler) {
    updates.retryAfter(RETRY).wake();
    updates.start(scheduler);
  }

  void close() {
    updates.close();
  }

  KnownCluster known() {
    return known;
  }

  /// As read last; nodes that never started have none.
  Map<NodeId, NodeStanding> standings() {
    return standings;
  }

  private void update() {
    if (!registered) {
      register();
      registered = true;
    }
    learn();
  }

  /// Also records that this node has started at least once.
  private void register() {
    entries.put(Keys.nodeRegistry(self.id()), DescriptorCodec.encode(self));
    NodeStanding standing = readStandings().get(self.id());
    if (standing == null || standing == NodeStanding.RETIRED) {
      entries.put(Keys.nodeStanding(self.id()), NodeStanding.ACTIVE.encode());
    }
  }

  private void learn() {
    Map<NodeId, NodeStanding> read = readStandings();
    List<NodeDescriptor> members = read();
    standings = read;
    addresses.learn(members);
    known = new KnownCluster(newest(members), systemRange.get());
    store();
  }

  /// Allows one writer at a time, because they would share the temporary file. The next round makes
  /// up for a skipped write.
  private void store() {
    if (storing.compareAndSet(false, true)) {
      try {
        KnownCluster now = known;
        if (!now.equals(stored)) {
          file.write(now);
          stored = now;
        }
      } finally {
        storing.set(false);
      }
    }
  }

  /// The registered members, from the system range. Blocks.
  List<NodeDescriptor> read() {
    List<NodeDescriptor> nodes = new ArrayList<>();
    for (KeyValue pair : entries.scan(Keys.NODE_REGISTRY)) {
      byte[] value = pair.value();
      if (value != null) {
        nodes.add(DescriptorCodec.decodeNode(value));
      }
    }
    return nodes;
  }

  private Map<NodeId, NodeStanding> readStandings() {
    Map<NodeId, NodeStanding> read = new TreeMap<>();
    for (KeyValue pair : entries.scan(Keys.NODE_STANDING)) {
      byte[] value = pair.value();
      if (value != null) {
        byte[] key = pair.key().bytes();
        NodeId node = new NodeId(ByteBuffer.wrap(key, key.length - 4, 4).getInt());
        read.put(node, NodeStanding.decode(value));
      }
    }
    return read;
  }

  /// Assigns an id to a fresh node. A node that asks again before its first start keeps its id, and
  /// a founder that missed initialisation gets its founder id. A node that has started before and
  /// is fresh again has lost its data, including its replicas' promises, so it must never act for
  /// them again. It gets a new id, and the node that had its address is retired.
  ///
  /// A request may arrive late, after its sender has become a founder. So after reading the
  /// registry and before retiring a node, this checks that the node at the address is still fresh,
  /// which a registered one would not be.
  Optional<NodeDescriptor> admit(NodeDescriptor candidate, Predicate<String> isFresh) {
    while (true) {
      Map<NodeId, NodeStanding> present = readStandings();
      int last = 0;
      List<NodeDescriptor> former = new ArrayList<>();
      List<NodeDescriptor> members = newest(read());
      for (NodeDescriptor node : members) {
        last = Math.max(last, node.id().value());
        boolean sameAddress = node.rpcAddress().equals(candidate.rpcAddress());
        if (sameAddress && !present.containsKey(node.id()) && node.generation() == 0) {
          return Optional.of(node);
        }
        if (sameAddress && present.get(node.id()) != NodeStanding.RETIRED) {
          former.add(node);
        }
      }
      for (NodeDescriptor founder : founders) {
        last = Math.max(last, founder.id().value());
        boolean registered = members.stream().anyMatch(node -> node.id().equals(founder.id()));
        if (founder.rpcAddress().equals(candidate.rpcAddress()) && !registered) {
          return Optional.of(candidate.numbered(founder.id()));
        }
      }
      if (!former.isEmpty() && !isFresh.test(candidate.rpcAddress())) {
        return Optional.empty();
      }
      NodeDescriptor numbered = candidate.numbered(new NodeId(last + 1));
      former.forEach(node -> setStanding(node.id(), NodeStanding.RETIRED));
      if (entries.compareAndSet(
          Keys.nodeRegistry(numbered.id()), null, DescriptorCodec.encode(numbered))) {
        learn();
        return Optional.of(numbered);
      }
    }
  }

  /// Adds what nodes have told this one, and may not have registered yet.
  private List<NodeDescriptor> newest(List<NodeDescriptor> registered) {
    Map<NodeId, NodeDescriptor> members = new TreeMap<>();
    registered.forEach(node -> members.put(node.id(), node));
    addresses.all().stream()
        .filter(node -> node.generation() > 0)
        .forEach(node -> members.merge(node.id(), node, NodeDescriptor::newer));
    return List.copyOf(members.values());
  }

  /// Sets the standing unconditionally. This node sees it at once, the others within seconds.
  void setStanding(NodeId node, NodeStanding standing) {
    Key key = Keys.nodeStanding(node);
    entries.put(key, standing.encode());
    learn();
  }
}
