package io.massifdb.rangestore.loop;

import io.massifdb.kvapi.NodeId;
import io.massifdb.rangestore.wire.RaftMessageCodec;
import java.util.Map;
import java.util.TreeMap;

/// The [NodeLink]s to all other stores. Confined to the loop's thread.
final class NodeLinks {
  private final RaftLoop loop;
  private final Map<NodeId, NodeLink> links = new TreeMap<>();

  NodeLinks(RaftLoop loop) {
    this.loop = loop;
  }

  NodeLink to(NodeId node) {
    return links.computeIfAbsent(node, each -> new NodeLink(each, loop));
  }

  void tick() {
    links.values().forEach(NodeLink::tick);
  }

  /// Handles the parts of a frame that are not addressed to a group.
  void received(NodeId from, RaftMessageCodec.Frame frame) {
    NodeLink link = to(from);
    link.heard(frame.incarnation());
    link.setStalled(frame.stalled());
    frame.answer().ifPresent(link::answered);
    frame.beat().ifPresent(link::onBeat);
  }
}
