package io.massifdb.server.embedded;

import io.massifdb.cluster.membership.Identity;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.server.embedded.network.InProcessNetwork;
import io.massifdb.server.embedded.storage.NodeStorage;
import io.massifdb.server.memory.NodeMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/// The state that a member of an embedded cluster keeps across restarts.
record NodeSlot(
    Identity identity,
    NodeDescriptor self,
    List<NodeDescriptor> members,
    NodeStorage storage,
    NodeMemory memory) {
  EmbeddedNode open(InProcessNetwork network) {
    try {
      return new EmbeddedNode(identity, self, members, storage, network, memory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open " + name() + ": " + e.getMessage(), e);
    }
  }

  private String name() {
    String listeners = (self.sqlAddress() + " " + self.httpAddress()).strip();
    return "node " + self.id().value() + (listeners.isEmpty() ? "" : " on " + listeners);
  }
}
