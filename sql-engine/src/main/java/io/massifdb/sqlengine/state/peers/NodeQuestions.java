package io.massifdb.sqlengine.state.peers;

import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;
import io.massifdb.kvapi.seam.Transport.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Collects node-local state from all nodes, for cluster-wide views. It needs no quorum. The result
/// names the nodes that are dead or too old to know the topic. Thread-safe.
public final class NodeQuestions {
  private static final Logger LOG = LoggerFactory.getLogger(NodeQuestions.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Transport transport;
  private final Clock clock;
  private final Scheduler scheduler;
  private final Supplier<List<NodeId>> members;
  private final Predicate<NodeId> isLeaving;
  private final Map<String, UnaryOperator<byte[]>> answerers = new ConcurrentHashMap<>();

  /// The replies to one question.
  ///
  /// @param silent nodes that did not reply in time
  /// @param older nodes that do not know the topic
  public record Answers(SortedMap<NodeId, byte[]> byNode, List<NodeId> silent, List<NodeId> older) {
    /// Describes which nodes are missing, or returns null if all replied.
    public @Nullable String gaps() {
      List<String> gaps = new ArrayList<>();
      if (!silent.isEmpty()) {
        gaps.add(named(silent) + " did not answer");
      }
      if (!older.isEmpty()) {
        gaps.add(named(older) + (older.size() == 1 ? " runs" : " run") + " an older version");
      }
      return gaps.isEmpty() ? null : String.join("; ", gaps);
    }

    private static String named(List<NodeId> nodes) {
      return nodes.stream()
          .map(node -> String.valueOf(node.value()))
          .collect(Collectors.joining(", ", nodes.size() == 1 ? "node " : "nodes ", ""));
    }
  }

  /// @param isLeaving whether a member is being decommissioned, in which case a missing reply is
  ///   not reported
  public NodeQuestions(
      Transport transport,
      Clock clock,
      Scheduler scheduler,
      Supplier<List<NodeId>> members,
      Predicate<NodeId> isLeaving) {
    this.transport = transport;
    this.clock = clock;
    this.scheduler = scheduler;
    this.members = members;
    this.isLeaving = isLeaving;
  }

  /// Registers this node's handler for a topic. The handler may block briefly.
  public void answer(String topic, UnaryOperator<byte[]> answerer) {
    if (answerers.putIfAbsent(topic, answerer) != null) {
      throw new IllegalStateException("a second answerer of " + topic);
    }
  }

  /// Asks all members, this node too; blocks for a second at most.
  public Answers ask(String topic, byte[] question) {
    return ask(topic, question, TIMEOUT);
  }

  public Answers ask(String topic, byte[] question, Duration timeout) {
    return ask(allNodes(), topic, question, timeout, _ -> false);
  }

  public Answers ask(NodeId node, String topic, byte[] question, Duration timeout) {
    return ask(List.of(node), topic, question, timeout, _ -> false);
  }

  /// Asks these nodes; blocks for a second at most.
  public Answers ask(List<NodeId> nodes, String topic, byte[] question) {
    return ask(nodes, topic, question, TIMEOUT, _ -> false);
  }

  /// Asks the other members, and waits no longer once an answer is `enough`.
  public Answers askOthers(
      String topic, byte[] question, Duration timeout, Predicate<byte[]> enough) {
    List<NodeId> others = allNodes();
    others.remove(transport.self());
    return ask(others, topic, question, timeout, enough);
  }

  /// Sends the other members a hint that they may miss, and waits for none of them.
  public void tellOthers(String topic, byte[] hint) {
    byte[] message = BackendCodec.encode(new BackendRequest.Question(topic, hint));
    for (NodeId node : members.get()) {
      if (!node.equals(transport.self())) {
        var _ = transport.call(node, Channel.BACKENDS, message, TIMEOUT);
      }
    }
  }

  /// The number of members, with this node.
  public int nodes() {
    return allNodes().size();
  }

  private List<NodeId> allNodes() {
    List<NodeId> all = new ArrayList<>(members.get());
    if (!all.contains(transport.self())) {
      all.add(transport.self());
    }
    return all;
  }

  private Answers ask(
      List<NodeId> nodes,
      String topic,
      byte[] question,
      Duration timeout,
      Predicate<byte[]> enough) {
    byte[] message = BackendCodec.encode(new BackendRequest.Question(topic, question));
    SortedMap<NodeId, CompletableFuture<byte[]>> calls = new TreeMap<>();
    for (NodeId node : nodes) {
      if (!node.equals(transport.self())) {
        calls.put(node, transport.call(node, Channel.BACKENDS, message, timeout));
      }
    }
    Answers answers = new Answers(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    if (nodes.contains(transport.self())) {
      UnaryOperator<byte[]> own = answerers.get(topic);
      note(answers, transport.self(), own == null ? null : own.apply(question));
    }
    await(List.copyOf(calls.values()), timeout, enough);
    calls.forEach((node, call) -> {
      if (call.isDone() && !call.isCompletedExceptionally()) {
        note(answers, node, BackendCodec.decodeAnswer(call.resultNow()));
      } else if (!isLeaving.test(node)) {
        answers.silent().add(node);
      }
    });
    return answers;
  }

  private static void note(Answers answers, NodeId node, byte @Nullable [] answer) {
    if (answer == null) {
      answers.older().add(node);
    } else {
      answers.byNode().put(node, answer);
    }
  }

  private void await(
      List<CompletableFuture<byte[]>> calls, Duration timeout, Predicate<byte[]> enough) {
    CompletableFuture<Boolean> over = new CompletableFuture<>();
    for (CompletableFuture<byte[]> call : calls) {
      var _ =
          call.thenAccept(reply -> {
            byte[] answer = BackendCodec.decodeAnswer(reply);
            if (answer != null && enough.test(answer)) {
              over.complete(true);
            }
          });
    }
    var _ =
        CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
            .whenComplete((_, _) -> over.complete(true));
    try {
      var _ = clock.await(over, timeout);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  public void serve(BackendRequest.Question question, Transport.Reply reply) {
    UnaryOperator<byte[]> answerer = answerers.get(question.topic());
    if (answerer == null) {
      reply.ok(BackendCodec.encodeAnswer(null));
      return;
    }
    scheduler.spawn(
        "question",
        () -> {
          try {
            reply.ok(BackendCodec.encodeAnswer(answerer.apply(question.content())));
          } catch (RuntimeException e) {
            LOG.warn("could not answer a request from another node: topic={}", question.topic(), e);
            reply.error("the question failed");
          }
        });
  }
}
