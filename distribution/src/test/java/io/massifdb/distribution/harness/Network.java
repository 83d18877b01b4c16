package io.massifdb.distribution.harness;

import io.massifdb.cluster.rpc.HostAndPort;
import java.io.IOException;
import java.util.List;

/// Where the nodes of a [Cluster] listen, and how programs get there.
public sealed interface Network extends AutoCloseable permits Loopback, VirtualNetwork {
  /// The ports of a node.
  enum Port {
    SQL,
    RPC,
    HTTP
  }

  /// How many nodes have addresses.
  int size();

  HostAndPort address(int node, Port port);

  /// A command that runs its further arguments on the host of a node.
  List<String> wrapper(int node);

  /// A command that runs its further arguments where all nodes can be reached.
  List<String> clientWrapper();

  /// Sends a request, and returns all that comes back until the node closes the connection.
  String exchange(HostAndPort address, String request) throws IOException;

  @Override
  void close();
}
