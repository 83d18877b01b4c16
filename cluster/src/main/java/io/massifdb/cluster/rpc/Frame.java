package io.massifdb.cluster.rpc;

import io.massifdb.cluster.version.VersionRange;
import io.massifdb.kvapi.seam.Transport.Channel;

/// One message between two nodes.
sealed interface Frame {
  /// First on each connection: who is calling; node 0 and an empty cluster id before
  /// initialisation.
  ///
  /// @param called the member that the caller means to reach; 0 for whoever listens
  /// @param generation of the caller's descriptor; 0 if it does not tell
  /// @param ageAtStart of the caller's data directory; 0 if it does not tell
  record Greeting(
      String clusterId,
      int node,
      VersionRange versions,
      int activeVersion,
      int called,
      long generation,
      long ageAtStart)
      implements Frame {
    Greeting(String clusterId, int node, VersionRange versions, int activeVersion) {
      this(clusterId, node, versions, activeVersion, 0, 0, 0);
    }
  }

  record Call(long id, Channel channel, byte[] payload) implements Frame {}

  record Send(Channel channel, byte[] payload) implements Frame {}

  record Reply(long id, byte[] payload) implements Frame {}

  record Failure(long id, String error) implements Frame {}
}
