package io.massifdb.cluster.membership;

import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.RandomSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides the generation under which a starting node tells its descriptor, and recognizes answers
/// which show that another process is the same node.
///
/// @param last the descriptor that the data directory has; its generation is 0 if it has none
/// @param wanted the descriptor of this start
record AddressClaim(String clusterId, NodeDescriptor last, NodeDescriptor wanted) {
  /// The low bits of a generation are random, so that two copies of a directory never share one.
  private static final int RANDOM_BITS = 24;

  /// @param stored the descriptors in the data directory
  static AddressClaim of(String clusterId, NodeDescriptor wanted, List<NodeDescriptor> stored) {
    return new AddressClaim(
        clusterId,
        stored.stream()
            .filter(node -> node.id().equals(wanted.id()))
            .reduce(NodeDescriptor::newer)
            .orElse(wanted),
        wanted);
  }

  boolean isNew() {
    return last.generation() == 0 || !last.equals(wanted.inGeneration(last.generation()));
  }

  NodeDescriptor numbered(RandomSource random) {
    if (!isNew()) {
      return last;
    }
    long count = (last.generation() >>> RANDOM_BITS) + 1;
    return wanted.inGeneration((count << RANDOM_BITS) | random.nextInt(1 << RANDOM_BITS));
  }

  /// Returns why this node must not start, if the answer of another process gives a reason.
  Optional<String> objection(ClusterReply answer) {
    NodeId self = wanted.id();
    if (answer instanceof ClusterReply.Exchanged(var list) && list.clusterId().equals(clusterId)) {
      // An outdated copy that still runs does not keep the node from starting: it will stop.
      NodeDescriptor node = list.node();
      return node.id().equals(self) && node.generation() >= Math.max(1, last.generation())
          ? Optional.of(runs(node))
          : superseded(last, list);
    }
    return Optional.empty();
  }

  private static String runs(NodeDescriptor node) {
    return ("node %d of this cluster already runs at %s, so this data directory is a copy: stop"
            + " that node first, or start with an empty directory")
        .formatted(node.id().value(), node.rpcAddress());
  }

  /// Returns why a node must stop, if the list has a later generation of it than its own.
  static Optional<String> superseded(NodeDescriptor own, AddressList list) {
    return Stream.concat(Stream.of(list.node()), list.others().stream())
        .filter(node -> node.id().equals(own.id()) && node.generation() > own.generation())
        .findFirst()
        .map(node ->
            ("this data directory is an outdated copy: node %d has since been started from another"
                    + " one, at %s. Use that directory, or start with an empty one")
                .formatted(node.id().value(), node.rpcAddress()));
  }
}
