package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.rangestore.intents.Intent;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Orders the requests to one range. Latches last for an evaluation, locks last for a transaction,
/// and requests queue behind locks and intents. A request takes its latches and looks for
/// conflicting locks and intents. It releases the latches before it waits for one.
///
/// This class adds blocking to [LatchTable] and [LockTable]. Thread-safe: `mutex` guards the state,
/// and futures are completed outside of it.
public final class ConcurrencyControl {
  private final ReentrantLock mutex = new ReentrantLock();
  private final LatchTable latches = new LatchTable();
  private final LockTable locks;
  private final PredicateTable predicates = new PredicateTable();
  private final Map<LatchTable.Latches, CompletableFuture<Void>> latchWaits = new HashMap<>();
  private final Map<LockTable.Waiter, CompletableFuture<Void>> lockWaits = new LinkedHashMap<>();
  private final Clock clock;

  /// Spares the writes of other ranges a look at the prepared locks.
  private volatile boolean hasPrepared;

  public ConcurrencyControl(Clock clock, LockBudget budget) {
    this.clock = clock;
    locks = new LockTable(budget);
  }

  public PredicateTable predicates() {
    return predicates;
  }

  /// Held latches, which must be released exactly once.
  public final class Guard {
    private final LatchTable.Latches held;

    private Guard(LatchTable.Latches held) {
      this.held = held;
    }

    /// May be called from any thread; never blocks for long.
    public void release() {
      complete(() -> wakeLatches(latches.release(held)));
    }
  }

  /// A place in the queue of a key.
  public final class LockWait {
    private final LockTable.Waiter waiter;
    private final CompletableFuture<Void> granted;

    private LockWait(LockTable.Waiter waiter, CompletableFuture<Void> granted) {
      this.waiter = waiter;
      this.granted = granted;
    }

    /// Returns true if the wait ended within the timeout. A requested lock is then held.
    public boolean await(Duration timeout) throws InterruptedException {
      return clock.await(granted, timeout);
    }

    /// Ends the wait; a lock that was granted meanwhile stays.
    public void cancel() {
      complete(() -> {
        lockWaits.remove(waiter);
        return wakeWaiters(locks.cancel(waiter));
      });
    }

    /// Null when the wait is over.
    public @Nullable QueuePlace place() {
      mutex.lock();
      try {
        return locks.placeOf(waiter);
      } finally {
        mutex.unlock();
      }
    }

    /// The transactions that hold the key and must end first.
    public List<TransactionId> holders() {
      mutex.lock();
      try {
        return locks.holdersBefore(waiter).stream().map(LockTable.Holder::transaction).toList();
      } finally {
        mutex.unlock();
      }
    }

    public List<Blocker> blockers() {
      mutex.lock();
      try {
        return locks.blockersOf(waiter).stream().map(ConcurrencyControl::blocker).toList();
      } finally {
        mutex.unlock();
      }
    }
  }

  /// A transaction that blocks a waiter: a lock holder or an earlier waiter (with its gateway), or
  /// an intent's owner.
  public record Blocker(
      TransactionId transaction,
      @Nullable NodeId gateway,
      @Nullable Intent intent,
      boolean speculative) {}

  private static Blocker blocker(LockTable.Holder holder) {
    LockTable.Holding holding = holder.holding();
    return new Blocker(
        holder.transaction(),
        holding == null ? null : holding.gateway(),
        holder.intent(),
        holder.strength().isSpeculative());
  }

  /// Takes all latches, or returns null after the timeout.
  public @Nullable Guard acquire(List<LatchSpan> spans, Duration timeout)
      throws InterruptedException {
    LatchTable.Latches wanted;
    CompletableFuture<Void> granted;
    mutex.lock();
    try {
      wanted = latches.acquire(spans);
      if (wanted.isGranted()) {
        return new Guard(wanted);
      }
      granted = new CompletableFuture<>();
      latchWaits.put(wanted, granted);
    } finally {
      mutex.unlock();
    }
    boolean done = false;
    try {
      done = clock.await(granted, timeout);
      return done ? new Guard(wanted) : null;
    } finally {
      if (!done) {
        complete(() -> {
          latchWaits.remove(wanted);
          return wakeLatches(latches.release(wanted));
        });
      }
    }
  }

