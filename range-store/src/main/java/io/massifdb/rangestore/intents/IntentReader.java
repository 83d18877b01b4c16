package io.massifdb.rangestore.intents;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.rangestore.erasures.Erasure;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Finds a range's intents, whether they are stored singly or in [IntentRun]s. A single intent at a
/// key of a run belongs to the same transaction, is newer, and *shadows* the run's. Confined to one
/// thread.
public final class IntentReader {
  /// With more single intents in a run's span, it is cheaper to look up the run's keys.
  private static final int WALKED_SINGLES_MAX = 2_048;

  /// Listing all rows of an erasure costs about as much as so many lookups.
  private static final int PARTS_LISTED_MAX = 16;

  private final EngineReader engine;
  private final IntentIndex index;
  private final boolean isPresentState;

  /// The run that was read last, since neighbouring keys are usually looked up together.
  private RunDirectory.@Nullable Entry lastEntry;

  private @Nullable IntentRun lastRun;

  /// The last run, if it is an erasure that has not been listed as a whole.
  private @Nullable ErasureIntent unlisted;

  private int partsListed;

  /// @param isPresentState the engine is not a snapshot, so the index's cached intents are valid
  public IntentReader(EngineReader engine, IntentIndex index, boolean isPresentState) {
    this.engine = engine;
    this.index = index;
    this.isPresentState = isPresentState;
  }

  public @Nullable Intent intent(Key key) {
    Intent single = singleIntent(key);
    if (single != null) {
      return single;
    }
    RunDirectory.Entry entry = index.runs().around(key);
    IntentRun run = entry == null ? null : run(entry, KeySpan.of(key));
    return run == null ? null : run.find(key);
  }

  public @Nullable Intent singleIntent(Key key) {
    byte[] encoded = single(key);
    return encoded == null ? null : Intent.decode(encoded);
  }

  public boolean hasSingle(Key key) {
    return single(key) != null;
  }

  /// Returns the test of whether a key of the run is shadowed.
  public Predicate<Key> shadowsIn(KeySpan run) {
    // The index may list a wide span for a few single intents, and one walk over it then spares a
    // lookup of every key.
    Set<Key> found = new HashSet<>();
    try (IntentCursor cursor = singles(run)) {
      while (cursor.advance()) {
        if (found.size() == WALKED_SINGLES_MAX) {
          return this::hasSingle;
        }
        found.add(cursor.key());
      }
    }
    return found::contains;
  }

  private byte @Nullable [] single(Key key) {
    if (!index.mayContain(key)) {
      return null;
    }
    byte[] kept = isPresentState ? index.kept(key) : null;
    byte[] encoded = kept != null ? kept : engine.get(Family.INTENT, key.bytes());
    return encoded == null || IntentRun.is(encoded) ? null : encoded;
  }

  /// Returns a run with at least the intents in `part`. Returns null if an erasure has none there,
  /// or if the run was resolved after the caller found it, which takes a caller that has latched
  /// none of its keys.
  @SuppressWarnings("ReferenceEquality") // A rewritten run has a new entry that may be equal.
  public @Nullable IntentRun run(RunDirectory.Entry entry, KeySpan part) {
    if (entry != lastEntry) {
      byte[] key = IntentRun.engineKey(entry.span());
      byte[] encoded = engine.get(Family.INTENT, key);
      boolean isErasure = encoded != null && ErasureIntent.is(encoded);
      unlisted = encoded != null && isErasure ? ErasureIntent.decode(key, encoded) : null;
      lastRun = encoded == null || isErasure ? null : IntentRun.decode(encoded);
      lastEntry = entry;
      partsListed = 0;
    }
    ErasureIntent erasure = unlisted;
    if (erasure == null) {
      return lastRun;
    }
    if (part.isPoint() && erasure.rows().spares(part.start())) {
      return null;
    }
    if (++partsListed <= PARTS_LISTED_MAX && !part.contains(entry.span())) {
      return erasure.expand(engine, part);
    }
    unlisted = null;
    lastRun = erasure.expand(engine, entry.span());
    return lastRun;
  }

  /// Returns a run that the caller has latched.
  public IntentRun latchedRun(RunDirectory.Entry entry) {
    IntentRun run = run(entry, entry.span());
    if (run == null) {
      throw new AssertionError("the engine lacks the run " + entry);
    }
    return run;
  }

  /// Returns the run if it is an erasure that can be resolved as a whole. That fails if its
  /// transaction has written one of its rows again, or if a committed erasure is in the way.
  public @Nullable ErasureIntent wholeErasure(RunDirectory.Entry entry) {
    if (!entry.isErasure() || !Erasure.overlapping(engine, entry.span(), 1).isEmpty()) {
      return null;
    }
    byte[] key = IntentRun.engineKey(entry.span());
    ErasureIntent erasure =
        ErasureIntent.decode(key, Objects.requireNonNull(engine.get(Family.INTENT, key)));
    try (IntentCursor singles = singles(entry.span())) {
      while (singles.advance()) {
        if (!erasure.rows().spares(singles.key()) && singles.intent().isOf(entry.owner())) {
          return null;
        }
      }
    }
    return erasure;
  }

  public RunDirectory runs() {
    return index.runs();
  }

  public IntentCursor all(KeySpan span, boolean reverse) {
    return cursor(span, index.runs().overlapping(span), reverse);
  }

  /// Like [#all], but leaves out the runs of one transaction.
  public IntentCursor besideRunsOf(@Nullable TransactionId own, KeySpan span) {
    List<RunDirectory.Entry> runs = index.runs().overlapping(span);
    return cursor(
        span,
        runs.isEmpty() ? runs : runs.stream().filter(it -> !it.owner().equals(own)).toList(),
        false);
  }

  private IntentCursor cursor(KeySpan span, List<RunDirectory.Entry> runs, boolean reverse) {
    return new IntentCursor(
        new SingleIntentCursor(engine, index, span, reverse),
        runs.isEmpty() ? null : new RunCursor(this, runs, span, reverse),
        reverse);
  }

  public IntentCursor singles(KeySpan span) {
    return new IntentCursor(new SingleIntentCursor(engine, index, span, false), null, false);
  }
}
