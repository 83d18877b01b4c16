package io.massifdb.cluster.membership;

import io.massifdb.cluster.rpc.AddressBook;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/// The members known to this node: first from its identity file, then from the registry.
/// Thread-safe.
public final class NodeAddresses implements AddressBook {
  private final ConcurrentSkipListMap<NodeId, NodeDescriptor> members =
      new ConcurrentSkipListMap<>();
  private final ReentrantLock learning = new ReentrantLock();
  private volatile int hosts;

  /// Precomputed, because every message needs it.
  private volatile Map<NodeId, String> rpcAddresses = Map.of();

  @Override
  public Optional<String> rpcAddress(NodeId node) {
    return Optional.ofNullable(rpcAddresses.get(node));
  }

  /// If two nodes registered one address, the newer node owns it.
  private boolean isLatest(NodeId node, String address) {
    return members.tailMap(node, false).values().stream()
        .noneMatch(later -> later.rpcAddress().equals(address));
  }

  public Locality locality(NodeId node) {
    NodeDescriptor member = members.get(node);
    return member == null ? Locality.NONE : member.locality();
  }

  public void learn(Collection<NodeDescriptor> nodes) {
    learning.lock();
    try {
      nodes.forEach(node -> members.put(node.id(), node));
      hosts = (int) members.values().stream().map(NodeAddresses::hostOf).distinct().count();
      rpcAddresses =
          members.values().stream()
              .filter(node -> isLatest(node.id(), node.rpcAddress()))
              .collect(Collectors.toMap(NodeDescriptor::id, NodeDescriptor::rpcAddress));
    } finally {
      learning.unlock();
    }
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
