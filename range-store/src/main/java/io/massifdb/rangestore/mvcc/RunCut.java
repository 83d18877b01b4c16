package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.rangestore.intents.IntentReader;
import io.massifdb.rangestore.intents.IntentRun;
import io.massifdb.rangestore.intents.RunDirectory;
import java.util.List;

/// Cuts the run that lies across a new boundary between ranges, so that each run stays in one
/// range. No intent changes.
public final class RunCut {
  private RunCut() {}

  /// The caller must keep all others from changing the intents.
  ///
  /// @param boundary the first key on the right
  public static void at(Key boundary, MvccReader reader, MvccWriter writer) {
    IntentReader intents = reader.intentReader();
    RunDirectory.Entry entry = intents.runs().around(boundary);
    if (entry == null || entry.span().start().equals(boundary)) {
      return;
    }
    IntentRun run = intents.latchedRun(entry);
    List<IntentRun.Member> members = run.members();
    int cut = run.ceiling(boundary);
    writer.removeRun(entry.span());
    for (List<IntentRun.Member> side :
        List.of(members.subList(0, cut), members.subList(cut, members.size()))) {
      if (side.size() > 1) {
        writer.putRun(side);
      } else if (!intents.hasSingle(side.getFirst().key())) {
        writer.putSingle(side.getFirst().key(), side.getFirst().intent());
      }
    }
  }
}
