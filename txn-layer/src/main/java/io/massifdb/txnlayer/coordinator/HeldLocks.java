package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.ReclaimedLock;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/// The row locks of a transaction, each with a step number, so that all locks taken after a step
/// can be released. Beyond a limit, locks stay until the transaction ends, and most of them are
/// [UnlistedLocks]. Confined to the transaction's thread, except [#addTo] and [#isOnlyLocked].
final class HeldLocks {

  private final TransactionState state;
  private final NavigableMap<Key, Grant> granted = new ConcurrentSkipListMap<>();

  /// All lock requests, since even a failed one may have locked any row of its span.
  private final List<Asked> asked = new ArrayList<>();

  /// The keys whose locks are being replaced by intents that are still in flight. They stay in key
  /// order, in which they leave [#granted] much faster.
  private final Set<Key> replaced = new LinkedHashSet<>();

  private final UnlistedLocks unlisted;

  private int grantsSinceSurplus;

  /// From this step on, the lists are incomplete.
  private volatile long fullSince = Long.MAX_VALUE;

  /// Whether a query waits for the answer to a request that locks several rows.
  private volatile boolean queryIsAsking;

  /// The locked rows that no statement has written or is about to write.
  private final Set<Key> unwritten = ConcurrentHashMap.newKeySet();

  /// The keys that were removed from [#unwritten], by step. A rollback to a savepoint restores
  /// them.
  private final NavigableMap<Long, Key> undoLog = new TreeMap<>();

  /// The rows that the running statement has locked and has yet to write, at READ COMMITTED.
  private final Set<Key> toWrite = new HashSet<>();

  /// A granted lock.
  ///
  /// @param explicit whether a query took this lock or a weaker one on the same key
  private record Grant(
      LockStrength strength, long step, Timestamp since, boolean explicit, @Nullable Grant weaker) {
    /// Only FOR SHARE takes this strength, whatever the kind of its statement.
    boolean wasForShare() {
      return strength == LockStrength.SHARED || (weaker != null && weaker.wasForShare());
    }
  }

  private record Asked(KeySpan span, LockStrength strength, long step) {}

  HeldLocks(TransactionState state) {
    this.state = state;
    this.unlisted = new UnlistedLocks(state);
  }

  void asked(KeySpan span, LockStrength strength) {
    long step = state.nextStep();
    if (lists(span.start(), step) && !(span.isPoint() && holds(span.start(), strength))) {
      asked.add(new Asked(span, strength, step));
    }
  }

  void granted(Key key, LockStrength strength) {
    long step = state.nextStep();
    boolean forWrite = strength.isExclusive() && !state.locksExplicitly;
    boolean first = false;
    boolean listed = lists(key, step) || listsBeyondLimit(key, strength);
    Grant weaker = listed ? granted.get(key) : null;
    if (listed && (weaker == null || weaker.strength.compareTo(strength) < 0)) {
      if (granted.isEmpty()) {
        state.gateway.registry().registerLocks(state.id(), this);
      }
      grantsSinceSurplus++;
      granted.put(
          key,
          new Grant(
              strength,
              step,
              weaker == null ? state.snapshot() : weaker.since,
              state.locksExplicitly || (weaker != null && weaker.explicit),
              weaker));
      first = weaker == null;
    } else if (!listed && mustLastUnlisted(key, strength)) {
      unlisted.add(key);
    }
    if (forWrite && (first || unwritten.contains(key))) {
      changes(key);
      if (state.isolation == IsolationLevel.READ_COMMITTED
          && toWrite.size() < TransactionState.EXACT_ROWS_MAX) {
        toWrite.add(key);
      }
    } else if (first && !isBuffered(key)) {
      unwritten.add(key);
    }
  }

  void statementEnded() {
    if (!toWrite.isEmpty() && !state.writeThrough.hasBegun()) {
      toWrite.stream()
          .filter(key -> granted.containsKey(key) && !isBuffered(key))
          .forEach(unwritten::add);
    }
    toWrite.clear();
  }

  void changes(Key key) {
    toWrite.remove(key);
    if (!unwritten.isEmpty() && unwritten.remove(key)) {
      undoLog.put(state.nextStep(), key);
    }
  }

  /// Encloses a request that may hold some rows while it waits for another. The gateway learns of
  /// those locks only with the answer, but it knows already that a query does not write their rows.
  Work.Scope askingForSeveral() {
    if (state.locksExplicitly) {
      state.gateway.registry().registerLocks(state.id(), this);
      queryIsAsking = true;
    }
    return () -> queryIsAsking = false;
  }

