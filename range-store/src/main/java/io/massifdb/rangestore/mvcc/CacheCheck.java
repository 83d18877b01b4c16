package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.rangestore.intents.IntentIndex;
import io.massifdb.rangestore.versions.ForwardCursor;
import io.massifdb.rangestore.versions.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Compares the answers of a store's caches with the engine, for tests and the simulation. A
/// difference is an [AssertionError].
///
/// A cache lags behind the engine while a change is being applied, and the latches of a deposed
/// leaseholder do not keep that from happening. So a comparison asks the cache again, and counts
/// only if no change was under way from its start to its end. Thread-safe.
public final class CacheCheck {
  private final boolean isOn;
  private final EngineReader engine;
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong ended = new AtomicLong();
  private final AtomicLong exemptBelow = new AtomicLong();

  /// The rows that a cache gives for a span.
  ///
  /// @param values null for each row whose value the cache does not hold
  record Rows(List<Key> keys, List<byte @Nullable []> values) {}

  CacheCheck(boolean isOn, EngineReader engine) {
    this.isOn = isOn;
    this.engine = engine;
  }

  public boolean isOn() {
    return isOn;
  }

  void changing() {
    if (isOn) {
      begun.incrementAndGet();
    }
  }

  void changed() {
    if (isOn) {
      ended.incrementAndGet();
    }
  }

  void exemptBelow(Timestamp threshold) {
    if (isOn) {
      exemptBelow.accumulateAndGet(threshold.value(), Math::max);
    }
  }

  /// Checks what [NewestVersions] and [AbsentKeys] say about the key.
  void newest(Key key, NewestVersions cache) {
    verify(() -> {
      byte[] entry = cache.find(key);
      Version stored = reader().newest(key);
      if (entry == null) {
        return stored != null && cache.absent().isAbsent(key)
            ? "the filter of absent keys excludes " + key + ", which has " + text(stored)
            : null;
      }
      Version cached = VersionEntry.version(entry);
      return text(cached).equals(text(stored))
          ? null
          : key + " is cached with " + text(cached) + ", but has " + text(stored);
    });
  }

  /// Checks the claim that the key has no version at or above `since`.
  public void unwritten(Key key, Timestamp since, BooleanSupplier isClaimed) {
    verify(() -> {
      Version stored = reader().newest(key);
      return stored == null || stored.timestamp().isBefore(since) || !isClaimed.getAsBoolean()
          ? null
          : key + " counts as unwritten since " + since + ", but has " + text(stored);
    });
  }

  /// Checks the claim that the span has no version above `at`.
  public void unwrittenAfter(KeySpan span, Timestamp at, BooleanSupplier isClaimed) {
    verify(() ->
        reader().hasForeignVersion(span, at, Timestamp.MAX, null) && isClaimed.getAsBoolean()
            ? span + " counts as unwritten after " + at + ", but has a newer version"
            : null);
  }

  /// Checks the claim that the transaction has no record at the anchor.
  public void noRecord(Key anchor, TransactionId transaction, BooleanSupplier isClaimed) {
    verify(() ->
        reader().record(anchor, transaction) != null && isClaimed.getAsBoolean()
            ? transaction + " counts as without a record, but has one at " + anchor
            : null);
  }

  /// Checks that the span has no live row, and no version above `since`.
  void deadSpan(KeySpan span, Timestamp since, BooleanSupplier isCached) {
    verify(() -> {
      boolean isDead =
          stored(span, Timestamp.MAX).keys().isEmpty()
              && !reader().hasForeignVersion(span, since, Timestamp.MAX, null);
      return isDead || !isCached.getAsBoolean()
          ? null
          : span + " is cached as dead since " + since + ", but was written";
    });
  }

  /// Checks the rows that the [RowCache] gives for the span.
  ///
  /// @param cached gives null if the rows are no longer cached
  void rows(KeySpan span, Timestamp at, Supplier<@Nullable Rows> cached) {
    verify(() -> {
      Rows given = cached.get();
      if (given == null || at.value() < exemptBelow.get()) {
        return null;
      }
      Rows stored = stored(span, at);
      String where = " in " + span + " at " + at;
      if (!given.keys().equals(stored.keys())) {
        return "the cache has the rows " + given.keys() + where + ", the engine " + stored.keys();
      }
      for (int row = 0; row < given.keys().size(); row++) {
        byte[] value = given.values().get(row);
        if (value != null && !Arrays.equals(value, stored.values().get(row))) {
          return "the cache has a wrong value for " + given.keys().get(row) + where;
        }
      }
      return null;
    });
  }

  private Rows stored(KeySpan span, Timestamp at) {
    Rows rows = new Rows(new ArrayList<>(), new ArrayList<>());
    try (ForwardCursor cursor = reader().cursor(KeySpans.of(span), at)) {
      while (cursor.advance()) {
        rows.keys().add(cursor.key());
        rows.values().add(cursor.value());
      }
    }
    return rows;
  }

  /// Returns a reader that uses no cache.
  private MvccReader reader() {
    return new MvccReader(engine, new IntentIndex());
  }

  private static String text(@Nullable Version version) {
    return version == null
        ? "no version"
        : "the version %s of %s, %s"
            .formatted(version.timestamp(), version.writer(), Arrays.toString(version.value()));
  }

  private void verify(Supplier<@Nullable String> comparison) {
    long before = ended.get();
    if (begun.get() != before) {
      return;
    }
    String difference = comparison.get();
    if (difference != null && begun.get() == before) {
      throw new AssertionError("a cache differs from the engine: " + difference);
    }
  }
}