  public @Nullable Guard tryAcquire(LatchSpan span) {
    mutex.lock();
    try {
      LatchTable.Latches wanted = latches.acquire(List.of(span));
      if (wanted.isGranted()) {
        return new Guard(wanted);
      }
      var _ = latches.release(wanted);
      return null;
    } finally {
      mutex.unlock();
    }
  }

  /// The first of the keys at which the transaction would have to wait for a lock, or null.
  public @Nullable Key firstBlocked(
      TransactionId transaction, List<Key> keys, LockStrength strength) {
    mutex.lock();
    try {
      if (locks.isEmpty()) {
        return null;
      }
      for (Key key : keys) {
        if (locks.isBlocked(transaction, key, strength)) {
          return key;
        }
      }
      return null;
    } finally {
      mutex.unlock();
    }
  }

  /// Returns those of the ascending keys at which a deletion would wait for a lock of any kind.
  public Set<Key> blockingDeletion(TransactionId transaction, List<Key> keys) {
    Set<Key> found = new HashSet<>();
    for (PredicateTable.Lock lock : predicates.before(transaction)) {
      if (!keys.isEmpty()
          && lock.span().overlaps(new KeySpan(keys.getFirst(), keys.getLast().next()))) {
        return Set.copyOf(keys);
      }
    }
    mutex.lock();
    try {
      for (int i = 0; i < keys.size() && !locks.isEmpty(); i++) {
        Key key = keys.get(i);
        if (locks.isBlocked(transaction, key, LockStrength.EXCLUSIVE)
            || locks.isSpeculatedOn(transaction, key)) {
          found.add(key);
        }
      }
      return Set.copyOf(found);
    } finally {
      mutex.unlock();
    }
  }

  /// The first of the keys that only others hold, or wait for, with a speculative lock; or null.
  public @Nullable Key firstSpeculatedOn(TransactionId transaction, List<Key> keys) {
    mutex.lock();
    try {
      for (Key key : keys) {
        if (locks.isSpeculatedOn(transaction, key)) {
          return key;
        }
      }
      return null;
    } finally {
      mutex.unlock();
    }
  }

  /// Revokes the holders' locks if all of them are speculative.
  public void dropSpeculative(Key key, List<QueuePlace.Holder> holders) {
    if (holders.stream().anyMatch(holder -> !holder.strength().isSpeculative())) {
      return;
    }
    for (QueuePlace.Holder holder : holders) {
      complete(() -> wakeWaiters(locks.dropSpeculative(holder.transaction(), key)));
    }
  }

  /// Returns the transactions that would block a lock on the key.
  public List<Blocker> blockers(TransactionId transaction, Key key, LockStrength strength) {
    mutex.lock();
    try {
      return locks.blockersOf(transaction, key, strength).stream()
          .map(ConcurrencyControl::blocker)
          .toList();
    } finally {
      mutex.unlock();
    }
  }

  public boolean hasWaiters(Key key) {
    mutex.lock();
    try {
      return locks.hasWaiters(key);
    } finally {
      mutex.unlock();
    }
  }

  public boolean isHeldSince(TransactionId transaction, Key key, Timestamp since) {
    mutex.lock();
    try {
      return locks.isHeldSince(transaction, key, since);
    } finally {
      mutex.unlock();
    }
  }

  /// Locks the key if that needs no wait.
  public boolean tryLock(TransactionHeader header, Key key, LockStrength strength) {
    mutex.lock();
    try {
      return locks.tryAcquire(
          new LockTable.Claim(
              header.id(),
              key,
              strength,
              new LockTable.Holding(header.gateway(), false, header.readTimestamp())));
    } finally {
      mutex.unlock();
    }
  }

