package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentCursor;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.intents.IntentReader;
import io.massifdb.rangestore.versions.AllVersions;
import io.massifdb.rangestore.versions.ForwardCursor;
import io.massifdb.rangestore.versions.RangeHistory;
import io.massifdb.rangestore.versions.ReverseCursor;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionCursor;
import io.massifdb.rangestore.versions.VersionKey;
import io.massifdb.rangestore.versions.VersionProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads one range's data: committed versions (families DATA and HISTORY, newest first per row),
/// intents (family INTENT, found through the [IntentIndex]) and records (family META). The caller
/// holds the latches of what it reads, so that versions, intents and the index are consistent. A
/// point read without an intent costs one engine lookup, or none if [NewestVersions] has the key.
/// Confined to one thread.
public final class MvccReader {
  /// So many keys of a write are looked up in full, because the caches learn only from that.
  private static final int SMALL_WRITE_KEYS_MAX = 128;

  private final VersionCursor.Source source;
  private final EngineReader engine;
  private final IntentIndex intents;
  private final IntentReader intentReader;
  private final @Nullable NewestVersions remembered;
  private final long begun;
  private int seeks;
  private int writtenKeys;
  private @Nullable VersionProbe probe;

  /// A reader that knows nothing of its range, and so always looks at both families.
  public MvccReader(EngineReader engine, IntentIndex intents) {
    this(engine, intents, RangeHistory.unknown());
  }

  public MvccReader(EngineReader engine, IntentIndex intents, RangeHistory history) {
    this(
        new VersionCursor.Source(engine, history, engine instanceof Engine.Snapshot, null),
        intents,
        null);
  }

  /// A reader of the engine's present state, which uses and fills `remembered`.
  public MvccReader(
      EngineReader engine, IntentIndex intents, RangeHistory history, NewestVersions remembered) {
    this(new VersionCursor.Source(engine, history, false, null), intents, remembered);
  }

  private MvccReader(
      VersionCursor.Source source, IntentIndex intents, @Nullable NewestVersions remembered) {
    this.remembered = remembered;
    this.begun = remembered == null ? 0 : remembered.begin();
    this.source = source;
    this.engine = source.engine();
    this.intents = intents;
    this.intentReader = new IntentReader(engine, intents, remembered != null);
  }

  /// Returns the newest version at or below `at`, which may be a deletion, or null if there is
  /// none.
  public @Nullable Version newestAtOrBelow(Key key, Timestamp at) {
    if (remembered != null) {
      Version newest = newest(key);
      if (newest == null || !newest.timestamp().isAfter(at)) {
        return newest;
      }
    }
    return stored(key, at);
  }

  private @Nullable Version stored(Key key, Timestamp at) {
    // A row's versions in DATA are newer than those in HISTORY.
    Version version = newestIn(Family.DATA, key, at);
    return version == null && source.history().threshold().isAfter(Timestamp.ZERO)
        ? newestIn(Family.HISTORY, key, at)
        : version;
  }

  private @Nullable Version newestIn(Family family, Key key, Timestamp at) {
    seeks++;
    return VersionKey.newestIn(engine, family, key, at);
  }

  public @Nullable Version newest(Key key) {
    if (remembered == null) {
      return stored(key);
    }
    remembered.check(key);
    byte[] entry = remembered.find(key);
    if (entry != null) {
      return VersionEntry.version(entry);
    }
    if (remembered.absent().isAbsent(key)) {
      return null;
    }
    int before = seeks();
    Version newest = stored(key);
    boolean hasSought = seeks() > before;
    // A miss that the probe found without a seek is too cheap to cache.
    if (newest != null || hasSought) {
      remembered.keep(key, newest, begun);
    }
    if (newest == null && hasSought) {
      remembered.absent().missed(engine);
    }
    return newest;
  }

  /// Like [#newest], but may return null in place of a deletion below `since`. A row's newest
  /// version leaves DATA only if it is a deletion, so the many keys of a large write need not
  /// search HISTORY.
  public @Nullable Version newestSince(Key key, Timestamp since) {
    boolean isLarge = ++writtenKeys > SMALL_WRITE_KEYS_MAX;
    VersionProbe data =
        isLarge && probe != null && hasOnlyHistoryBelow(since) ? probe.ofData() : null;
    if (data == null || !data.reaches(key) || isCached(key)) {
      return newest(key);
    }
    Version newest = data.newest(key);
    // A move takes no latches, and may have raised the threshold meanwhile.
    return newest != null || hasOnlyHistoryBelow(since) ? newest : newest(key);
  }

