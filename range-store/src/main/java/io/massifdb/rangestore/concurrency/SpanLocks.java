package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.rangestore.concurrency.LockTable.Holder;
import io.massifdb.rangestore.concurrency.LockTable.Holding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The shared locks of a range that were too many to keep one by one (lock escalation, ADR 0128).
/// For each index and strength, a transaction has one span from its first locked key to its last.
///
/// A span blocks others at the keys in between too. Others may hold such keys from before, so a
/// span never lets its own transaction pass a holder. Not thread-safe.
public final class SpanLocks {
  private record Owner(TransactionId transaction, Key index, LockStrength strength) {}

  private record Extent(KeySpan span, Holding holding) {
    Extent with(Extent other) {
      Timestamp since = Timestamp.min(holding.since(), other.holding.since());
      return new Extent(span.hull(other.span), new Holding(holding.gateway(), false, since));
    }
  }

  private final Map<Owner, Extent> locks = new LinkedHashMap<>();

  SpanLocks() {}

  /// Returns the spans that stand for these shared locks.
  public static List<HeldLock> covering(List<HeldLock> shared) {
    SpanLocks spans = new SpanLocks();
    shared.forEach(lock -> spans.add(lock, Timestamp.ZERO));
    return spans.within(KeySpan.ALL);
  }

  void add(HeldLock lock, Timestamp since) {
    locks.merge(
        new Owner(lock.transaction(), Keys.indexPrefix(lock.key()), lock.strength()),
        new Extent(lock.span(), new Holding(lock.gateway(), false, since)),
        Extent::with);
  }

  boolean isEmpty() {
    return locks.isEmpty();
  }

  List<Holder> holdersOf(Key key) {
    if (locks.isEmpty()) {
      return List.of();
    }
    List<Holder> holders = new ArrayList<>();
    locks.forEach((owner, extent) -> {
      if (extent.span.contains(key)) {
        holders.add(new Holder(owner.transaction, owner.strength, extent.holding, null));
      }
    });
    return Collections.unmodifiableList(holders);
  }

  /// Whether a span of the transaction covers the key with at least this strength.
  boolean covers(TransactionId transaction, Key key, LockStrength strength) {
    return !locks.isEmpty()
        && holdersOf(key).stream()
            .anyMatch(it ->
                it.transaction().equals(transaction) && it.strength().compareTo(strength) >= 0);
  }

  /// Returns the parts of all locks that lie in the span.
  List<HeldLock> within(KeySpan span) {
    List<HeldLock> held = new ArrayList<>();
    locks.forEach((owner, extent) -> {
      KeySpan part = extent.span.intersect(span);
      if (part != null) {
        held.add(new HeldLock(owner.transaction, part, owner.strength, extent.holding.gateway()));
      }
    });
    return held;
  }

  /// Frees the keys of `freed` that lie at an end of the transaction's spans. Keys in the middle
  /// stay locked, because cutting spans would let their number grow without bound.
  ///
  /// @return whether any key was freed
  boolean drop(TransactionId transaction, KeySpan freed) {
    boolean any = false;
    for (Owner owner : List.copyOf(locks.keySet())) {
      if (owner.transaction.equals(transaction)) {
        any |= resize(owner, span -> without(span, freed));
      }
    }
    return any;
  }

  private static @Nullable KeySpan without(KeySpan span, KeySpan freed) {
    KeySpan left = span.before(freed.start());
    KeySpan right = span.from(freed.end());
    return left == null ? right : right == null ? left : span;
  }

  void retain(KeySpan kept) {
    for (Owner owner : List.copyOf(locks.keySet())) {
      var _ = resize(owner, kept::intersect);
    }
  }

  /// Returns whether the span has changed.
  private boolean resize(Owner owner, Function<KeySpan, @Nullable KeySpan> change) {
    Extent before = locks.get(owner);
    Extent after =
        locks.computeIfPresent(
            owner,
            (_, extent) -> {
              KeySpan span = change.apply(extent.span);
              return span == null ? null : new Extent(span, extent.holding);
            });
    return after == null || !after.equals(before);
  }

  void clear() {
    locks.clear();
  }
}
