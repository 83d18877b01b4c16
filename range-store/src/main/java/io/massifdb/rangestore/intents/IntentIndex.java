package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.ArrayList;
import java.util.Collections;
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
/// A few single intents are listed key by key. Many are listed as spans, and the engine says which
/// keys of a span have one. A span starts at a live intent and shrinks as its intents are resolved,
/// so resolving in key order steps over each tombstone once. All [IntentRun]s are listed in the
/// [RunDirectory], whose size [RunLimits] bounds.
///
/// Only the applier writes. A reader that holds a latch sees the index in step with the engine for
/// the latched keys, since intents change only under write latches. Guarded by `lock`.
public final class IntentIndex {
  /// An intent up to this size is cached with its key, because it is usually read again within
  /// milliseconds.
  private static final int KEPT_BYTES_MAX = 512;

  private final ReentrantLock lock = new ReentrantLock();
  private final IntentLimits limits;
  private IntentSpans singles;

  /// Whether there are no single intents.
  private volatile boolean empty = true;

  private volatile RunDirectory runs = RunDirectory.EMPTY;

  public IntentIndex() {
    this(IntentLimits.DEFAULT);
  }

  public IntentIndex(IntentLimits limits) {
    this.limits = limits;
    singles = new IntentSpans(limits.indexEntries());
  }

  public IntentLimits limits() {
    return limits;
  }

  /// Reads the index of a replica from the engine: at start and after a snapshot.
  public void rebuild(EngineReader engine, KeySpan span) {
    RunDirectory.Builder foundRuns = RunDirectory.EMPTY.toBuilder();
    IntentSpans found = read(engine, span, foundRuns);
    change(() -> singles = found);
    runs = foundRuns.build();
  }

  /// Adds the intents of a span that becomes part of the range.
  public void absorb(EngineReader engine, KeySpan span) {
    RunDirectory.Builder allRuns = runs.toBuilder();
    IntentSpans found = read(engine, span, allRuns);
    change(() -> singles.addAll(found, span));
    runs = allRuns.build();
  }

