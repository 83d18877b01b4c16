package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.KeyLock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The predicate locks of a range, which make writes wait for the transactions whose reads they
/// would invalidate (ADR 0179). Nothing relies on them, so the oldest make room for new ones.
/// Thread-safe; futures are completed outside of `mutex`.
public final class PredicateTable {
  /// Each write to the range looks at all locks.
  private static final int HOLDERS_MAX = 64;

  private static final int HELD_MAX = 1_024;

  private final ReentrantLock mutex = new ReentrantLock();
  private final SequencedMap<TransactionId, Held> held = new LinkedHashMap<>();
  private final List<KeyLock> waits = new ArrayList<>();

  /// Spares the writes of most ranges the mutex.
  private volatile boolean isEmpty = true;

  /// @param released is completed when the transaction's locks in the range are gone
  public record Holder(
      TransactionId transaction, NodeId gateway, CompletableFuture<Void> released) {}

  /// @param filter null if every write in the span counts
  public record Lock(Holder holder, KeySpan span, @Nullable ScanFilter filter) {}

  private record Held(Holder holder, SequencedSet<Lock> locks) {}

  /// A write that waits for a holder.
  public record Wait(Key key, Holder holder) {}

  public void lock(TransactionHeader header, KeySpan span, @Nullable ScanFilter filter) {
    Held evicted = null;
    mutex.lock();
    try {
      Held own =
          held.computeIfAbsent(
              header.id(),
              id ->
                  new Held(
                      new Holder(id, header.gateway(), new CompletableFuture<>()),
                      new LinkedHashSet<>()));
      own.locks.add(new Lock(own.holder, span, filter));
      if (own.locks.size() > HELD_MAX) {
        own.locks.removeFirst();
      }
      if (held.size() > HOLDERS_MAX) {
        evicted = held.pollFirstEntry().getValue();
      }
      isEmpty = false;
    } finally {
      mutex.unlock();
    }
    wake(evicted);
  }

  /// Returns the locks that may make the transaction's writes wait. One that has locks here itself
  /// waits only for older ones, so that no two wait for each other.
  public List<Lock> before(TransactionId writer) {
    if (isEmpty) {
      return List.of();
    }
    mutex.lock();
    try {
      boolean holds = held.containsKey(writer);
      return held.values().stream()
          .filter(it -> !holds || it.holder.transaction.compareTo(writer) < 0)
          .flatMap(it -> it.locks.stream())
          .toList();
    } finally {
      mutex.unlock();
    }
  }

  public void release(TransactionId transaction) {
    if (isEmpty) {
      return;
    }
    Held released;
    mutex.lock();
    try {
      released = held.remove(transaction);
      isEmpty = held.isEmpty();
    } finally {
      mutex.unlock();
    }
    wake(released);
  }

  void clear() {
    List<Held> released;
    mutex.lock();
    try {
      released = List.copyOf(held.values());
      held.clear();
      isEmpty = true;
    } finally {
      mutex.unlock();
    }
    released.forEach(PredicateTable::wake);
  }

  private static void wake(@Nullable Held released) {
    if (released != null) {
      released.holder.released.complete(null);
    }
  }

  /// Shows the wait to operators until [#waitEnded].
  public void waitBegan(KeyLock wait) {
    guarded(() -> waits.add(wait));
  }

  public void waitEnded(KeyLock wait) {
    guarded(() -> waits.remove(wait));
  }

  void addWaiting(List<KeyLock> into) {
    guarded(() -> into.addAll(waits));
  }

  private void guarded(Runnable work) {
    mutex.lock();
    try {
      work.run();
    } finally {
      mutex.unlock();
    }
  }
}
