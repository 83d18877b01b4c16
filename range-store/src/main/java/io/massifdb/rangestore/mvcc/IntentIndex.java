package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Tracks where a replica has intents, in bounded memory. Reads elsewhere skip the family INTENT,
/// which is full of the tombstones of resolved intents.
///
/// A few intents are listed key by key. Many are listed as runs, and the engine says which keys of
/// a run have one. A run starts at a live intent and shrinks as its intents are resolved, so
/// resolving in key order steps over each tombstone once.
///
/// Only the applier writes. A reader that holds a latch sees the index in step with the engine for
/// the latched keys, since intents change only under write latches. Guarded by `lock`.
public final class IntentIndex {
  /// An intent up to this size is cached with its key, because it is usually read again within
  /// milliseconds.
  private static final int KEPT_BYTES_MAX = 512;

  private final ReentrantLock lock = new ReentrantLock();
  private final IntentLimits limits;
  private IntentRuns runs;
  private volatile boolean empty = true;

  public IntentIndex() {
    this(IntentLimits.DEFAULT);
  }

  public IntentIndex(IntentLimits limits) {
    this.limits = limits;
    runs = new IntentRuns(limits.indexEntries());
  }

  public IntentLimits limits() {
    return limits;
  }

  /// Reads the index of a replica from the engine: at start and after a snapshot.
  public void rebuild(EngineReader engine, KeySpan span) {
    IntentRuns found = read(engine, span);
    change(() -> runs = found);
  }

  /// Adds the intents of a span that becomes part of the range.
  public void absorb(EngineReader engine, KeySpan span) {
    IntentRuns found = read(engine, span);
    change(() -> runs.addAll(found, span));
  }

  private IntentRuns read(EngineReader engine, KeySpan span) {
    IntentRuns found = new IntentRuns(limits.indexEntries());
    try (EngineIterator iterator = iterator(engine, span)) {
      for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
        found.add(new Key(iterator.key()), false);
      }
    }
    return found;
  }

  /// Returns a copy of the index that is valid for the hull of the spans.
  public IntentIndex copyOf(List<KeySpan> spans) {
    IntentIndex copy = new IntentIndex(limits);
    if (!empty) {
      KeySpan hull = spans.stream().reduce(KeySpan::hull).orElseThrow();
      copy.change(() -> change(() -> copy.runs.addAll(runs, hull)));
    }
    return copy;
  }

  /// Updates the index for a batch that the engine holds, and passes each removed key to `gone`.
  public void follow(EngineReader engine, WriteBatch batch, Consumer<Key> gone) {
    Changes changes = new Changes();
    change(() -> batch.forEach(changes));
    for (KeySpan thinned : changes.thinned) {
      shrink(engine, thinned);
    }
    changes.removed.forEach(gone);
  }

  /// Moves the start of each run in the span up to its first live intent.
  private void shrink(EngineReader engine, KeySpan span) {
    for (KeySpan run : locked(() -> runs.overlapping(span))) {
      try (EngineIterator iterator = iterator(engine, run)) {
        iterator.seekToFirst();
        Key first = iterator.isValid() ? new Key(iterator.key()) : null;
        change(() -> runs.moveStart(run.start(), first));
      }
    }
  }

  /// Applies a batch's operations to the runs. Runs under the lock.
  private final class Changes implements WriteBatch.Visitor {
    final List<Key> removed = new ArrayList<>();
    final Set<KeySpan> thinned = new LinkedHashSet<>();
    private @Nullable KeySpan lastThinned;
    private int added;

    @Override
    public void put(Family family, byte[] key, byte[] value) {
      if (family == Family.INTENT) {
        runs.add(
            new Key(key), ++added > limits.many(), value.length <= KEPT_BYTES_MAX ? value : null);
      }
    }

    @Override
    public void delete(Family family, byte[] bytes) {
      if (family != Family.INTENT) {
        return;
      }
      Key key = new Key(bytes);
      removed.add(key);
      KeySpan run = runs.remove(key);
      if (run != null && !run.equals(lastThinned)) {
        lastThinned = run;
        thinned.add(run);
      }
    }

    @Override
    public void deleteRange(Family family, byte[] from, byte[] to) {
      if (family == Family.INTENT) {
        thinned.add(new KeySpan(new Key(from), new Key(to)));
      }
    }
  }

  /// Forgets the intents outside the span, after a split.
  public void retain(KeySpan span) {
    IntentRuns kept = new IntentRuns(limits.indexEntries());
    change(() -> {
      kept.addAll(runs, span);
      runs = kept;
    });
  }

  public boolean mayContain(Key key) {
    return !empty && locked(() -> runs.covers(key));
  }

  /// Returns the key's cached encoded intent, or null if the engine must be asked.
  byte @Nullable [] kept(Key key) {
    lock.lock();
    try {
      return runs.intentAt(key);
    } finally {
      lock.unlock();
    }
  }

  /// True if the span has no intent. False if it may have one.
  public boolean isEmptyIn(KeySpan span) {
    return nextRun(span, false) == null;
  }

  /// The first (in reverse, the last) part of the span that may have intents.
  @Nullable KeySpan nextRun(KeySpan span, boolean reverse) {
    if (empty) {
      return null;
    }
    lock.lock();
    try {
      return reverse ? runs.last(span) : runs.first(span);
    } finally {
      lock.unlock();
    }
  }

  /// The leading part of the span with about one page of intents; null if the span has none.
  public @Nullable KeySpan firstPage(KeySpan span) {
    lock.lock();
    try {
      return runs.leading(span, limits.pageIntents());
    } finally {
      lock.unlock();
    }
  }

  public int entries() {
    return locked(() -> runs.size());
  }

  static EngineIterator iterator(EngineReader engine, KeySpan span) {
    return engine.iterator(Family.INTENT, span.start().bytes(), span.end().bytes());
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      empty = runs.size() == 0;
    } finally {
      lock.unlock();
    }
  }

  private <T> T locked(Supplier<T> read) {
    lock.lock();
    try {
      return read.get();
    } finally {
      lock.unlock();
    }
  }
}
