package io.massifdb.server.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.RangeReport;
import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.cluster.membership.NodeStates;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.server.diagnostics.KeyArea;
import io.massifdb.sqlengine.session.resources.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Writes the archive of `massif debug bundle`. One node passes on the parts of all others.
final class DebugBundle {
  private static final Duration STATUS_CALL = Duration.ofSeconds(10);

  /// Longer than the node waits for another.
  private static final Duration NODE_CALL = Duration.ofSeconds(20);

  private final AdminConnection connection;
  private final ZipOutputStream zip;
  private final List<String> gaps = new ArrayList<>();
  private boolean isEmpty = true;

  private DebugBundle(AdminConnection connection, ZipOutputStream zip) {
    this.connection = connection;
    this.zip = zip;
  }

  /// Returns a sentence for each part that is missing. Leaves no file behind if it throws.
  static List<String> write(AdminConnection connection, Path file)
      throws IOException, InterruptedException {
    if (Files.exists(file)) {
      throw new IllegalStateException(file + " exists already");
    }
    ClusterReply status = status(connection);
    ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW));
    try (zip) {
      DebugBundle bundle = new DebugBundle(connection, zip);
      bundle.fill(status);
      if (bundle.isEmpty) {
        throw new IllegalStateException("nothing was collected: " + bundle.gaps.getLast());
      }
      bundle.add("README.txt", bundle.readme());
      return bundle.gaps;
    } catch (IOException | InterruptedException | RuntimeException e) {
      Files.deleteIfExists(file);
      throw e;
    }
  }

  /// A node that cannot report the cluster's status may still report on itself.
  private static ClusterReply status(AdminConnection connection) throws InterruptedException {
    try {
      return connection.ask(new ClusterRequest.Status(), STATUS_CALL);
    } catch (TransportException e) {
      if (!e.sent()) {
        throw e;
      }
      return new ClusterReply.Refused(String.valueOf(e.getMessage()));
    }
  }

  private void fill(ClusterReply status) throws IOException, InterruptedException {
    if (status instanceof StatusReport report) {
      add("nodes.txt", nodes(report));
      add("ranges.txt", ranges(report));
      for (NodeDescriptor node : report.members()) {
        if (report.standings().get(node.id()) != NodeStanding.RETIRED) {
          addNode(node.id(), "node" + node.id().value());
        }
      }
    } else {
      gaps.add(
          "the other nodes: "
              + (status instanceof ClusterReply.Refused(String reason)
                  ? reason
                  : "unexpected answer"));
      addNode(ClusterRequest.Diagnostics.ASKED_NODE, "node");
    }
  }

  private void addNode(NodeId node, String folder) throws IOException, InterruptedException {
    try {
      switch (connection.ask(new ClusterRequest.Diagnostics(node), NODE_CALL)) {
        case ClusterReply.Diagnostics(Map<String, String> files) -> {
          for (Map.Entry<String, String> file : files.entrySet()) {
            // Sanitise the name so that it cannot escape the folder.
            add(folder + "/" + file.getKey().replaceAll("[^\\w.-]", "_"), file.getValue());
          }
        }
        case ClusterReply.Refused(String reason) -> addGap(folder, reason);
        default -> addGap(folder, "unexpected answer");
      }
    } catch (TransportException e) {
      addGap(folder, String.valueOf(e.getMessage()));
    }
  }

  private void addGap(String folder, String reason) {
    gaps.add(folder + ": " + reason);
  }

  private void add(String name, String text) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    zip.write(text.getBytes(UTF_8));
    zip.closeEntry();
    isEmpty = false;
  }

  private static String nodes(StatusReport report) {
    StringBuilder text = new StringBuilder();
    for (NodeDescriptor node : report.members()) {
      text.append(
          "node=%d state=%s replicas=%d leases=%d sql=%s rpc=%s http=%s version=%s\n"
              .formatted(
                  node.id().value(),
                  NodeStates.of(node.id(), report),
                  report.replicasOn(node.id()),
                  report.leasesOf(node.id()),
                  node.sqlAddress(),
                  node.rpcAddress(),
                  node.httpAddress(),
                  node.version()));
    }
    return text.toString();
  }

  private static String ranges(StatusReport report) {
    StringBuilder text = new StringBuilder();
    for (RangeReport range : report.ranges()) {
      text.append(
          "range=%d begins=%s leaseholder=%s replicas=%s bytes=%d applied=%d\n"
              .formatted(
                  range.id(),
                  KeyArea.of(range.start()),
                  range.leaseholder() == null ? "-" : range.leaseholder(),
                  range.replicas().stream()
                      .map(node -> node + (range.learners().contains(node) ? "*" : ""))
                      .collect(Collectors.joining(",")),
                  range.sizeBytes(),
                  range.appliedIndex()));
    }
    return text.toString();
  }

  private String readme() {
    return """
    Debug bundle of MassifDB %s, made at %s.

    It holds no rows, keys, statements, names of databases, tables or roles, or credentials.
    In log.txt a ? stands for what was left out. It does hold addresses and paths.

    %s\
    """
        .formatted(
            Version.NUMBER,
            Instant.now(),
            gaps.isEmpty()
                ? "All nodes have answered.\n"
                : gaps.stream().map(gap -> "Missing: " + gap + "\n").collect(Collectors.joining()));
  }
}
