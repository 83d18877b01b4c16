package io.massifdb.server.console.api;

import static io.massifdb.server.console.api.Numbers.rounded;

import io.massifdb.kvapi.NodeId;
import io.massifdb.server.console.history.ChartHistory;
import io.massifdb.server.console.history.NodeFigures;
import io.massifdb.server.console.history.ResourceUse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/// What a node uses now.
///
/// @param sharedProcess whether the process also runs other nodes or an application. Processors,
///   garbage collection and disk reads are then those of the whole process.
/// @param processNodes the nodes in that process, this one among them
/// @param use by the names of [#MEASURES]
public record NodeResources(
    boolean sharedProcess,
    List<Integer> processNodes,
    @Nullable Double processors,
    Map<String, @Nullable Double> use) {

  /// A figure of the table and of the charts.
  record Measure(String name, ToDoubleFunction<ResourceUse> value) {}

  static final List<Measure> MEASURES =
      List.of(
          new Measure("busy_percent", use -> 100 * use.busy()),
          new Measure("process_percent", use -> 100 * use.own()),
          new Measure("gc_percent", use -> 100 * use.paused()),
          new Measure("gc_pause_ms", use -> 1000 * use.pauseSeconds()),
          new Measure("disk_read_bytes", ResourceUse::readBytes),
          new Measure("disk_written_bytes", ResourceUse::writtenBytes),
          new Measure("sync_ms", use -> 1000 * use.syncSeconds()),
          new Measure("received_bytes", ResourceUse::receivedBytes),
          new Measure("sent_bytes", ResourceUse::sentBytes),
          new Measure("ping_ms", use -> 1000 * use.pingSeconds()));

  /// Null until the node has answered twice, and while it is silent.
  static @Nullable NodeResources of(
      NodeId node, Map<NodeId, NodeFigures> figures, ChartHistory charts) {
    ResourceUse now = charts.currentUse(node).orElse(null);
    NodeFigures own = figures.get(node);
    if (now == null || own == null) {
      return null;
    }
    Map<String, @Nullable Double> use = new LinkedHashMap<>();
    MEASURES.forEach(it -> use.put(it.name(), rounded(it.value().applyAsDouble(now))));
    return new NodeResources(
        own.resources().shared(), inProcessOf(node, figures), rounded(now.processors()), use);
  }

  /// Nodes that share a process report the same millisecond as its start.
  static List<Integer> inProcessOf(NodeId node, Map<NodeId, NodeFigures> figures) {
    NodeFigures own = figures.get(node);
    if (own == null || !own.resources().shared()) {
      return List.of(node.value());
    }
    return figures.entrySet().stream()
        .filter(it -> it.getValue().resources().shared())
        .filter(it -> Double.compare(it.getValue().startedSeconds(), own.startedSeconds()) == 0)
        .map(it -> it.getKey().value())
        .sorted()
        .toList();
  }
}
