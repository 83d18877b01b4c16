package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentReader;
import io.massifdb.rangestore.intents.IntentRun;
import io.massifdb.rangestore.intents.RunDirectory;
import io.massifdb.rangestore.intents.RunLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Decides how the intents that one transaction writes in one command are stored:
///
/// - Enough new neighbours outside of all runs become runs.
/// - Writes into the transaction's own run rewrite it, if there are at least half as many as it has
///   intents. So a rewrite repeats at most two old intents for each write.
/// - All others become single intents, as the writes of small transactions do.
///
/// Runs stay disjoint and keep their spans. Used once, by one thread.
final class RunEditor {
  /// The most bytes of rewritten runs in a command, which must fit into a message.
  private static final long REWRITTEN_BYTES_MAX = 8 << 20;

  private final IntentReader reader;
  private final RunLimits limits;
  private final List<KeySpan> latched;
  private final MvccWriter writer;
  private final List<IntentRun.Member> edits = new ArrayList<>();
  private int added;
  private long rewrittenBytes;

  /// @param latched the spans of write latches. No run is made or changed outside of them
  RunEditor(IntentReader reader, RunLimits limits, List<KeySpan> latched, MvccWriter writer) {
    this.reader = reader;
    this.limits = limits;
    this.latched = latched;
    this.writer = writer;
  }

  /// @param replaces whether the key has an intent
  void add(Key key, Intent intent, boolean replaces) {
    if (replaces && reader.hasSingle(key)) {
      writer.putSingle(key, intent);
    } else {
      edits.add(new IntentRun.Member(key, intent));
    }
  }

  void finish() {
    sortKeepingLast();
    int from = 0;
    while (from < edits.size()) {
      Key key = edits.get(from).key();
      RunDirectory.Entry run = reader.runs().around(key);
      KeySpan part = run != null ? run.span() : freeSpanFrom(key);
      int to = from + 1;
      while (to < edits.size() && edits.get(to).key().compareTo(part.end()) < 0) {
        to++;
      }
      List<IntentRun.Member> neighbours = edits.subList(from, to);
      if (run == null) {
        pack(neighbours);
      } else if (!rewrite(run, neighbours)) {
        putSingly(neighbours);
      }
      from = to;
    }
  }

  /// If a key is written several times, the last write counts, as in a batch of the engine.
  private void sortKeepingLast() {
    edits.sort(Comparator.comparing(IntentRun.Member::key));
    int kept = 0;
    for (int i = 0; i < edits.size(); i++) {
      if (i + 1 == edits.size() || !edits.get(i).key().equals(edits.get(i + 1).key())) {
        edits.set(kept++, edits.get(i));
      }
    }
    edits.subList(kept, edits.size()).clear();
  }

  /// Returns the span from the key on that is latched and has no run, or else just the key.
  private KeySpan freeSpanFrom(Key key) {
    for (KeySpan latch : latched) {
      if (latch.contains(key)) {
        KeySpan rest = new KeySpan(key, latch.end());
        List<RunDirectory.Entry> runs = reader.runs().overlapping(rest);
        return runs.isEmpty() ? rest : new KeySpan(key, runs.getFirst().span().start());
      }
    }
    return KeySpan.of(key);
  }

  private void pack(List<IntentRun.Member> members) {
    if (members.size() < limits.keysMin()) {
      putSingly(members);
      return;
    }
    int from = 0;
    while (from < members.size()) {
      int to = from + 1;
      long bytes = members.get(from).bytes();
      for (; to < members.size() && to - from < limits.keysMax(); to++) {
        bytes += members.get(to).bytes();
        if (bytes > limits.bytesMax()) {
          break;
        }
      }
      if (to - from > 1 && reader.runs().size() + added < limits.perRange()) {
        added++;
        writer.putRun(members.subList(from, to));
      } else {
        putSingly(members.subList(from, to));
      }
      from = to;
    }
  }

  /// Returns false if the run stays as it is.
  private boolean rewrite(RunDirectory.Entry run, List<IntentRun.Member> changes) {
    if (2 * changes.size() < run.size()
        || !changes.getFirst().intent().isOf(run.owner())
        || rewrittenBytes >= REWRITTEN_BYTES_MAX
        || latched.stream().noneMatch(latch -> latch.contains(run.span()))) {
      return false;
    }
    List<IntentRun.Member> merged = merged(reader.latchedRun(run), changes);
    long bytes = merged.stream().mapToLong(IntentRun.Member::bytes).sum();
    if (!limits.allowGrowthTo(merged.size(), bytes)) {
      return false;
    }
    rewrittenBytes += bytes;
    writer.putRun(merged);
    return true;
  }

  private static List<IntentRun.Member> merged(IntentRun run, List<IntentRun.Member> changes) {
    List<IntentRun.Member> merged = new ArrayList<>(run.size());
    int next = 0;
    // The changes lie in the run's span, so none follows its last key.
    for (int i = 0; i < run.size(); i++) {
      Key key = run.key(i);
      while (next < changes.size() && changes.get(next).key().compareTo(key) < 0) {
        merged.add(changes.get(next++));
      }
      boolean isReplaced = next < changes.size() && changes.get(next).key().equals(key);
      merged.add(isReplaced ? changes.get(next++) : new IntentRun.Member(key, run.intent(i)));
    }
    return merged;
  }

  private void putSingly(List<IntentRun.Member> members) {
    members.forEach(member -> writer.putSingle(member.key(), member.intent()));
  }
}
