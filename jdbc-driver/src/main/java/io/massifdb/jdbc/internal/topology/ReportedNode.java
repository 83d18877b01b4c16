package io.massifdb.jdbc.internal.topology;

import io.massifdb.jdbc.internal.url.HostAddress;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One node of the list that a server sends as the parameter `massif.nodes`.
///
/// @param up it serves and is not about to leave
/// @param zone empty for none
record ReportedNode(int id, HostAddress address, boolean up, String zone) {
  /// The host is restricted to names and IP addresses, since it becomes part of a URL.
  private static final Pattern ENTRY =
      Pattern.compile("(\\d{1,9}),((?:[\\w.-]+|\\[[\\w:.%]+\\]):\\d{1,5}),([^,]*),([^,]*)(?:,.*)?");

  /// Leaves out nodes without a usable address, and fields that later releases may add.
  static List<ReportedNode> parse(String text) {
    List<ReportedNode> nodes = new ArrayList<>();
    for (String entry : text.split(";")) {
      Matcher fields = ENTRY.matcher(entry);
      if (fields.matches()) {
        try {
          nodes.add(
              new ReportedNode(
                  Integer.parseInt(fields.group(1)),
                  HostAddress.parse(fields.group(2)),
                  fields.group(3).equals("up"),
                  fields.group(4)));
        } catch (SQLException e) {
          // No such port: as for a node without an address.
        }
      }
    }
    return nodes;
  }
}
