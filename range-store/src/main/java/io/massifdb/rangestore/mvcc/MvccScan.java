package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.RowBlock;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentLimits;
import io.massifdb.rangestore.versions.Version;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// One scan at one timestamp. It merges three layers, of which the earlier hide the later: the
/// caller's buffered writes, the intents that count as values, and the committed versions. Another
/// transaction's intent is a conflict only when the scan reaches it, so a scan that hits its limit
/// earlier does not wait.
///
/// Intents are read in windows of growing size, so a scan examines few more than it passes. After a
/// page of intents it stops and says where to resume.
public final class MvccScan {
  /// The most conflicting intents that are reported at once.
  private static final int CONFLICTS_MAX = 256;

  /// A conflict is near if it comes within the rows of a block divided by this.
  private static final int NEAR_CONFLICT_PART = 4;

  /// This many intents of runs count as one single intent. Each page waits for the latches of a
  /// clean-up ahead of it, so a reader needs larger pages than the clean-up to get past it.
  private static final int PACKED_PER_SINGLE = 8;

  /// A scan of more spans would search the cache for too long while it holds their latches.
  private static final int TAKEN_SPANS_MAX = 256;

  private final MvccReader reader;
  private final Spec spec;
  private final IntentLimits limits;
  private final ScanLayer layer;
  private final NavigableMap<Key, Intent> conflicts;

  /// Where the scan first had to leave the cache for the engine.
  private @Nullable KeySpan missed;

  /// The part of the spans whose intents are known, and the part after it.
  private KeySpans window;

  private @Nullable KeySpans rest;
  private int intentsSeen;

  /// What the intents so far have cost, in which a single one counts [#PACKED_PER_SINGLE] times.
  private long intentsCost;

  private long bytesCost;

  MvccScan(MvccReader reader, Spec spec) {
    this.reader = reader;
    this.spec = spec;
    limits = reader.intents().limits();
    Comparator<Key> order = spec.reverse() ? Comparator.reverseOrder() : Comparator.naturalOrder();
    layer = new ScanLayer(order);
    conflicts = new TreeMap<>(order);
    window = spec.spans();
  }

  /// The parameters of a scan.
  ///
  /// @param own the transaction whose intents are read as values
  /// @param readSequence of its own intents, the newest value at or below this is read
  /// @param overlay the buffered writes, in ascending key order
  /// @param conflicting selects the foreign intents that are conflicts
  /// @param committed gives the value of any other foreign intent, or null to read the version
  ///   below it
  /// @param skipped keys to leave out (SKIP LOCKED)
  public record Spec(
      KeySpans spans,
      boolean reverse,
      Timestamp at,
      @Nullable TransactionId own,
      int readSequence,
      List<KeyValue> overlay,
      BiPredicate<Key, Intent> conflicting,
      Function<Intent, Intent.@Nullable Provisional> committed,
      Predicate<Key> skipped) {
    public Spec(
        KeySpans spans,
        boolean reverse,
        Timestamp at,
        @Nullable TransactionId own,
        int readSequence,
        List<KeyValue> overlay,
        Predicate<Intent> conflicting,
        Predicate<Key> skipped) {
      this(
          spans,
          reverse,
          at,
          own,
          readSequence,
          overlay,
          (_, intent) -> conflicting.test(intent),
          _ -> null,
          skipped);
    }

    public Spec(
        KeySpan span,
        boolean reverse,
        Timestamp at,
        @Nullable TransactionId own,
        int readSequence,
        List<KeyValue> overlay,
        Predicate<Intent> conflicting,
        Predicate<Key> skipped) {
      this(KeySpans.of(span), reverse, at, own, readSequence, overlay, conflicting, skipped);
    }
  }

  public interface Rows {
    /// Takes a row. Returns true when the scan has enough.
    boolean accept(Key key, byte[] value);
  }

  /// How a scan ended.
  ///
  /// @param resume the next key, or in reverse the exclusive end; null at the end
  /// @param conflicts if not empty, the scan is invalid and must be repeated after they are handled
  public record Outcome(@Nullable Key resume, Map<Key, Intent> conflicts) {}

  /// Reads the first window of intents: a whole page if the scan is to run on a snapshot.
  MvccScan prepare(boolean wholePage) {
    for (KeyValue own : spec.reverse() ? spec.overlay().reversed() : spec.overlay()) {
      if (spec.spans().contains(own.key())) {
        layer.addBuffered(own);
      }
    }
    collectIntents(wholePage ? Integer.MAX_VALUE : limits.many() + 1);
    return this;
  }

