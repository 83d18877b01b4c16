package io.massifdb.cluster.membership;

import io.massifdb.cluster.rpc.AddressBook;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The members known to this node, from its files, the registry and the [AddressExchange]. No
/// descriptor replaces one of a later generation, whatever its source. Thread-safe.
public final class NodeAddresses implements AddressBook {
  private final ConcurrentSkipListMap<NodeId, NodeDescriptor> members =
      new ConcurrentSkipListMap<>();

  /// The member that answered last at each address.
  private final Map<String, NodeId> occupants = new HashMap<>();

  private final Set<NodeId> inThisProcess = new HashSet<>();
  private final ReentrantLock learning = new ReentrantLock();
  private @Nullable NodeId self;
  private volatile int hosts;
  private final DirectoryAges ages = new DirectoryAges();
  private volatile long ageAtStart;

  /// Precomputed, because every message needs it.
  private volatile Map<NodeId, String> rpcAddresses = Map.of();

  @Override
  public Optional<String> rpcAddress(NodeId node) {
    return Optional.ofNullable(rpcAddresses.get(node));
  }

  @Override
  public long generation(NodeId node) {
    NodeDescriptor member = members.get(node);
    return member == null ? 0 : member.generation();
  }

  @Override
  public long ageAtStart() {
    return ageAtStart;
  }

  void setAgeAtStart(long age) {
    ageAtStart = age;
  }

  @Override
  public boolean isOutdated(NodeId node, long ageAtStart) {
    return ageAtStart != 0 && DirectoryAges.outdates(ages.of(node), ageAtStart);
  }

  DirectoryAges ages() {
    return ages;
  }

  public Locality locality(NodeId node) {
    NodeDescriptor member = members.get(node);
    return member == null ? Locality.NONE : member.locality();
  }

  /// Sets this node's descriptor, which nothing replaces afterwards.
  public void setOwn(NodeDescriptor own) {
    change(() -> {
      self = own.id();
      setInThisProcess(List.of(own));
    });
  }

  /// Sets the descriptors of nodes that run in this process, which nothing replaces afterwards.
  public void setInThisProcess(Collection<NodeDescriptor> nodes) {
    change(() -> {
      for (NodeDescriptor node : nodes) {
        inThisProcess.add(node.id());
        members.put(node.id(), node);
      }
    });
  }

  /// Takes descriptors from the registry, from a file, or from the nodes that they describe.
  public void learn(Collection<NodeDescriptor> nodes) {
    change(() -> {
      for (NodeDescriptor node : nodes) {
        if (node.generation() >= generation(node.id())) {
          put(node);
        }
      }
    });
  }

  /// Takes descriptors that another node passes on.
  void learnSecondHand(Collection<NodeDescriptor> nodes) {
    change(() ->
        nodes.stream()
            .filter(node -> node.generation() > generation(node.id()))
            .forEach(this::put));
  }

  /// Notes that a member has answered at an address.
  void found(NodeId node, String address) {
    change(() -> occupants.put(address, node));
  }

  private void put(NodeDescriptor node) {
    if (!inThisProcess.contains(node.id()) && !node.equals(members.put(node.id(), node))) {
      occupants.remove(node.rpcAddress());
    }
  }

  private void change(Runnable step) {
    learning.lock();
    try {
      step.run();
      hosts = (int) members.values().stream().map(NodeAddresses::hostOf).distinct().count();
      Map<String, NodeId> owners = new HashMap<>();
      members.forEach((id, node) ->
          owners.merge(
              node.rpcAddress(), id, (earlier, _) -> owner(node.rpcAddress(), earlier, id)));
      occupants.keySet().retainAll(owners.keySet());
      rpcAddresses =
          owners.entrySet().stream()
              .collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
    } finally {
      learning.unlock();
    }
  }

  /// If two members have one address, the one that is known to be there owns it. Otherwise the
  /// later one does, which has usually replaced the other.
  private NodeId owner(String address, NodeId earlier, NodeId later) {
    boolean isThere = earlier.equals(self) || earlier.equals(occupants.get(address));
    return isThere && !later.equals(self) ? earlier : later;
  }

  /// Counts the distinct hosts of the members; all loopback addresses count as one.
  public int hosts() {
    return hosts;
  }

  private static String hostOf(NodeDescriptor node) {
    String address = node.rpcAddress();
    String host = address.contains(":") ? address.substring(0, address.lastIndexOf(':')) : address;
    return host.startsWith("127.") || host.equals("[::1]") ? "localhost" : host;
  }

  /// Sorted by node id.
  public List<NodeDescriptor> all() {
    return List.copyOf(members.values());
  }
}
