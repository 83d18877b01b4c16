package io.massifdb.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.cluster.metrics.MetricValues;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.kvapi.NodeId;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.systemcatalog.state.NodeMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The metrics of all members. Asking takes a second at most and needs no quorum.
public final class ClusterMetrics {
  private static final String TOPIC = "metrics";

  private final NodeQuestions questions;

  ClusterMetrics(NodeQuestions questions, Metrics metrics) {
    this.questions = questions;
    questions.answer(TOPIC, names -> metrics.text(new String(names, UTF_8).lines().toList()));
  }

  /// Empty for a node that does not answer, or whose version does not know the question.
  ///
  /// @param names none for all metrics
  public SortedMap<NodeId, Optional<MetricValues>> gather(String... names) {
    return values(ask(names));
  }

  /// For `massif_metrics`. As in Prometheus, `up` tells who has answered.
  NodeMetrics table() {
    NodeQuestions.Answers answers = ask();
    List<NodeMetrics.Sample> rows = new ArrayList<>();
    values(answers)
        .forEach((node, values) -> {
          rows.add(new NodeMetrics.Sample(node.value(), "up", "", values.isPresent() ? 1 : 0));
          for (var sample : values.map(MetricValues::samples).orElse(List.of())) {
            rows.add(
                new NodeMetrics.Sample(
                    node.value(), sample.name(), sample.labelText(), sample.value()));
          }
        });
    return new NodeMetrics(rows, answers.gaps());
  }

  private NodeQuestions.Answers ask(String... names) {
    return questions.ask(TOPIC, String.join("\n", names).getBytes(UTF_8));
  }

  private static SortedMap<NodeId, Optional<MetricValues>> values(NodeQuestions.Answers answers) {
    SortedMap<NodeId, Optional<MetricValues>> values = new TreeMap<>();
    answers
        .byNode()
        .forEach((node, text) -> values.put(node, Optional.of(MetricValues.parse(text))));
    Stream.concat(answers.silent().stream(), answers.older().stream())
        .forEach(node -> values.put(node, Optional.empty()));
    return values;
  }
}
