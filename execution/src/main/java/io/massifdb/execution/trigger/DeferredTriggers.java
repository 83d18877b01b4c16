package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.execution.spill.Workspace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The calls of constraint triggers that a transaction has deferred. They may be on disk, so they
/// are numbered and never changed. A rollback to a savepoint records which numbers are void, and
/// each trigger has a number up to which its calls have been made.
public final class DeferredTriggers {
  private final List<Segment> segments = new ArrayList<>();

  /// The ranges of rolled-back call numbers, from the first (inclusive) to the end (exclusive).
  private final NavigableMap<Long, Long> rolledBack = new TreeMap<>();

  /// By the oid of the trigger.
  private final Map<Long, Progress> progress = new TreeMap<>();

  /// The last segment, until it is read.
  private @Nullable CallQueue growing;

  private long count;
  private int firing;

  private record Segment(long first, CallQueue calls) {}

  /// The trigger's calls with numbers from `next` to below `end` are still to be made.
  private record Progress(Trigger trigger, Set<Long> tables, long next, long end) {}

  void add(TriggerCall call, Workspace workspace) {
    if (growing == null) {
      growing = new CallQueue(workspace);
      segments.add(new Segment(count, growing));
    }
    growing.add(call);
    Progress before = progress.get(call.trigger().oid());
    long table = call.site().table().tableId();
    Set<Long> tables = before == null ? Set.of(table) : before.tables();
    if (!tables.contains(table)) {
      tables = new TreeSet<>(tables);
      tables.add(table);
    }
    progress.put(
        call.trigger().oid(),
        new Progress(call.trigger(), tables, before == null ? count : before.next(), count + 1));
    count++;
  }

  /// Returns how many calls have been deferred in total.
  public long added() {
    return count;
  }

  public boolean isEmpty() {
    return progress.isEmpty();
  }

  /// Returns the tables that have pending calls.
  public Set<Long> tables() {
    Set<Long> all = new TreeSet<>();
    progress.values().forEach(it -> all.addAll(it.tables()));
    return all;
  }

  /// Makes the calls of the triggers that are due, including calls that these defer in turn.
  public void fire(Predicate<Trigger> isDue, Consumer<TriggerCall> fire) {
    firing++;
    try {
      for (Map<Long, Long> due = take(isDue); !due.isEmpty(); due = take(isDue)) {
        fireFrom(due, fire);
      }
    } finally {
      firing--;
    }
  }

  /// Returns the number of the next call of each due trigger, and marks all its calls as made.
  private Map<Long, Long> take(Predicate<Trigger> isDue) {
    Map<Long, Long> due = new TreeMap<>();
    for (Progress each : progress.values()) {
      if (isDue.test(each.trigger())) {
        due.put(each.trigger().oid(), each.next());
      }
    }
    progress.keySet().removeAll(due.keySet());
    return due;
  }

  private void fireFrom(Map<Long, Long> due, Consumer<TriggerCall> fire) {
    growing = null;
    long lowest = Collections.min(due.values());
    int from = segments.size() - 1;
    while (from > 0 && segments.get(from).first() > lowest) {
      from--;
    }
    for (Segment segment : List.copyOf(segments.subList(from, segments.size()))) {
      segment
          .calls()
          .forEach((call, place) -> {
            long number = segment.first() + place;
            if (number >= due.getOrDefault(call.trigger().oid(), Long.MAX_VALUE)
                && !isVoid(number)) {
              fire.accept(call);
            }
          });
    }
  }

  private boolean isVoid(long number) {
    Map.Entry<Long, Long> run = rolledBack.floorEntry(number);
    return run != null && number < run.getValue();
  }

  /// Returns an action that rolls back to this point: it voids the calls added since, and defers
  /// again those made since.
  public Runnable restorer() {
    long mark = count;
    Map<Long, Progress> kept = Map.copyOf(progress);
    return () -> {
      if (count > mark) {
        rolledBack.tailMap(mark).clear();
        rolledBack.put(mark, count);
      }
      progress.clear();
      progress.putAll(kept);
    };
  }

  /// Frees the calls if all have been made. Must not be called while a savepoint could restore
  /// them.
  public void releaseIfDone() {
    if (firing == 0 && isEmpty()) {
      clear();
    }
  }

  public void clear() {
    segments.forEach(it -> it.calls().close());
    segments.clear();
    rolledBack.clear();
    progress.clear();
    growing = null;
  }
}