  boolean isOnlyLocked(Key key) {
    return (queryIsAsking && fullSince == Long.MAX_VALUE && !granted.containsKey(key))
        || unwritten.contains(key);
  }

  private boolean lists(Key key, long step) {
    if (Math.max(granted.size(), asked.size()) >= state.gateway.limits().listedLocksMax()) {
      fullSince = Math.min(fullSince, step);
    }
    return step < fullSince && TransactionState.isOfTable(key);
  }

  /// Whether the lock is of a kind that [#surplus] soon takes off the list again. A leaseholder
  /// grants only so many of them, so they must still become intents.
  private boolean listsBeyondLimit(Key key, LockStrength strength) {
    TransactionLimits limits = state.gateway.limits();
    return strength.isExclusive()
        && (state.locksExplicitly || state.isolation == IsolationLevel.READ_COMMITTED)
        && TransactionState.isOfTable(key)
        && granted.size() < limits.listedLocksMax() + 2 * limits.locksInMemoryMax();
  }

  private boolean mustLastUnlisted(Key key, LockStrength strength) {
    return (strength.isShared() || state.locksExplicitly)
        && TransactionState.isOfTable(key)
        && !holds(key, strength);
  }

  boolean holds(Key key, LockStrength strength) {
    Grant grant = granted.get(key);
    return grant != null && grant.strength.compareTo(strength) >= 0;
  }

  void addTo(List<ReclaimedLock> locks, TransactionId id, KeySpan span) {
    unlisted.reclaimed(span);
    granted
        .subMap(span.start(), span.end())
        .entrySet()
        .forEach(it ->
            locks.add(
                new ReclaimedLock(
                    id,
                    state.gateway.self(),
                    it.getKey(),
                    it.getValue().strength,
                    it.getValue().since)));
  }

  /// Returns the locks that the commit must confirm, each with the timestamp since which it is
  /// held. These are the locks that were not taken merely to write their rows. The application may
  /// use them to protect data that nothing else validates.
  Map<Key, Timestamp> toConfirm() {
    Map<Key, Timestamp> locks = new LinkedHashMap<>();
    granted.forEach((key, grant) -> {
      if (mustLast(key, grant)) {
        locks.put(key, grant.since);
      }
    });
    return locks;
  }

  private boolean mustLast(Key key, Grant grant) {
    return grant.explicit
        || grant.wasForShare()
        || (grant.strength != LockStrength.KEY_SHARED && isGuardedAtPresent(key));
  }

  private boolean isGuardedAtPresent(Key key) {
    return state.isolation == IsolationLevel.READ_COMMITTED && state.guards.has(key);
  }

  /// Returns the requests that confirm the locks on unwritten rows. A write confirms its own lock.
  List<Request> confirmations() {
    List<Request> requests = new ArrayList<>();
    toConfirm()
        .forEach((key, since) -> {
          if (!isBuffered(key)) {
            requests.add(
                new Request.Refresh(KeySpan.of(key), since, since, /* ofLock= */ true, false));
          }
        });
    return requests;
  }

  /// Whether the commit must confirm locks that no write confirms.
  boolean needConfirmation() {
    return !unlisted.isEmpty() || !confirmations().isEmpty();
  }

  /// Throws if a lock that [#confirmations] leaves out may have been lost.
  void confirmUnlisted() {
    unlisted.confirm();
  }

  private boolean isBuffered(Key key) {
    return state.buffer.visible(key, Integer.MAX_VALUE) != null;
  }

  boolean areMany() {
    return Math.min(grantsSinceSurplus, granted.size())
        >= state.gateway.limits().locksInMemoryMax();
  }

  /// Returns the locks to replace by lock-only intents. Only exclusive locks qualify, because an
  /// intent cannot be shared. Above READ COMMITTED the rows of a large write are left to
  /// validation, which takes half as many commands.
  List<Request.Lock> surplus() {
    grantsSinceSurplus = 0;
    List<Request.Lock> locks = new ArrayList<>();
    granted.forEach((key, grant) -> {
      if (grant.strength.isExclusive()
          && (grant.explicit || isGuardedAtPresent(key))
          && !isBuffered(key)) {
        locks.add(
            new Request.Lock(key, state.guards.validAt(key), grant.explicit ? grant.since : null));
      }
    });
    return locks;
  }