  private IntentSpans read(EngineReader engine, KeySpan span, RunDirectory.Builder foundRuns) {
    IntentSpans found = new IntentSpans(limits.indexEntries());
    try (EngineIterator iterator = iterator(engine, span)) {
      for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
        if (isAtRun(iterator)) {
          foundRuns.put(IntentRun.describe(iterator.key(), iterator.value()));
        } else {
          found.add(new Key(iterator.key()), false);
        }
      }
    }
    return found;
  }

  private static boolean isAtRun(EngineIterator iterator) {
    return IntentRun.mayLieUnder(iterator.key()) && IntentRun.is(iterator.value());
  }

  public RunDirectory runs() {
    return runs;
  }

  /// Returns a copy of the index that is valid for the hull of the spans.
  public IntentIndex copyOf(List<KeySpan> spans) {
    IntentIndex copy = new IntentIndex(limits);
    copy.runs = runs;
    if (!empty) {
      KeySpan hull = spans.stream().reduce(KeySpan::hull).orElseThrow();
      copy.change(() -> change(() -> copy.singles.addAll(singles, hull)));
    }
    return copy;
  }

  /// Updates the index for a batch that the engine holds, and passes the key of each removed single
  /// intent to `gone`. Returns the spans of the removed runs.
  public List<KeySpan> follow(EngineReader engine, WriteBatch batch, Consumer<Key> gone) {
    Changes changes = new Changes();
    change(() -> batch.forEach(Family.INTENT, changes));
    if (changes.nextRuns != null) {
      runs = changes.nextRuns.build();
    }
    for (KeySpan thinned : changes.thinned) {
      shrink(engine, thinned);
    }
    changes.removed.forEach(gone);
    return changes.removedRuns;
  }

  /// Moves the start of each listed span in the span up to its first live intent.
  private void shrink(EngineReader engine, KeySpan span) {
    for (KeySpan part : locked(() -> singles.overlapping(span))) {
      try (EngineIterator iterator = iterator(engine, part)) {
        iterator.seekToFirst();
        while (iterator.isValid() && isAtRun(iterator)) {
          iterator.next();
        }
        Key first = iterator.isValid() ? new Key(iterator.key()) : null;
        change(() -> singles.moveStart(part.start(), first));
      }
    }
  }

  /// Applies a batch's operations to the index. Runs under the lock.
  private final class Changes implements WriteBatch.Visitor {
    final List<Key> removed = new ArrayList<>();
    final Set<KeySpan> thinned = new LinkedHashSet<>();
    final List<KeySpan> removedRuns = new ArrayList<>();
    RunDirectory.@Nullable Builder nextRuns;
    private @Nullable KeySpan lastThinned;
    private int added;

    private RunDirectory.Builder nextRuns() {
      if (nextRuns == null) {
        nextRuns = runs.toBuilder();
      }
      return nextRuns;
    }

    @Override
    public void put(Family family, byte[] key, byte[] value) {
      if (IntentRun.is(value)) {
        nextRuns().put(IntentRun.describe(key, value));
      } else {
        singles.add(
            new Key(key), ++added > limits.many(), value.length <= KEPT_BYTES_MAX ? value : null);
      }
    }

    @Override
    public void delete(Family family, byte[] bytes) {
      if (removesRun(bytes)) {
        return;
      }
      Key key = new Key(bytes);
      removed.add(key);
      KeySpan part = singles.remove(key);
      if (part != null && !part.equals(lastThinned)) {
        lastThinned = part;
        thinned.add(part);
      }
    }

    private boolean removesRun(byte[] key) {
      if (runs.isEmpty() || !IntentRun.mayLieUnder(key)) {
        return false;
      }
      Key first = IntentRun.firstKey(key);
      RunDirectory.Entry run = runs.around(first);
      if (run == null || !run.span().start().equals(first)) {
        return false;
      }
      var _ = nextRuns().remove(first);
      removedRuns.add(run.span());
      return true;
    }

    @Override
    public void deleteRange(Family family, byte[] from, byte[] to) {
      KeySpan span = new KeySpan(new Key(from), new Key(to));
      thinned.add(span);
      runs.overlapping(span).stream()
          .map(run -> IntentRun.engineKey(run.span()))
          .filter(key -> span.contains(new Key(key)))
          .forEach(this::removesRun);
    }
  }

  /// Forgets the intents outside the span, after a split.
  public void retain(KeySpan span) {
    IntentSpans kept = new IntentSpans(limits.indexEntries());
    change(() -> {
      kept.addAll(singles, span);
      singles = kept;
    });
    runs = runs.within(span);
  }

  /// False if the key has no single intent.
  public boolean mayContain(Key key) {
    return !empty && locked(() -> singles.covers(key));
  }

  /// Returns the key's cached encoded intent, or null if the engine must be asked.
  byte @Nullable [] kept(Key key) {
    lock.lock();
    try {
      return singles.intentAt(key);
    } finally {
      lock.unlock();
    }
  }

  /// True if the span has no intent. False if it may have one.
  public boolean isEmptyIn(KeySpan span) {
    return nextSpan(span, false) == null && runs.overlapping(span).isEmpty();
  }

  /// The first (in reverse, the last) part of the span that may have single intents.
  @Nullable KeySpan nextSpan(KeySpan span, boolean reverse) {
    if (empty) {
      return null;
    }
    lock.lock();
    try {
      return reverse ? singles.last(span) : singles.first(span);
    } finally {
      lock.unlock();
    }
  }

  /// The leading part of the span with about this many intents; null if the span has none.
  public @Nullable KeySpan firstPage(KeySpan span, int pageIntents) {
    KeySpan ofSingles = firstPageOfSingles(span, pageIntents);
    KeySpan ofRuns = firstPageOfRuns(span, pageIntents);
    if (ofSingles == null || ofRuns == null) {
      return ofSingles == null ? ofRuns : ofSingles;
    }
    Key end = Collections.min(List.of(ofSingles.end(), ofRuns.end()));
    return ofSingles.hull(ofRuns).before(end);
  }

  private @Nullable KeySpan firstPageOfRuns(KeySpan span, int pageIntents) {
    KeySpan page = null;
    int intents = 0;
    for (RunDirectory.Entry run : runs.overlapping(span)) {
      page = page == null ? run.span() : page.hull(run.span());
      intents += run.weight();
      if (intents >= pageIntents) {
        break;
      }
    }
    return page == null ? null : page.intersect(span);
  }

  private @Nullable KeySpan firstPageOfSingles(KeySpan span, int pageIntents) {
    lock.lock();
    try {
      return singles.leading(span, pageIntents);
    } finally {
      lock.unlock();
    }
  }

  public int entries() {
    return locked(() -> singles.size());
  }

  static EngineIterator iterator(EngineReader engine, KeySpan span) {
    return engine.iterator(Family.INTENT, span.start().bytes(), span.end().bytes());
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      empty = singles.size() == 0;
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
