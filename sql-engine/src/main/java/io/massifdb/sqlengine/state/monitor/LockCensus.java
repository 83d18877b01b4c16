package io.massifdb.sqlengine.state.monitor;

import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.sqlengine.state.activity.SessionReport;
import io.massifdb.sqlengine.state.activity.SessionReportCodec;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.sqlengine.state.peers.Wire;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Asks every node for its sessions and for the locks of its ranges. Thread-safe.
public final class LockCensus {
  private static final String TOPIC = "locks";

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
        question ->
            Wire.bytes(out -> {
              List<SessionReport> sessions = ownSessions.get();
              Wire.writeList(sessions, out, SessionReportCodec::write);
              Wire.writeList(
                  storeLocks.apply(question[0] == 1 ? HELD_MAX : 0), out, LockCensus::write);
              for (SessionReport session : sessions) {
                SessionReportCodec.writeQueued(session, out);
              }
            }));
  }

  /// @param held whether to list held key locks as well as waiters
  Result take(boolean held) {
    NodeQuestions.Answers answers = questions.ask(TOPIC, new byte[] {(byte) (held ? 1 : 0)});
    List<SessionReport> sessions = new ArrayList<>();
    List<KeyLock> locks = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    Optional.ofNullable(answers.gaps()).ifPresent(gaps::add);
    answers
        .byNode()
        .forEach((node, answer) -> {
          List<KeyLock> there =
              Wire.read(
                  answer,
                  in -> {
                    List<SessionReport> reports = Wire.readList(in, SessionReportCodec::read);
                    List<KeyLock> onKeys = Wire.readList(in, LockCensus::read);
                    for (SessionReport report : reports) {
                      sessions.add(SessionReportCodec.withQueued(report, in));
                    }
                    return onKeys;
                  });
          locks.addAll(there);
          if (there.stream().filter(KeyLock::isHeld).count() == HELD_MAX) {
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

  private static void write(KeyLock lock, DataOutputStream out) throws IOException {
    Wire.writeTransaction(lock.transaction(), out);
    Wire.writeKey(lock.key(), out);
    out.writeByte(mode(lock.strength()));
    Wire.writeList(lock.blockers(), out, Wire::writeTransaction);
    out.writeLong(lock.sinceMillis());
  }

  private static KeyLock read(DataInputStream in) throws IOException {
    return new KeyLock(
        Wire.readTransaction(in),
        Wire.readKey(in),
        strength(in.readByte()),
        Wire.readList(in, Wire::readTransaction),
        in.readLong());
  }

  private static int mode(LockStrength strength) {
    return switch (strength) {
      case NO_KEY_EXCLUSIVE, EXCLUSIVE -> 0;
      case NONE, SPECULATIVE_SHARED, SPECULATIVE, SHARED -> 1;
      case KEY_SHARED -> 2;
    };
  }

  private static LockStrength strength(int mode) {
    return switch (mode) {
      case 0 -> LockStrength.EXCLUSIVE;
      case 2 -> LockStrength.KEY_SHARED;
      default -> LockStrength.SHARED;
    };
  }
}
