package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.erasures.Erasure;
import io.massifdb.rangestore.intents.ErasureIntent;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.intents.IntentRun;
import io.massifdb.rangestore.versions.Version;
import io.massifdb.rangestore.versions.VersionKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Fills a write batch with versions, intents and records, and summarises it so that a replica need
/// not decode it. It makes no checks: the evaluator decides whether and at which timestamp to
/// write.
public final class MvccWriter {
  private final WriteBatch batch = new WriteBatch();
  private Timestamp newest = Timestamp.ZERO;
  private boolean touchesIntents;
  private boolean deletesSpans;
  private final StatisticsDelta statistics;
  private Ingestion.@Nullable SstFile file;
  private List<DerivedWrites> derived = List.of();
  private List<KeySpan> intentSpans = List.of();
  private @Nullable RunEditor runs;

  /// For commands that write no rows. Rows that it does write make the statistics an estimate.
  public MvccWriter() {
    statistics = new StatisticsDelta(null);
  }

  /// `reader` shows what the writes replace; the caller holds the latches of their keys.
  public MvccWriter(MvccReader reader) {
    statistics = new StatisticsDelta(reader);
  }

  /// Supplies the key's newest version, so that writing the key needs no lookup.
  public void foundNewest(Key key, @Nullable Version newest) {
    statistics.foundNewest(key, newest);
  }

  /// Supplies the key's intent, so that replacing or removing it needs no lookup.
  public void foundIntent(Key key, @Nullable Intent intent) {
    statistics.foundIntent(key, intent);
  }

  /// Changes the range's statistics for writes that this writer cannot count by itself.
  public void addStatistics(RangeStatistics change) {
    statistics.add(change);
  }

  public RangeStatistics statistics() {
    return statistics.sum();
  }

  /// Writes a version, which must be newer than all others of the key.
  public void version(Key key, Timestamp at, TransactionId writer, byte @Nullable [] value) {
    statistics.version(key, value);
    batch.put(Family.DATA, VersionKey.encode(key, at), Version.encode(at, writer, value));
    note(at);
  }

  public void intent(Key key, Intent intent) {
    boolean replaces = statistics.intent(key, intent);
    note(intent.timestamp());
    if (runs == null) {
      putSingle(key, intent);
    } else {
      runs.add(key, intent, replaces);
    }
  }

  /// Lets the intents that are written until [#finishRuns] become runs within the latched spans.
  public void beginRuns(MvccReader reader, List<KeySpan> latched) {
    runs = new RunEditor(reader.intentReader(), reader.intents().limits().runs(), latched, this);
  }

  /// Adds the intents since [#beginRuns] to the batch.
  public void finishRuns() {
    if (runs != null) {
      runs.finish();
      runs = null;
    }
  }

  void putSingle(Key key, Intent intent) {
    batch.put(Family.INTENT, key.bytes(), intent.encode());
    touchesIntents = true;
  }

  void putRun(List<IntentRun.Member> members) {
    touchesIntentsIn(IntentRun.write(members, batch));
  }

  /// None of the erasure's rows may have an intent, and no run may reach into its span.
  void putErasure(ErasureIntent erasure) {
    erasure.writeTo(batch);
    addStatistics(erasure.statistics());
    note(erasure.intent().timestamp());
    touchesIntentsIn(erasure.rows().span());
  }

  void removeRun(KeySpan span) {
    batch.delete(Family.INTENT, IntentRun.engineKey(span));
    touchesIntentsIn(span);
  }

  private void touchesIntentsIn(KeySpan span) {
    touchesIntents = true;
    intentSpans = appended(intentSpans, span);
  }

  /// Most commands need neither list, so they start as the shared empty one.
  private static <T> List<T> appended(List<T> list, T item) {
    List<T> longer = list.isEmpty() ? new ArrayList<>() : list;
    longer.add(item);
    return longer;
  }

  /// Counts the change of an intent in a run that the caller rewrites.
  void countReplaced(Key key, Intent before, Intent after) {
    foundIntent(key, before);
    statistics.intent(key, after);
  }

  /// The intent must be a single one that shadows no run, or else the command must resolve that
  /// run.
  public void removeIntent(Key key) {
    statistics.intent(key, null);
    batch.delete(Family.INTENT, key.bytes());
    touchesIntents = true;
  }

  /// Removes an intent, and turns it into a version at `committedAt` if it is at or below that. If
  /// all its values were rolled back, the version repeats `beneath`, the version below. That leaves
  /// a trace of the commit, by which a late put is recognised (R9) and the anchor shows the
  /// transaction's outcome (R10).
  public void resolve(
      Key key,
      Intent intent,
      @Nullable Timestamp committedAt,
      Supplier<@Nullable Version> beneath) {
    foundIntent(key, intent);
    if (committedAt != null && leavesVersion(key, intent, committedAt)) {
      version(key, committedAt, intent.transaction(), valueOf(intent, beneath));
    }
    removeIntent(key);
  }