  /// Returns the conflicting intents of the first window.
  public Map<Key, Intent> conflicts() {
    return conflicts;
  }

  /// Ends the first window before its first conflict, if many rows come first. Then the scan has no
  /// conflicts and can release its latches, and the next page begins at the conflict. A conflict
  /// that is near is not worth another request.
  public void leaveFarConflicts(RowCache cache) {
    if (conflicts.isEmpty()) {
      return;
    }
    Key first = conflicts.firstKey();
    try (BlockCursor before = cursor(reader, cache)) {
      for (int row = 0; row <= cache.blockRows() / NEAR_CONFLICT_PART; row++) {
        if (!before.advance() || compare(before.key(), first) >= 0) {
          return;
        }
      }
    }
    endWindowBefore(first);
    conflicts.clear();
  }

  /// Whether this is a forward scan that reads only committed versions.
  private boolean isPlain() {
    return layer.isEmpty() && conflicts.isEmpty() && rest == null && !spec.reverse();
  }

  /// Scans while the caller holds the latches.
  public Outcome run(Rows rows) {
    return runLatched(rows, null);
  }

  /// As [#run(Rows)], with the committed rows from the cache up to its first gap.
  public Outcome runLatched(Rows rows, @Nullable RowCache cache) {
    if (isPlain() && window.isSingle() && window.hull().isPoint()) {
      return readOne(window.hull().start(), rows);
    }
    while (true) {
      Outcome ended = scanWindow(cursor(reader, cache), rows);
      if (ended != null) {
        return ended;
      }
      if (rest == null || isPageFull()) {
        return endOfWindow();
      }
      window = rest;
      rest = null;
      collectIntents(2 * intentsSeen);
    }
  }

  /// Reads a single key as a lookup, which may not need the engine.
  private Outcome readOne(Key key, Rows rows) {
    Version version = reader.newestAtOrBelow(key, spec.at());
    byte[] value = version == null ? null : version.value();
    if (value != null && !spec.skipped().test(key)) {
      rows.accept(key, value);
    }
    return new Outcome(null, Map.of());
  }

  /// Scans the first window in a snapshot taken after its intents were read. Needs no latches.
  public Outcome run(MvccReader snapshot, Rows rows) {
    Outcome ended = scanWindow(cursor(snapshot, null), rows);
    return ended != null ? ended : endOfWindow();
  }

  /// As [#run(MvccReader, Rows)], with the committed rows from the cache where it has them. The
  /// scan must have no conflicts.
  public Outcome run(
      MvccReader snapshot, RowCache cache, RowCache.Filling filling, CachedScan.Rows rows) {
    if (spec.reverse()) {
      return run(snapshot, rows);
    }
    CachedScan committed = new CachedScan(snapshot, cache, filling, window, spec.at());
    return runLayered(rows, merged -> committed.run(merged).resume());
  }

  /// Takes the first window's committed rows out of the cache, if they are few and it has them all.
  /// The caller must hold the latches, and the scan must have no conflicts.
  ///
  /// @return the rest of the scan, which needs no latches; null if it needs the engine
  public @Nullable Supplier<Outcome> takeFrom(RowCache cache, CachedScan.Rows rows) {
    if (window.all().size() > TAKEN_SPANS_MAX) {
      return null;
    }
    CachedRows taken =
        new CachedRows(
            cache,
            window,
            spec.at(),
            cache.blockRows(),
            spec.reverse() ? RowBlock::hasValues : rows::canRead);
    KeySpan after = window.hull().from(taken.end());
    if (after != null) {
      missed = Objects.requireNonNull(window.within(after)).all().getFirst();
      return null;
    }
    return spec.reverse()
        ? () ->
            Objects.requireNonNullElseGet(
                scanWindow(cursor(reader, null).over(taken), rows), this::endOfWindow)
        : () -> runLayered(rows, taken::passTo);
  }

  /// Returns the first span that the scan looked for in the cache in vain, or null.
  public @Nullable KeySpan missed() {
    return missed;
  }

  /// @param committed passes the window's committed rows on, and returns where it stopped, if early
  private Outcome runLayered(
      CachedScan.Rows rows, Function<CachedScan.Rows, @Nullable Key> committed) {
    LayeredRows merged = new LayeredRows(layer, rows);
    Key end = window.hull().end();
    Key stop = committed.apply(merged);
    Key reached = merged.finish(stop != null && stop.compareTo(end) < 0 ? stop : end);
    return reached.compareTo(end) < 0 ? new Outcome(reached, Map.of()) : endOfWindow();
  }

