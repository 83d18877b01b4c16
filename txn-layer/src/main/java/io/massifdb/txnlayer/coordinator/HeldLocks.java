package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.ReclaimedLock;
import io.massifdb.txnlayer.IsolationLevel;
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

/**
 * The row locks of a transaction in the order of their steps, so that it can give back those since
 * a step. Beyond a limit, locks are not listed and stay to the end. Confined to the transaction's
 * thread, except {@link #addTo} and {@link #isOnlyLocked}.
 */
final class HeldLocks {

  private final TransactionState state;
  private final NavigableMap<Key, Grant> granted = new ConcurrentSkipListMap<>();

  /** A request that failed may have locked any row of its span. */
  private final List<Asked> asked = new ArrayList<>();

  /** The keys whose intents are on their way. */
  private final Set<Key> replaced = new HashSet<>();

  private int grantsSinceSurplus;

  /** From this step on, the lists are incomplete. */
  private long fullSince = Long.MAX_VALUE;

  /** The locked rows that no statement has written or is about to write. */
  private final Set<Key> unwritten = ConcurrentHashMap.newKeySet();

  /** The keys that have left {@link #unwritten}, by their steps. A savepoint brings them back. */
  private final NavigableMap<Long, Key> undoLog = new TreeMap<>();

  /** The rows that the running statement has locked and has yet to write, at READ COMMITTED. */
  private final Set<Key> toWrite = new HashSet<>();

  /** {@code explicit}: a query has taken this lock, or a weaker one. */
  private record Grant(
      LockStrength strength,
      long step,
      Timestamp since,
      boolean explicit,
      @Nullable Grant weaker) {}

  private record Asked(KeySpan span, LockStrength strength, long step) {}

  HeldLocks(TransactionState state) {
    this.state = state;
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
    if (lists(key, step) && !holds(key, strength)) {
      if (granted.isEmpty()) {
        state.gateway.registry().registerLocks(state.id(), this);
      }
      grantsSinceSurplus++;
      Grant weaker = granted.get(key);
      granted.put(
          key,
          new Grant(
              strength,
              step,
              weaker == null ? state.snapshot() : weaker.since,
              state.locksExplicitly || (weaker != null && weaker.explicit),
              weaker));
      first = weaker == null;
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

  boolean isOnlyLocked(Key key) {
    return unwritten.contains(key);
  }

  private boolean lists(Key key, long step) {
    if (Math.max(granted.size(), asked.size()) >= TransactionState.EXACT_ROWS_MAX) {
      fullSince = Math.min(fullSince, step);
    }
    return step < fullSince && TransactionState.isOfTable(key);
  }

  boolean holds(Key key, LockStrength strength) {
    Grant grant = granted.get(key);
    return grant != null && grant.strength.compareTo(strength) >= 0;
  }

  void addTo(List<ReclaimedLock> locks, TransactionId id, KeySpan span) {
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

  /**
   * The locks that must last until the commit, and since when they are held: those that were not
   * merely taken to write their rows. They may protect anything, which nothing else validates.
   */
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
    return state.confirmsLocks
        && (grant.explicit
            || (grant.strength != LockStrength.KEY_SHARED && isGuardedAtPresent(key)));
  }

  private boolean isGuardedAtPresent(Key key) {
    return state.isolation == IsolationLevel.READ_COMMITTED && state.guards.has(key);
  }

  /** Asks whether the locks of unwritten rows have lasted. A write asks for itself. */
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

  private boolean isBuffered(Key key) {
    return state.buffer.visible(key, Integer.MAX_VALUE) != null;
  }

  boolean areMany() {
    return Math.min(grantsSinceSurplus, granted.size())
        >= state.gateway.limits().locksInMemoryMax();
  }

  /**
   * The locks that intents should replace. An intent cannot be shared. The higher levels leave the
   * rows of a large write to its validation, which costs half the commands.
   */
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

  /**
   * Forgets the locks and guards of keys that get intents. Returns what the writes must confirm.
   */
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

  /** The intents are in place. Until now a new leaseholder had to be told of their locks. */
  void intentsAreLaid() {
    if (!replaced.isEmpty()) {
      replaced.forEach(granted::remove);
      replaced.forEach(unwritten::remove);
      undoLog.values().removeIf(replaced::contains);
      asked.removeIf(it -> it.span.isPoint() && replaced.contains(it.span.start()));
      replaced.clear();
    }
  }

  /** Returns to the locks that were held at the step. */
  void giveBackSince(long step) {
    Set<Request> releases = new LinkedHashSet<>();
    while (!asked.isEmpty() && asked.getLast().step > step) {
      undo(asked.removeLast(), step, releases);
    }
    Map<Long, Key> undone = undoLog.tailMap(step, false);
    undone.values().stream().filter(granted::containsKey).forEach(unwritten::add);
    undone.clear();
    if (fullSince > step) {
      fullSince = Long.MAX_VALUE;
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
      if (state.hasConditionalLocks && kept.strength.compareTo(request.strength) < 0) {
        releases.add(new Request.ReleaseLocks(KeySpan.of(key), true, kept.strength));
      }
    }
    if (from.compareTo(span.end()) < 0) {
      releases.add(release(new KeySpan(from, span.end())));
    }
  }

  /** Returns what was held at the step. */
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

  /** Gives back the locks on those of the keys that had none at the step, with their guards. */
  void giveBack(List<Key> keys, long step) {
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

  /** Takes back the locks for an update that unwritten rows got after the step. */
  void withdraw(List<Key> keys, long step) {
    Set<Request> releases = new LinkedHashSet<>();
    for (Key key : keys) {
      Grant grant = granted.get(key);
      if (grant != null
          && grant.step > step
          && grant.strength == LockStrength.NO_KEY_EXCLUSIVE
          && fullSince == Long.MAX_VALUE
          && !isBuffered(key)
          && !state.writeThrough.mayHaveLaid(key)) {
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
      state.gateway.cleanup().giveBackLocks(state.lastHeader(), List.copyOf(releases));
    }
  }

  static Request release(KeySpan span) {
    return new Request.ReleaseLocks(span, true, LockStrength.NONE);
  }
}