  /// Counts an intent that a [Resolution] of this command resolves, and writes the version that
  /// replicas cannot derive from it, if there is one.
  void countResolved(
      Key key,
      Intent intent,
      @Nullable Timestamp committedAt,
      Supplier<@Nullable Version> beneath) {
    foundIntent(key, intent);
    Intent.Provisional value =
        committedAt == null ? null : Resolution.committedValue(intent, committedAt);
    if (committedAt != null && value != null) {
      statistics.version(key, value.value());
      note(committedAt);
    } else if (committedAt != null && leavesVersion(key, intent, committedAt)) {
      version(key, committedAt, intent.transaction(), valueOf(intent, beneath));
    }
    statistics.intent(key, null);
  }

  /// Counts an erasure that a [Resolution] of this command resolves as a whole.
  void countResolved(ErasureIntent erasure, @Nullable Timestamp committedAt) {
    Erasure committed = committedAt == null ? null : erasure.committedAt(committedAt);
    addStatistics(erasure.statisticsOfResolution(committed != null));
    if (committed != null) {
      note(committed.committedAt());
    }
  }

  void deriveResolution(Resolution resolution) {
    derive(resolution);
    touchesIntentsIn(resolution.span());
  }

  /// Adds writes that each replica computes by itself. They are applied before the batch.
  public void derive(DerivedWrites writes) {
    derived = appended(derived, writes);
  }

  public List<DerivedWrites> derived() {
    return derived;
  }

  /// Returns the spans in which intents change although the batch does not name their keys.
  public List<KeySpan> intentSpans() {
    return intentSpans;
  }

  private static boolean leavesVersion(Key key, Intent intent, Timestamp committedAt) {
    // The version at the anchor is the trace of the commit (R9).
    boolean onlyLocks =
        intent.values().isEmpty() && intent.floor() == 0 && !key.equals(intent.anchor());
    return !onlyLocks && !intent.timestamp().isAfter(committedAt);
  }

  private static byte @Nullable [] valueOf(Intent intent, Supplier<@Nullable Version> beneath) {
    Intent.Provisional newest = intent.newest();
    Version repeated = newest == null ? beneath.get() : null;
    return newest != null ? newest.value() : repeated == null ? null : repeated.value();
  }

  public void record(Key anchor, TransactionId transaction, TransactionRecord record) {
    batch.put(Family.META, LocalKeys.record(anchor, transaction).bytes(), record.encode());
  }

  public void receipt(Key key, TransactionId transaction) {
    batch.put(Family.META, LocalKeys.record(key, transaction).bytes(), Receipt.encode());
  }

  /// Removes a record or a receipt.
  public void removeRecord(Key anchor, TransactionId transaction) {
    batch.delete(Family.META, LocalKeys.record(anchor, transaction).bytes());
  }

  /// An unversioned entry; null removes it.
  public void meta(Key key, byte @Nullable [] value) {
    if (value == null) {
      batch.delete(Family.META, key.bytes());
    } else {
      batch.put(Family.META, key.bytes(), value);
    }
  }

  /// Removes one version, by its key in the engine. The statistics become an estimate.
  public void removeVersion(Family family, byte[] engineKey) {
    addStatistics(RangeStatistics.UNKNOWN);
    batch.delete(family, engineKey);
  }

  /// Removes all versions of the span at once. The span's end must not be the successor of a key.
  public void clear(KeySpan span) {
    addStatistics(RangeStatistics.UNKNOWN);
    deletesSpans = true;
    for (Family family : List.of(Family.DATA, Family.HISTORY)) {
      batch.deleteRange(
          family, VersionKey.lowerBound(span.start()), VersionKey.upperBound(span.end()));
    }
  }

  /// Attaches an SST file of versions at `at`, which replicas ingest before they write the batch.
  void file(Ingestion.SstFile versions, Timestamp at) {
    file = versions;
    note(at);
  }

  public Ingestion.@Nullable SstFile file() {
    return file;
  }

  public WriteBatch batch() {
    return batch;
  }

  public boolean isEmpty() {
    return batch.isEmpty() && derived.isEmpty();
  }

  /// Returns the highest timestamp written.
  public Timestamp newest() {
    return newest;
  }

  public boolean touchesIntents() {
    return touchesIntents;
  }

  public boolean deletesSpans() {
    return deletesSpans;
  }

  private void note(Timestamp at) {
    newest = Timestamp.max(newest, at);
  }
}
