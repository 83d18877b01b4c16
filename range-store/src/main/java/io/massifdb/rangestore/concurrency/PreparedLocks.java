package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.TransactionId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A leaseholder's index of its range's [PreparedLock]s. A lock enters before its command is
/// proposed, and leaves after its removal is applied, so the index never lacks a stored one. Not
/// thread-safe.
final class PreparedLocks {
  private final Map<TransactionId, Set<PreparedLock>> byTransaction = new LinkedHashMap<>();

  /// The locks that cover the keys from each entry to the next.
  private final TreeMap<Key, List<PreparedLock>> stretches = new TreeMap<>();

  boolean isEmpty() {
    return byTransaction.isEmpty();
  }

  List<PreparedLock> over(Key key) {
    Map.Entry<Key, List<PreparedLock>> stretch = stretches.floorEntry(key);
    return stretch == null ? List.of() : stretch.getValue();
  }

  List<PreparedLock> of(TransactionId transaction, int limit) {
    Set<PreparedLock> locks = byTransaction.get(transaction);
    return locks == null ? List.of() : locks.stream().limit(limit).toList();
  }

  Stream<PreparedLock> all() {
    return byTransaction.values().stream().flatMap(Set::stream);
  }

  /// Returns one lock of each transaction.
  List<PreparedLock> samples() {
    return byTransaction.values().stream().map(it -> it.iterator().next()).toList();
  }

  void add(PreparedLock lock) {
    if (byTransaction.computeIfAbsent(lock.transaction(), _ -> new LinkedHashSet<>()).add(lock)) {
      change(lock.span(), locks -> locks.add(lock));
    }
  }

  void remove(PreparedLock lock) {
    Set<PreparedLock> own = byTransaction.get(lock.transaction());
    if (own != null && own.remove(lock)) {
      change(lock.span(), locks -> locks.remove(lock));
      if (own.isEmpty()) {
        byTransaction.remove(lock.transaction());
      }
    }
  }

  private void change(KeySpan span, Consumer<List<PreparedLock>> change) {
    List<Key> ends = List.of(span.start(), span.end());
    ends.forEach(end -> stretches.putIfAbsent(end, new ArrayList<>(over(end))));
    stretches.subMap(span.start(), span.end()).values().forEach(change);
    for (Key end : ends) {
      Map.Entry<Key, List<PreparedLock>> before = stretches.lowerEntry(end);
      if (over(end).equals(before == null ? List.of() : before.getValue())) {
        stretches.remove(end);
      }
    }
  }

  void replaceAll(List<PreparedLock> locks) {
    byTransaction.clear();
    stretches.clear();
    locks.forEach(this::add);
  }

  /// Cuts the locks as a split has cut the stored ones.
  void retain(KeySpan kept) {
    replaceAll(
        all()
            .flatMap(lock -> Stream.ofNullable(lock.span().intersect(kept)).map(lock::over))
            .toList());
  }
}
