package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Contention;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The lists in which a batch tells its sender who was in its way. */
public final class ContentionNotes {
  /** Shorter waits are the ordinary traffic before a row. */
  private static final long NOTED_NANOS = 1_000_000;

  private static final int NOTES_MAX = 4;

  private ContentionNotes() {}

  /**
   * The notes and one more, if it is worth it. The newest explains the answer; the longest others
   * stay.
   */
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

  /** How a wait ended; {@code refused} is null when the request goes on. */
  public static Contention.Kind kind(Answer.@Nullable Refused refused) {
    if (refused == null) {
      return Contention.Kind.WAITED;
    }
    return refused.reason() == Answer.Reason.CONFLICT
        ? Contention.Kind.CHANGED
        : Contention.Kind.GAVE_UP;
  }
}
