package io.massifdb.rangestore.changes;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.intents.Intent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Runs of intents that belong to one transaction and that no command has touched lately. A reader
/// of changes pushes that transaction and skips the run, so an open transaction of a million rows
/// does not cost a million steps in every poll.
///
/// A run is first watched: any command that writes an intent in it drops it. It becomes trusted
/// once a reader has walked it under a latch taken after the watch began, and thus after all
/// commands that the watch could have missed. Guarded by `lock`.
public final class QuietIntents {
  private static final int RUNS_MAX = 4_096;

  private final ReentrantLock lock = new ReentrantLock();
  private final TreeMap<Key, Run> runs = new TreeMap<>();
  private volatile boolean empty = true;
  private final AtomicLong watched = new AtomicLong();
  private boolean closed;

  /// @param intent one of the run's intents, without its values
  /// @param number the sequence number of the watch
  public record Run(KeySpan span, Intent intent, long number, boolean trusted) {}

  /// The number of the last watch that has begun.
  public long watched() {
    return watched.get();
  }

  public void watch(KeySpan span, Intent one) {
    Intent bare =
        new Intent(one.transaction(), one.anchor(), one.gateway(), one.timestamp(), List.of());
    change(() -> {
      Map.Entry<Key, Run> before = runs.lowerEntry(span.end());
      if (!closed
          && runs.size() < RUNS_MAX
          && (before == null || !before.getValue().span().overlaps(span))) {
        runs.put(span.start(), new Run(span, bare, watched.get() + 1, false));
        empty = false;
        watched.incrementAndGet();
      }
    });
  }

  /// Does nothing if the run was touched meanwhile.
  public void trust(Run run) {
    change(() ->
        runs.replace(
            run.span().start(), run, new Run(run.span(), run.intent(), run.number(), true)));
  }

  public void drop(Run run) {
    change(() -> runs.remove(run.span().start(), run));
  }

  /// Must be called for each command that writes intents, while their keys are latched.
  public void touch(WriteBatch command) {
    if (!empty) {
      change(() ->
          command.forEachSpan(
              Family.INTENT,
              (bytes, _) -> {
                Key key = new Key(bytes);
                Map.Entry<Key, Run> before = runs.floorEntry(key);
                if (before != null && before.getValue().span().contains(key)) {
                  runs.remove(before.getKey());
                }
              }));
    }
  }

  /// Does the same for a command that may change any intent in the span.
  public void touchSpan(KeySpan span) {
    if (!empty) {
      change(() -> {
        Key from = Objects.requireNonNullElse(runs.floorKey(span.start()), span.start());
        runs.subMap(from, span.end()).values().removeIf(run -> run.span().overlaps(span));
      });
    }
  }

  /// The first run that lies wholly in the span.
  public @Nullable Run firstIn(KeySpan span) {
    lock.lock();
    try {
      Map.Entry<Key, Run> first = runs.ceilingEntry(span.start());
      return first != null && span.contains(first.getValue().span()) ? first.getValue() : null;
    } finally {
      lock.unlock();
    }
  }

  void close() {
    change(() -> {
      closed = true;
      runs.clear();
    });
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      empty = runs.isEmpty();
    } finally {
      lock.unlock();
    }
  }
}
