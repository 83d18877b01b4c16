package io.massifdb.server.embedded;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.server.node.Node;
import java.util.List;

/// The leases of the ranges that hold one table, as a node finds them.
public final class TableLeases {
  private final Node node;
  private final String name;
  private final KeySpan span;

  public TableLeases(Node node, long table) {
    CatalogSnapshot catalog = node.catalog().latest();
    this.node = node;
    TableDescriptor stored =
        catalog
            .table(table)
            .filter(it -> !it.isView())
            .orElseThrow(() -> new IllegalArgumentException("only a stored table has leases"));
    this.name = stored.name();
    this.span = stored.storageId().span();
  }

  NodeId firstHolder() {
    return new OperationDeadline("find the leaseholder of " + name)
        .retry(() -> holder(ranges().getFirst()));
  }

  /// Blocks until a status report shows all leases on the target.
  public void moveTo(NodeId target) {
    var _ =
        new OperationDeadline("move the leases of " + name + " to " + target)
            .retry(() -> {
              List<RangeReport> elsewhere =
                  ranges().stream().filter(range -> !target.equals(range.leaseholder())).toList();
              elsewhere.forEach(range -> move(range, target));
              if (!elsewhere.isEmpty()) {
                throw new IllegalStateException("they do not stay there");
              }
              return target;
            });
  }

  private void move(RangeReport range, NodeId target) {
    NodeId holder = holder(range);
    if (!range.replicas().contains(target) || range.learners().contains(target)) {
      require(node.moveReplica(range.id(), holder, target));
    }
    require(node.moveLease(range.id(), target));
  }

  private static void require(ClusterReply reply) {
    if (reply instanceof ClusterReply.Refused(String message)) {
      throw new IllegalStateException(message);
    }
  }

  private static NodeId holder(RangeReport range) {
    NodeId holder = range.leaseholder();
    if (holder == null) {
      throw new IllegalStateException("range " + range.id() + " has no leaseholder");
    }
    return holder;
  }

  private List<RangeReport> ranges() {
    return node.status().ranges().stream()
        .filter(range -> new KeySpan(range.start(), range.end()).overlaps(span))
        .toList();
  }
}