  /// Joins the queue of a key. A `scoped` lock is dropped by [#releaseScoped] when the request
  /// ends. See [LockTable#enqueue] for `onlyLooks`.
  public LockWait enqueue(
      TransactionId transaction,
      NodeId gateway,
      Key key,
      LockStrength strength,
      boolean scoped,
      boolean onlyLooks) {
    LockTable.Claim claim =
        new LockTable.Claim(transaction, key, strength, new LockTable.Holding(gateway, scoped));
    mutex.lock();
    try {
      LockTable.Waiter waiter = locks.enqueue(claim, onlyLooks);
      CompletableFuture<Void> granted = new CompletableFuture<>();
      if (waiter.isGranted()) {
        granted.complete(null);
      } else {
        waiter.sinceMillis = clock.wallMillis();
        lockWaits.put(waiter, granted);
      }
      return new LockWait(waiter, granted);
    } finally {
      mutex.unlock();
    }
  }

  /// Registers an intent that a request is about to wait for. Its key must be latched.
  public void intentFound(Key key, Intent intent) {
    complete(() -> wakeWaiters(locks.intentFound(key, intent)));
  }

  /// Called when the transaction has written intents at these keys, which replace its locks there.
  public void intentsWritten(TransactionId transaction, List<Key> keys) {
    mutex.lock();
    try {
      locks.intentsWritten(transaction, keys);
    } finally {
      mutex.unlock();
    }
  }

  /// Drops the locks of the transaction, and wakes those who wait for its intents.
  public void committed(TransactionId transaction) {
    complete(() -> wakeWaiters(locks.committed(transaction)));
    predicates.release(transaction);
  }

  /// Returns the keys in the span whose intents were registered by [#intentFound].
  public List<Key> awaitedIntents(KeySpan span) {
    mutex.lock();
    try {
      return locks.awaitedIntents(span);
    } finally {
      mutex.unlock();
    }
  }

  /// Called when the key's intent was resolved.
  public void intentGone(Key key) {
    complete(() -> wakeWaiters(locks.intentGone(key)));
  }

  public void release(TransactionId transaction, KeySpan span) {
    complete(() -> wakeWaiters(locks.release(transaction, span, false)));
    predicates.release(transaction);
  }

  /// Drops or downgrades the locks of a transaction that continues and may take others.
  public void downgrade(TransactionId transaction, KeySpan span, LockStrength kept) {
    complete(() ->
        wakeWaiters(
            kept == LockStrength.NONE
                ? locks.drop(transaction, span)
                : locks.weaken(transaction, span, kept)));
  }

  /// Drops a lock that was held only for a request that has ended.
  public void releaseScoped(TransactionId transaction, Key key) {
    complete(() -> wakeWaiters(locks.release(transaction, KeySpan.of(key), true)));
  }

  /// Forgets all locks and wakes all waiters, when the lease is lost.
  public void clearLocks() {
    complete(() -> wakeWaiters(locks.clear()));
    predicates.clear();
  }

  /// Starts a lease: discards the locks of earlier leases, and takes on those that the previous
  /// leaseholder handed over.
  public void beginLease(List<HeldLock> inherited, List<PreparedLock> stored) {
    complete(() -> {
      Set<CompletableFuture<Void>> woken = wakeWaiters(locks.clear());
      locks.prepared.replaceAll(stored);
      hasPrepared = !stored.isEmpty();
      locks.inherit(inherited);
      return woken;
    });
  }

  /// Returns the locks in the span, for handing over to another range or leaseholder.
  public List<HeldLock> heldLocks(KeySpan span) {
    mutex.lock();
    try {
      return locks.held(span);
    } finally {
      mutex.unlock();
    }
  }

  /// Takes on the locks of a range that was merged into this one.
  public void inheritLocks(List<HeldLock> inherited) {
    mutex.lock();
    try {
      locks.inherit(inherited);
    } finally {
      mutex.unlock();
    }
  }

