package io.massifdb.sqlengine.state.monitor;

import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.sqlengine.state.peers.QuestionCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Asks every node for its sessions and for the locks of its ranges. Thread-safe.
public final class LockCensus {
  private static final String TOPIC = "lock-census";

  /// The maximum number of held locks listed per node. All waiters are listed.
  static final int HELD_MAX = 10_000;

  private final NodeQuestions questions;

  /// The combined replies of the nodes.
  ///
  /// @param gaps describes what is missing; null if nothing is
  record Result(List<SessionReport> sessions, List<KeyLock> locks, @Nullable String gaps) {}

  /// @param storeLocks returns the lock waiters at this node, and up to the given number of held
  ///   locks
  public LockCensus(
      NodeQuestions questions,
      Supplier<List<SessionReport>> ownSessions,
      IntFunction<List<KeyLock>> storeLocks) {
    this.questions = questions;
    questions.answer(
        TOPIC,
        question -> {
          int held = Math.toIntExact(QuestionCodec.numbers(question).getFirst());
          return CensusCodec.encode(ownSessions.get(), storeLocks.apply(held));
        });
  }

  /// @param held whether to list held key locks as well as waiters
  Result take(boolean held) {
    byte[] question = QuestionCodec.numbers(List.of(held ? HELD_MAX : 0L));
    NodeQuestions.Answers answers = questions.ask(TOPIC, question);
    List<SessionReport> sessions = new ArrayList<>();
    List<KeyLock> locks = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    Optional.ofNullable(answers.gaps()).ifPresent(gaps::add);
    answers
        .byNode()
        .forEach((node, answer) -> {
          Result there = CensusCodec.decode(answer);
          sessions.addAll(there.sessions());
          locks.addAll(there.locks());
          if (there.locks().stream().filter(KeyLock::isHeld).count() == HELD_MAX) {
            gaps.add(
                "node " + node.value() + " lists only its first " + HELD_MAX + " locks on rows");
          }
        });
    for (SessionReport session : sessions) {
      if (held
          && session.queued().locks().held().stream().filter(it -> it.name().isAdvisory()).count()
              == SessionReport.ADVISORY_MAX) {
        gaps.add(
            "process "
                + session.pid()
                + " lists only its first "
                + SessionReport.ADVISORY_MAX
                + " advisory locks");
      }
    }
    return new Result(sessions, locks, gaps.isEmpty() ? null : String.join("; ", gaps));
  }
}