  /// Returns false if the range has no history, since the caches then learn from every lookup.
  private boolean hasOnlyHistoryBelow(Timestamp since) {
    Timestamp threshold = source.history().threshold();
    return threshold.isAfter(Timestamp.ZERO) && threshold.isBefore(since);
  }

  private boolean isCached(Key key) {
    return remembered != null
        && (remembered.find(key) != null || remembered.absent().isAbsent(key));
  }

  private @Nullable Version stored(Key key) {
    return probe != null && probe.reaches(key) ? probe.newest(key) : stored(key, Timestamp.MAX);
  }

  private int seeks() {
    return probe == null ? seeks : seeks + probe.seeks();
  }

  /// Returns the timestamp at which this attempt committed a version of the key, or null (R9). It
  /// also searches below newer versions, and is cheap if the newest version is older than the
  /// attempt.
  public @Nullable Timestamp ownVersion(Key key, TransactionId own) {
    Timestamp committed = ownVersionIn(Family.DATA, key, own);
    return committed == null && !own.begin().isAfter(source.history().threshold())
        ? ownVersionIn(Family.HISTORY, key, own)
        : committed;
  }

  private @Nullable Timestamp ownVersionIn(Family family, Key key, TransactionId own) {
    byte[] lower = VersionKey.encode(key, Timestamp.MAX);
    try (EngineIterator iterator =
        engine.iterator(family, lower, VersionKey.afterVersion(key, own.begin()))) {
      for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
        Timestamp at = VersionKey.timestampOf(iterator.key());
        if (Version.writerOf(at, iterator.value()).equals(own)) {
          return at;
        }
      }
      return null;
    }
  }

  /// Returns the result of `test` for the oldest version above `after` for which it is not null.
  public <T> @Nullable T firstAfter(Key key, Timestamp after, Function<Version, @Nullable T> test) {
    T found = null;
    byte[] lower = VersionKey.encode(key, Timestamp.MAX);
    for (Family family :
        after.isAfter(source.history().threshold())
            ? List.of(Family.DATA)
            : List.of(Family.DATA, Family.HISTORY)) {
      try (EngineIterator iterator =
          engine.iterator(family, lower, VersionKey.encode(key, after))) {
        for (iterator.seekToFirst(); iterator.isValid(); iterator.next()) {
          T result =
              test.apply(Version.decode(VersionKey.timestampOf(iterator.key()), iterator.value()));
          found = result == null ? found : result;
        }
      }
    }
    return found;
  }

  /// Is there a version of another transaction in (from, to] in the span?
  public boolean hasForeignVersion(
      KeySpan span, Timestamp from, Timestamp to, @Nullable TransactionId own) {
    if (remembered != null && span.isPoint()) {
      Version newest = newest(span.start());
      if (newest == null || !newest.timestamp().isAfter(from)) {
        return false;
      }
    }
    try (ForwardCursor cursor = new ForwardCursor(source, KeySpans.of(span), from)) {
      return cursor.findsForeignVersion(to, own);
    }
  }

  /// Returns the first `max` rows of the span that have a version of another transaction in (from,
  /// to].
  public List<Key> changedRows(
      KeySpan span, Timestamp from, Timestamp to, @Nullable TransactionId own, int max) {
    List<Key> rows = new ArrayList<>();
    try (ForwardCursor cursor = new ForwardCursor(source, KeySpans.of(span), from)) {
      while (rows.size() < max) {
        Key row = cursor.passChangedRow(to, own);
        if (row == null) {
          break;
        }
        rows.add(row);
      }
    }
    return rows;
  }

  /// The row and the writer of the version that [#hasForeignVersion] has found.
  public Contention firstChange(KeySpan span, Timestamp from, Timestamp to, TransactionId own) {
    try (ForwardCursor cursor = new ForwardCursor(source, KeySpans.of(span), from)) {
      return cursor.findsForeignVersion(to, own)
          ? cursor.change()
          : Contention.changed(Key.MIN, null);
    }
  }

  /// Whether a split at `bound` would separate versions of one row.
  public boolean isInsideRow(Key bound) {
    return VersionKey.rowAcross(engine, bound) != null;
  }

  /// The intent at a key; the engine is asked only where the index expects one.
  public @Nullable Intent intent(Key key) {
    return intentReader.intent(key);
  }

  /// Returns the key's intent if it is not read from a run.
  public @Nullable Intent singleIntent(Key key) {
    return intentReader.singleIntent(key);
  }

  /// Walks the intents that are not read from runs.
  public IntentCursor singleIntentsIn(KeySpan span) {
    return intentReader.singles(span);
  }

  IntentReader intentReader() {
    return intentReader;
  }

  public IntentCursor intentsIn(KeySpan span) {
    return intentsIn(span, false);
  }

  public IntentCursor intentsIn(KeySpan span, boolean reverse) {
    return intentReader.all(span, reverse);
  }

  /// Walks the intents of other transactions, and some of the given one's. It does not read that
  /// transaction's runs.
  public IntentCursor foreignIntentsIn(KeySpan span, @Nullable TransactionId own) {
    return intentReader.besideRunsOf(own, span);
  }

  /// Whether the span has neither an intent nor a version, dead ones included.
  public boolean holdsNothing(KeySpan span) {
    try (AllVersions versions =
        AllVersions.open(
            engine, VersionKey.lowerBound(span.start()), VersionKey.upperBound(span.end()))) {
      versions.seekToFirst();
      return !versions.isValid() && !hasIntentIn(span);
    }
  }

  public boolean hasIntentIn(KeySpan span) {
    try (IntentCursor cursor = intentsIn(span)) {
      return cursor.advance();
    }
  }

  /// Until the probe is closed, [#newest] of ascending keys in the span shares an iterator.
  public VersionProbe probe(KeySpan span) {
    VersionProbe opened = new VersionProbe(engine, source.history(), span);
    probe = opened;
    return opened;
  }

  /// Runs the lookups with a probe of their own, and then returns to the earlier one.
  void probing(KeySpan span, Runnable lookups) {
    VersionProbe earlier = probe;
    try (var _ = probe(span)) {
      lookups.run();
    } finally {
      probe = earlier;
    }
  }

  public IntentIndex intents() {
    return intents;
  }

  public @Nullable TransactionRecord record(Key anchor, TransactionId transaction) {
    byte[] encoded = engine.get(Family.META, LocalKeys.record(anchor, transaction).bytes());
    return encoded == null || Receipt.is(encoded) ? null : TransactionRecord.decode(encoded);
  }

  /// Whether the transaction's write of the key has left a [Receipt].
  public boolean hasReceipt(Key key, TransactionId transaction) {
    return Receipt.is(meta(LocalKeys.record(key, transaction)));
  }

  public record FoundRecord(Key anchor, TransactionId transaction, TransactionRecord record) {}

  /// Records anchored in the span of attempts that began at or before `begin`.
  public List<FoundRecord> records(KeySpan anchors, Timestamp begin, int max) {
    List<FoundRecord> found = new ArrayList<>();
    try (EngineIterator iterator = metaIterator(LocalKeys.records(anchors))) {
      for (iterator.seekToFirst(); iterator.isValid() && found.size() < max; iterator.next()) {
        byte[] key = iterator.key();
        TransactionId transaction = LocalKeys.transactionOf(key);
        if (!transaction.begin().isAfter(begin) && !Receipt.is(iterator.value())) {
          TransactionRecord record = TransactionRecord.decode(iterator.value());
          found.add(new FoundRecord(LocalKeys.anchorOf(key), transaction, record));
        }
      }
    }
    return found;
  }

  public byte @Nullable [] meta(Key key) {
    return engine.get(Family.META, key.bytes());
  }

  /// Unversioned entries of a span, not yet positioned; close it.
  public EngineIterator metaIterator(KeySpan span) {
    return engine.iterator(Family.META, span.start().bytes(), span.end().bytes());
  }

  public MvccScan.Outcome scan(MvccScan.Spec spec, MvccScan.Rows rows) {
    return prepare(spec, false).run(rows);
  }

  /// @param wholePage reads all intents that the scan may need, so that it can run on a snapshot
  public MvccScan prepare(MvccScan.Spec spec, boolean wholePage) {
    return new MvccScan(this, spec).prepare(wholePage);
  }

  /// Returns a reader with the same intents over a snapshot, which must be taken after the filling
  /// began.
  public MvccReader over(Engine.Snapshot snapshot, RowCache.Filling filling) {
    return new MvccReader(
        new VersionCursor.Source(snapshot, source.history(), true, filling.watch()), intents, null);
  }

  VersionCursor cursor(KeySpans spans, Timestamp at, boolean reverse) {
    if (reverse && !spans.isSingle()) {
      throw new IllegalArgumentException("several spans are read forward only");
    }
    return reverse ? new ReverseCursor(source, spans.hull(), at) : cursor(spans, at);
  }

  ForwardCursor cursor(KeySpans spans, Timestamp at) {
    return new ForwardCursor(source, spans, at);
  }
}
