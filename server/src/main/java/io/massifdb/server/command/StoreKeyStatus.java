package io.massifdb.server.command;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeEncryption;
import io.massifdb.cluster.membership.NodeReport;
import io.massifdb.kvapi.NodeId;
import java.util.ArrayList;
import java.util.List;

/// What `massif node status` says of store keys. It says nothing while no node is encrypted.
record StoreKeyStatus(StatusReport report) {
  String heading() {
    return column("store-key");
  }

  String cell(NodeId node) {
    NodeReport said = report.nodes().get(node);
    if (said == null) {
      return column("unknown");
    }
    return column(said.encryption() == null ? "none" : said.encryption().storeKey());
  }

  private String column(String text) {
    return isAnyEncrypted() ? "%-16s ".formatted(text) : "";
  }

  private boolean isAnyEncrypted() {
    return report.nodes().values().stream().anyMatch(said -> said.encryption() != null);
  }

  /// Returns a sentence for each node that still has plain files.
  List<String> notices() {
    List<String> notices = new ArrayList<>();
    report
        .nodes()
        .forEach((node, said) -> {
          NodeEncryption encryption = said.encryption();
          if (encryption == null && isAnyEncrypted()) {
            notices.add(
                "Node %d is not encrypted, though others are: restart it with a store key."
                    .formatted(node.value()));
          } else if (encryption != null && encryption.plainBytes() > 0) {
            notices.add(
                "Node %d is being encrypted: %d MiB of plain files are left."
                    .formatted(node.value(), Math.ceilDiv(encryption.plainBytes(), 1 << 20)));
          }
        });
    return notices;
  }

  /// Says what a node uses after it has confirmed a rotation. A busy node may be missing from the
  /// report, and its rotation has succeeded all the same.
  String afterRotation(NodeId node, String oldKey) {
    String key =
        report.nodes().containsKey(node) ? "store key " + require(node) : "its first store key";
    return "node %d uses %s and does not need %s any more".formatted(node.value(), key, oldKey);
  }

  /// Returns the id of the node's key.
  String require(NodeId node) {
    NodeReport said = report.nodes().get(node);
    if (said == null) {
      throw new IllegalStateException("node " + node.value() + " does not answer");
    }
    if (said.encryption() == null) {
      throw new IllegalStateException(
          "node " + node.value() + " is not encrypted: restart it with a store key");
    }
    return said.encryption().storeKey();
  }
}