  /// Drops the locks and guards of keys that are about to get intents. Returns the locks that the
  /// writes must confirm.
  Map<Key, Timestamp> handToIntents(List<WriteBuffer.Write> writes, List<Request.Lock> locks) {
    Map<Key, Timestamp> lockedSince = new HashMap<>();
    for (WriteBuffer.Write write : writes) {
      Grant grant = granted.get(write.key());
      if (grant != null) {
        if (mustLast(write.key(), grant)) {
          lockedSince.put(write.key(), grant.since);
        }
        handToIntent(write.key(), write.readAt());
      }
    }
    locks.forEach(lock -> handToIntent(lock.key(), lock.readAt()));
    return lockedSince;
  }

  private void handToIntent(Key key, @Nullable Timestamp readAt) {
    state.guards.handToIntent(key, readAt);
    replaced.add(key);
  }

  /// Forgets the locks whose intents are now in place. Until now a new leaseholder had to be able
  /// to reclaim them.
  void intentsWritten() {
    if (!replaced.isEmpty()) {
      replaced.forEach(granted::remove);
      replaced.forEach(unwritten::remove);
      undoLog.values().removeIf(replaced::contains);
      asked.removeIf(it -> it.span.isPoint() && replaced.contains(it.span.start()));
      replaced.clear();
    }
  }

  /// Releases or weakens locks until those of the given step remain.
  void releaseSince(long step) {
    Set<Request> releases = new LinkedHashSet<>();
    while (!asked.isEmpty() && asked.getLast().step > step) {
      undo(asked.removeLast(), step, releases);
    }
    Map<Long, Key> undone = undoLog.tailMap(step, false);
    undone.values().stream().filter(granted::containsKey).forEach(unwritten::add);
    undone.clear();
    if (fullSince > step) {
      fullSince = Long.MAX_VALUE;
      unlisted.clear();
    }
    send(releases);
  }

  private void undo(Asked request, long step, Set<Request> releases) {
    KeySpan span = request.span;
    Key from = span.start();
    for (Key key : List.copyOf(granted.subMap(from, span.end()).keySet())) {
      Grant kept = revert(key, step);
      if (kept == null) {
        continue;
      }
      if (from.compareTo(key) < 0) {
        releases.add(release(new KeySpan(from, key)));
      }
      from = key.next();
      if (kept.strength.compareTo(request.strength) < 0) {
        releases.add(new Request.ReleaseLocks(KeySpan.of(key), true, kept.strength));
      }
    }
    if (from.compareTo(span.end()) < 0) {
      releases.add(release(new KeySpan(from, span.end())));
    }
  }

  /// Reverts the key's entry to the given step, and returns the grant that remains.
  private @Nullable Grant revert(Key key, long step) {
    Grant grant = granted.get(key);
    while (grant != null && grant.step > step) {
      state.lockedRows.forget(key);
      grant = grant.weaker;
    }
    if (grant == null) {
      granted.remove(key);
      unwritten.remove(key);
    } else {
      granted.put(key, grant);
    }
    return grant;
  }

  /// Releases the locks and guards of those keys that were not locked at the step.
  void releaseNew(List<Key> keys, long step) {
    Set<Request> releases = new LinkedHashSet<>();
    for (Key key : keys) {
      Grant grant = granted.get(key);
      if (grant == null
          || grant.step <= step
          || grant.weaker != null
          || fullSince != Long.MAX_VALUE) {
        continue;
      }
      var _ = revert(key, step);
      state.guards.forget(key, step);
      if (!state.ahead.hasLocked(key)) {
        releases.add(release(KeySpan.of(key)));
      } else {
        state.locked.remove(key, KeySpan.of(key));
      }
    }
    send(releases);
  }

  /// Releases the NO KEY UPDATE locks that were taken after the step on rows that are still
  /// unwritten.
  void withdraw(List<Key> keys, long step) {
    Set<Request> releases = new LinkedHashSet<>();
    for (Key key : keys) {
      Grant grant = granted.get(key);
      if (grant != null
          && grant.step > step
          && grant.strength == LockStrength.NO_KEY_EXCLUSIVE
          && fullSince == Long.MAX_VALUE
          && !isBuffered(key)
          && !state.writeThrough.mayHaveFlushed(key)) {
        Grant kept = revert(key, grant.step - 1);
        state.guards.forget(key, step);
        releases.add(
            new Request.ReleaseLocks(
                KeySpan.of(key), true, kept == null ? LockStrength.NONE : kept.strength));
      }
    }
    send(releases);
  }

  private void send(Set<Request> releases) {
    if (!releases.isEmpty()) {
      state.gateway.cleanup().releaseSomeLocks(state.lastHeader(), List.copyOf(releases));
    }
  }

  static Request release(KeySpan span) {
    return new Request.ReleaseLocks(span, true, LockStrength.NONE);
  }
}
