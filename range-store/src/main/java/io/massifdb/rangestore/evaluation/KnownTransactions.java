package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.concurrency.FinishedTransactions.Outcome;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.services.RowOutcomes;
import io.massifdb.rangestore.services.StoreIntents;
import io.massifdb.rangestore.versions.Version;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// The outcomes of conflicting transactions that one batch has learned, kept across its
/// evaluations. Confined to the batch's thread.
public final class KnownTransactions {
  private static final int DOUBTED_MAX = 4;

  private final StoreIntents store;
  private final Map<TransactionId, Timestamp> floors = new HashMap<>();
  private final Set<Key> skipped = new HashSet<>();
  private final Set<Key> awaited = new HashSet<>();

  /// A local copy, since the store's cache may evict an outcome between two checks of one intent.
  private final Map<TransactionId, Outcome> outcomes = new HashMap<>();

  /// The announced commit timestamps as this evaluation first saw them; ZERO for none.
  private final Map<TransactionId, Timestamp> announced = new HashMap<>();

  private final Map<TransactionId, Integer> passed = new LinkedHashMap<>();

  /// Other transactions' writes above this timestamp have met the batch's predicate locks.
  @Nullable Timestamp predicatesLockedAt;

  public KnownTransactions(StoreIntents store) {
    this.store = store;
  }

  /// Records that the transaction will commit above `floor`, so reads at or below it ignore its
  /// intents.
  public void pushed(TransactionId transaction, Timestamp floor) {
    floors.merge(transaction, floor, Timestamp::max);
  }

  /// Records the transaction's outcome, also in the store's cache.
  public void finished(TransactionId transaction, Outcome outcome) {
    outcomes.putIfAbsent(transaction, outcome);
    store.finished().add(transaction, outcome);
  }

  /// Null while the transaction is not known to have ended.
  public @Nullable Outcome outcome(TransactionId transaction) {
    return outcomes.computeIfAbsent(transaction, store.finished()::find);
  }

  /// Returns the commit timestamp that the intent's gateway has announced, or null. The result is
  /// stable for the whole evaluation.
  @Nullable Timestamp announcedAt(Intent intent) {
    Timestamp at = announced.computeIfAbsent(intent.transaction(), this::lookUpAnnouncement);
    return intent.timestamp().isAfter(at) ? null : at;
  }

  private Timestamp lookUpAnnouncement(TransactionId transaction) {
    Outcome outcome = store.announced().find(transaction);
    return outcome == null ? Timestamp.ZERO : Objects.requireNonNull(outcome.committedAt());
  }

  /// Whether the commit was announced after this evaluation had looked.
  public boolean hasMissedAnnouncement(Intent intent) {
    return announcedAt(intent) == null
        && !intent.timestamp().isAfter(lookUpAnnouncement(intent.transaction()));
  }

  public void beginEvaluation() {
    announced.clear();
  }

  /// The version that an intent stands for if its commit was announced; else null.
  public @Nullable Version announcedVersion(@Nullable Intent intent) {
    Timestamp at = intent == null ? null : announcedAt(intent);
    Intent.Provisional last = intent == null ? null : intent.newest();
    return intent == null || at == null || last == null
        ? null
        : new Version(at, intent.transaction(), last.value());
  }

  public RowOutcomes rowOutcomes() {
    return store.rowOutcomes();
  }

  public void awaits(Key key) {
    awaited.add(key);
  }

  boolean hasAwaited(Key key) {
    return awaited.contains(key);
  }

  /// Leave this row out (SKIP LOCKED met a live intent).
  public void skip(Key key) {
    skipped.add(key);
  }

  /// Whether SKIP LOCKED should check that the holders of KEY_SHARED are still alive. A child row's
  /// commit is acknowledged before the lock on its parent is released. Each check costs an
  /// evaluation, so their number is limited.
  public boolean doubtsKeyShares() {
    return skipped.size() < DOUBTED_MAX;
  }

  boolean isSkipped(Key key) {
    return skipped.contains(key);
  }

  /// Is it the intent of another transaction that has not ended, as far as the store knows?
  boolean isLive(Intent intent, @Nullable TransactionId reader) {
    if (intent.isOf(reader) || announcedAt(intent) != null) {
      return false;
    }
    if (outcome(intent.transaction()) == null) {
      return true;
    }
    passed.merge(intent.transaction(), 1, Integer::sum);
    return false;
  }

  /// Must a read of another transaction at `at` wait for the intent, or push it?
  boolean hides(Intent intent, Timestamp at, @Nullable TransactionId reader) {
    if (intent.timestamp().isAfter(at) || !isLive(intent, reader)) {
      return false;
    }
    Timestamp floor = floors.get(intent.transaction());
    return floor == null || floor.isBefore(at);
  }

  /// Whether only the record of the intent's transaction can tell that it has not committed.
  boolean mayHaveCommitted(Intent intent, @Nullable TransactionId reader) {
    return isLive(intent, reader) && !floors.containsKey(intent.transaction());
  }

  /// Returns the timestamp of the version that resolving the intent will write. Returns null if it
  /// will write none, or if [#isLive] has not found its transaction finished.
  @Nullable Timestamp committedAt(Intent intent) {
    Outcome outcome = outcomes.get(intent.transaction());
    Timestamp at = outcome == null ? announcedAt(intent) : outcome.committedAt();
    return at == null || intent.timestamp().isAfter(at) ? null : at;
  }

  /// Returns the value that a read at `at` sees in a foreign intent, or null if it reads the
  /// version below.
  Intent.@Nullable Provisional committedValue(Intent intent, Timestamp at) {
    Timestamp committed = committedAt(intent);
    return committed == null || committed.isAfter(at) ? null : intent.newest();
  }

  /// Starts background resolution for the finished transactions of which the batch passed many
  /// intents.
  public void settlePassed(BiConsumer<TransactionId, @Nullable Timestamp> settler) {
    passed.forEach((transaction, intents) -> {
      Outcome outcome = outcomes.get(transaction);
      if (outcome != null && intents > store.limits().many()) {
        settler.accept(transaction, outcome.committedAt());
      }
    });
  }
}
