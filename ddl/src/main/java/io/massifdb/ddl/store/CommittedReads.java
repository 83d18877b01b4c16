package io.massifdb.ddl.store;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// For each object, the last commit whose DDL read it. That commit may have created a dependent of
/// the object, which a transaction on an older catalog does not see. Thread-safe.
final class CommittedReads {
  private final Map<Long, Long> lastRead = new ConcurrentHashMap<>();

  /// The reads of commits up to this version are not known.
  private final AtomicLong unknownUpTo = new AtomicLong();

  void add(CatalogLog.Entry entry) {
    entry.read().forEach(id -> lastRead.merge(id, entry.version(), Math::max));
    // A write already conflicts with the same transactions, and entries of dropped objects must not
    // pile up.
    entry
        .written()
        .forEach(key ->
            lastRead.computeIfPresent(
                CatalogKeys.idOf(key), (_, version) -> version < entry.version() ? null : version));
  }

  /// Records that the catalog was loaded at this version without its log.
  void unknownUpTo(long version) {
    unknownUpTo.accumulateAndGet(version, Math::max);
  }

  boolean mayHaveReadAfter(long id, long version) {
    return unknownUpTo.get() > version || lastRead.getOrDefault(id, 0L) > version;
  }
}
