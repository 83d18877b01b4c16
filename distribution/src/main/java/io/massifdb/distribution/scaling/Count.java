package io.massifdb.distribution.scaling;

import io.massifdb.simulation.NodeCounters;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// A kind of work that a node does.
enum Count {
  REQUESTS("range requests"),
  PROPOSED("commands proposed"),
  APPLIED("commands applied"),
  MESSAGES("messages"),
  /// The three that load any node, added without weights.
  SUM("requests + applied + messages"),
  ORACLE_MESSAGES("messages of the oracle"),
  TIMESTAMPS("timestamps issued"),
  STATEMENTS("statements");

  private static final String ORACLE_CHANNEL = "oracle";

  final String title;

  Count(String title) {
    this.title = title;
  }

  /// Returns the node's work by cause. Work that has no parts is under the empty name.
  Map<String, Long> byCause(NodeCounters node, LongFunction<String> rangeName) {
    return switch (this) {
      case REQUESTS -> {
        Map<String, Long> byRange = new TreeMap<>();
        node.requests()
            .forEach((range, count) -> byRange.merge(rangeName.apply(range), count, Long::sum));
        yield byRange;
      }
      case PROPOSED -> Map.of("", node.proposed());
      case APPLIED -> Map.of("", node.applied());
      case MESSAGES -> node.messages();
      case SUM ->
          Map.of(
              "requests", REQUESTS.of(node),
              "applied", APPLIED.of(node),
              "messages", MESSAGES.of(node));
      case ORACLE_MESSAGES -> Map.of("", node.messages().getOrDefault(ORACLE_CHANNEL, 0L));
      case TIMESTAMPS -> Map.of("", node.timestamps());
      case STATEMENTS -> Map.of("", node.statements());
    };
  }

  long of(NodeCounters node) {
    return byCause(node, _ -> "").values().stream().mapToLong(Long::longValue).sum();
  }
}
