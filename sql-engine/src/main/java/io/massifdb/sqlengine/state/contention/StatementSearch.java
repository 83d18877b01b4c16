package io.massifdb.sqlengine.state.contention;

import io.massifdb.sqlengine.state.footprint.BlockerHint;
import io.massifdb.sqlengine.state.footprint.RecentTransactions;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Resolves blocker hints to statements, on this node first and then on all others. Thread-safe.
public final class StatementSearch {
  private static final String TOPIC = "blocking-statements";

  /// Short, because a client is waiting for its error.
  private static final Duration TIMEOUT = Duration.ofMillis(250);

  private final NodeQuestions questions;
  private final RecentTransactions recent;

  StatementSearch(NodeQuestions questions, RecentTransactions recent) {
    this.questions = questions;
    this.recent = recent;
    questions.answer(
        TOPIC,
        question ->
            ContentionCodec.encodeFound(findLocally(ContentionCodec.decodeHints(question))));
  }

  /// Resolves hints on this node. The result is keyed by index and omits unknown hints.
  private Map<Integer, BlockerHint.Found> findLocally(List<BlockerHint> hints) {
    Map<Integer, BlockerHint.Found> found = new TreeMap<>();
    for (int i = 0; i < hints.size(); i++) {
      BlockerHint.Found one = recent.find(hints.get(i));
      if (one != null) {
        found.put(i, one);
      }
    }
    return found;
  }

  /// Omits the hints that no node resolves in time.
  public Map<BlockerHint, BlockerHint.Found> find(List<BlockerHint> hints) {
    Map<BlockerHint, BlockerHint.Found> found = new HashMap<>();
    findLocally(hints).forEach((at, one) -> found.put(hints.get(at), one));
    // A transaction has one gateway, but any node may know of later DDL.
    List<BlockerHint> open =
        hints.stream()
            .distinct()
            .filter(it -> it instanceof BlockerHint.Ddl || !found.containsKey(it))
            .toList();
    if (open.isEmpty()) {
      return found;
    }
    boolean rows = open.stream().allMatch(BlockerHint.Row.class::isInstance);
    NodeQuestions.Answers answers =
        questions.askOthers(
            TOPIC,
            ContentionCodec.encodeHints(open),
            TIMEOUT,
            answer -> rows && ContentionCodec.decodeFound(answer).size() == open.size());
    for (byte[] answer : answers.byNode().values()) {
      ContentionCodec.decodeFound(answer)
          .forEach((at, one) ->
              found.merge(open.get(at), one, (a, b) -> a.atMillis() < b.atMillis() ? b : a));
    }
    return found;
  }
}
