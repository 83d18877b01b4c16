package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Walks the intents that runs hold in a span, including shadowed ones. Confined to one thread.
final class RunCursor {
  private final IntentReader reader;
  private final Iterator<RunDirectory.Entry> entries;
  private final KeySpan span;
  private final boolean reverse;
  private RunDirectory.@Nullable Entry entry;
  private @Nullable IntentRun run;
  private int index;

  /// How many intents of the current run follow the current one.
  private int left;

  private Key key = Key.MIN;

  /// @param entries the runs that overlap the span, in key order
  RunCursor(IntentReader reader, List<RunDirectory.Entry> entries, KeySpan span, boolean reverse) {
    this.reader = reader;
    this.entries = (reverse ? entries.reversed() : entries).iterator();
    this.span = span;
    this.reverse = reverse;
  }

  boolean advance() {
    while (left == 0) {
      if (!entries.hasNext()) {
        return false;
      }
      enter(entries.next());
    }
    left--;
    index += reverse ? -1 : 1;
    key = Objects.requireNonNull(run).key(index);
    return true;
  }

  private void enter(RunDirectory.Entry next) {
    // A reader without latches may find a later run there, with another span.
    KeySpan part = Objects.requireNonNull(next.span().intersect(span));
    IntentRun found = reader.run(next, part);
    if (found == null) {
      return;
    }
    int from = found.ceiling(part.start());
    int to = found.ceiling(part.end());
    entry = next;
    run = found;
    left = to - from;
    index = reverse ? to : from - 1;
  }

  RunDirectory.Entry entry() {
    return Objects.requireNonNull(entry);
  }

  Key key() {
    return key;
  }

  Intent intent() {
    return Objects.requireNonNull(run).intent(index);
  }

  int bytes() {
    return Objects.requireNonNull(run).bytes(index);
  }
}
