package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Contention;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Builds the list of conflicts that a batch reports to its sender.
public final class ContentionNotes {
  /// Shorter waits are normal and are not reported.
  private static final long NOTED_NANOS = 1_000_000;

  private static final int NOTES_MAX = 4;

  private ContentionNotes() {}

  /// Adds `next` unless it was a short wait. A full list drops its shortest entry; the newest
  /// always stays, because it explains the answer.
  public static List<Contention> with(List<Contention> notes, Contention next) {
    if (next.kind() == Contention.Kind.WAITED && next.nanos() < NOTED_NANOS) {
      return notes;
    }
    List<Contention> all = new ArrayList<>(notes);
    if (all.size() == NOTES_MAX) {
      all.remove(Collections.min(all, Comparator.comparingLong(Contention::nanos)));
    }
    all.add(next);
    return all;
  }

  /// How a wait ended; `refused` is null when the request goes on.
  public static Contention.Kind kind(Answer.@Nullable Refused refused) {
    if (refused == null) {
      return Contention.Kind.WAITED;
    }
    return refused.reason() == Answer.Reason.CONFLICT
        ? Contention.Kind.CHANGED
        : Contention.Kind.GAVE_UP;
  }
}