  /// Adds locks that a command is about to store, or that a merge has brought.
  public void addPrepared(List<PreparedLock> added) {
    mutex.lock();
    try {
      added.forEach(locks.prepared::add);
      hasPrepared = !locks.prepared.isEmpty();
    } finally {
      mutex.unlock();
    }
  }

  /// Drops locks that a command has removed.
  public void removePrepared(List<PreparedLock> removed) {
    complete(() -> {
      List<LockTable.Waiter> granted = locks.removePrepared(removed);
      hasPrepared = !locks.prepared.isEmpty();
      return wakeWaiters(granted);
    });
  }

  public boolean hasPrepared() {
    return hasPrepared;
  }

  public List<PreparedLock> preparedOf(TransactionId transaction, int limit) {
    return readPrepared(() -> locks.prepared.of(transaction, limit));
  }

  /// Returns one prepared lock of each transaction that has any.
  public List<PreparedLock> preparedSamples() {
    return readPrepared(locks.prepared::samples);
  }

  public boolean isBlockedByPrepared(TransactionId transaction, Key key, LockStrength strength) {
    return !readPrepared(() -> locks.preparedBlockers(transaction, key, strength)).isEmpty();
  }

  private <T> List<T> readPrepared(Supplier<List<T>> read) {
    if (!hasPrepared) {
      return List.of();
    }
    mutex.lock();
    try {
      return read.get();
    } finally {
      mutex.unlock();
    }
  }

  /// After a split, drops the locks outside the span and wakes their waiters.
  public void retainLocks(KeySpan span) {
    complete(() -> wakeWaiters(locks.retain(span)));
  }

  private void complete(Supplier<Set<CompletableFuture<Void>>> change) {
    Set<CompletableFuture<Void>> woken;
    mutex.lock();
    try {
      woken = change.get();
    } finally {
      mutex.unlock();
    }
    woken.forEach(future -> future.complete(null));
  }

  private Set<CompletableFuture<Void>> wakeLatches(List<LatchTable.Latches> granted) {
    return take(latchWaits, granted);
  }

  private Set<CompletableFuture<Void>> wakeWaiters(List<LockTable.Waiter> granted) {
    return take(lockWaits, granted);
  }

  @SuppressWarnings("UndefinedEquals") // tells futures apart by identity
  private static <K> Set<CompletableFuture<Void>> take(
      Map<K, CompletableFuture<Void>> waits, List<K> granted) {
    Set<CompletableFuture<Void>> woken = new LinkedHashSet<>();
    for (K one : granted) {
      CompletableFuture<Void> future = waits.remove(one);
      if (future != null) {
        woken.add(future);
      }
    }
    return woken;
  }

  public boolean isIdle() {
    mutex.lock();
    try {
      return locks.isEmpty() && lockWaits.isEmpty() && latchWaits.isEmpty();
    } finally {
      mutex.unlock();
    }
  }

  /// Adds each lock wait, with its blockers.
  public void addWaiting(List<KeyLock> into) {
    predicates.addWaiting(into);
    mutex.lock();
    try {
      for (LockTable.Waiter waiter : lockWaits.keySet()) {
        LockTable.Claim claim = waiter.claim;
        List<TransactionId> blockers =
            locks.blockersOf(waiter).stream()
                .map(LockTable.Holder::transaction)
                .distinct()
                .toList();
        if (!blockers.isEmpty()) {
          into.add(
              new KeyLock(
                  claim.transaction(),
                  claim.key(),
                  claim.strength(),
                  blockers,
                  waiter.sinceMillis));
        }
      }
    } finally {
      mutex.unlock();
    }
  }

  /// Adds the held locks in key order, until the list has `limit` entries.
  public void addHeld(List<KeyLock> into, int limit) {
    mutex.lock();
    try {
      locks.addHeld(into, limit);
    } finally {
      mutex.unlock();
    }
  }

  /// Returns the number of queued lock waiters, for the console.
  public int waiters() {
    mutex.lock();
    try {
      return lockWaits.size();
    } finally {
      mutex.unlock();
    }
  }
}