  private boolean isPageFull() {
    return intentsCost / PACKED_PER_SINGLE >= limits.pageIntents()
        || bytesCost / PACKED_PER_SINGLE >= IntentLimits.PAGE_BYTES;
  }

  private Outcome endOfWindow() {
    if (rest == null) {
      return new Outcome(null, Map.of());
    }
    return new Outcome(spec.reverse() ? rest.hull().end() : rest.hull().start(), Map.of());
  }

  /// Reads the window's intents, and ends the window early when the scan has seen enough.
  private void collectIntents(int seenMax) {
    if (reader.intents().isEmptyIn(window.hull())) {
      return;
    }
    for (KeySpan span : window.all()) {
      try (IntentCursor cursor = reader.intentsIn(span, spec.reverse())) {
        while (cursor.advance()) {
          if (intentsSeen >= seenMax || isPageFull() || conflicts.size() == CONFLICTS_MAX) {
            endWindowBefore(cursor.key());
            return;
          }
          intentsSeen++;
          int weight = cursor.run() == null ? PACKED_PER_SINGLE : 1;
          intentsCost += weight;
          bytesCost += (long) weight * cursor.bytes();
          collect(cursor.key(), cursor.intent());
        }
      }
    }
  }

  private void collect(Key key, Intent intent) {
    Intent.Provisional value;
    if (intent.isOf(spec.own())) {
      value = intent.visible(spec.readSequence());
    } else if (spec.skipped().test(key)) {
      return;
    } else if (spec.conflicting().test(key, intent)) {
      conflicts.put(key, intent);
      return;
    } else {
      value = spec.committed().apply(intent);
    }
    if (value != null) {
      layer.addIntent(new KeyValue(key, value.value()));
    }
  }

  /// Neither part is empty: the window holds a row or an intent before the key, and the rest holds
  /// the key.
  private void endWindowBefore(Key key) {
    KeySpan hull = window.hull();
    Key boundary = spec.reverse() ? key.next() : key;
    KeySpans low = Objects.requireNonNull(window.within(new KeySpan(hull.start(), boundary)));
    KeySpans high = Objects.requireNonNull(window.within(new KeySpan(boundary, hull.end())));
    window = spec.reverse() ? high : low;
    rest = spec.reverse() ? low : high;
  }

  private BlockCursor cursor(MvccReader versions, @Nullable RowCache cache) {
    return new BlockCursor(versions, cache, window, spec.at(), spec.reverse());
  }

  /// Closes the cursor. Returns null when the whole window was scanned.
  private @Nullable Outcome scanWindow(BlockCursor cursor, Rows rows) {
    try (cursor) {
      Outcome stopped = merge(cursor, rows);
      missed = missed != null ? missed : cursor.missed();
      return stopped != null || conflicts.isEmpty() ? stopped : new Outcome(null, conflicts);
    }
  }

  /// Returns null if it reached the first conflict or the end of the window.
  private @Nullable Outcome merge(BlockCursor cursor, Rows rows) {
    KeyValue upper = nextOfLayer();
    boolean hasVersion = cursor.advance();
    Key conflict = conflicts.isEmpty() ? null : conflicts.firstKey();
    while (hasVersion || upper != null) {
      int order = !hasVersion ? -1 : upper == null ? 1 : compare(upper.key(), cursor.key());
      Key key;
      byte[] value;
      if (order <= 0 && upper != null) {
        key = upper.key();
        value = upper.value();
        upper = nextOfLayer();
      } else {
        key = cursor.key();
        value = cursor.value();
      }
      if (conflict != null && compare(conflict, key) <= 0) {
        break;
      }
      if (value != null && !spec.skipped().test(key) && rows.accept(key, value)) {
        return new Outcome(resumeAfter(key), Map.of());
      }
      if (order >= 0) {
        hasVersion = cursor.advance();
      }
    }
    return null;
  }

  /// The overlay may reach beyond the window.
  private @Nullable KeyValue nextOfLayer() {
    return layer.isEmpty() || (rest != null && !window.contains(layer.firstKey()))
        ? null
        : layer.removeFirst();
  }

  private int compare(Key left, Key right) {
    return spec.reverse() ? right.compareTo(left) : left.compareTo(right);
  }

  private @Nullable Key resumeAfter(Key key) {
    if (spec.reverse()) {
      return key.compareTo(spec.spans().hull().start()) > 0 ? key : null;
    }
    Key next = key.next();
    return next.compareTo(spec.spans().hull().end()) < 0 ? next : null;
  }
}
