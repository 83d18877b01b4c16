package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.ConfirmedLock;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.ReclaimedLock;
import io.massifdb.txnlayer.TransactionLimits;
import io.massifdb.txnlayer.footprint.LockedSpans;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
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
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Owns the row locks of a transaction. Each has a step number, so that all locks taken after a
/// step can be released. Beyond a limit, locks stay until the transaction ends, and most of them
/// are [UnlistedLocks]. Confined to the transaction's thread, except [#addTo] and [#isOnlyLocked].
final class HeldLocks implements WriteThrough.Locks {
  /// Beyond this many parents, foreign key checks take no locks and rely on validation alone.
  private static final int KEY_SHARES_MAX = 1_000;

  private final TransactionContext context;
  private final Statements statements;
  private final Steps steps;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final Guards guards;
  private final KnownRows known;

  private final LockedSpans spans = new LockedSpans();
  private final NavigableMap<Key, Grant> granted = new ConcurrentSkipListMap<>();

  /// All lock requests, since even a failed one may have locked any row of its span.
  private final List<Asked> asked = new ArrayList<>();

  /// The keys whose locks are being replaced by intents that are still in flight. They stay in key
  /// order, in which they leave [#granted] much faster.
  private final Set<Key> replaced = new LinkedHashSet<>();

  private final UnlistedLocks unlisted = new UnlistedLocks();

  private int grantsSinceSurplus;
  private boolean areAnyExplicit;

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

  HeldLocks(
      TransactionContext context,
      Statements statements,
      Steps steps,
      Timestamps timestamps,
      WriteSet writes,
      Guards guards,
      KnownRows known) {
    this.context = context;
    this.statements = statements;
    this.steps = steps;
    this.timestamps = timestamps;
    this.writes = writes;
    this.guards = guards;
    this.known = known;
  }

  /// Returns a step number that marks the locks held now.
  long step() {
    return steps.current();
  }

  /// Returns whether the transaction's end has no lock to release.
  boolean isEmpty() {
    return spans.isEmpty();
  }

  /// Returns the spans that the transaction's end must release.
  List<KeySpan> spans() {
    return spans.all();
  }

  /// See [io.massifdb.txnlayer.TransactionStatements#hasExplicitLocks].
  boolean areAnyExplicit() {
    return areAnyExplicit;
  }

  boolean cover(KeySpan span) {
    return spans.cover(span);
  }

  boolean suggestWriteIn(KeySpan span) {
    return spans.suggestWriteIn(span);
  }

  boolean areOnlyKeyShared() {
    return spans.areOnlyKeyShared();
  }

  /// Returns the lock that a foreign key check of this many parents takes. READ COMMITTED locks
  /// more of them, because its clients do not expect to retry.
  LockStrength presenceLock(long parents) {
    int most = context.isolation.avoidsRetries() ? ReadSet.EXACT_ROWS_MAX : KEY_SHARES_MAX;
    return spans.keyShares() + parents <= most ? LockStrength.KEY_SHARED : LockStrength.NONE;
  }

  /// Returns whether a foreign key check of the row would take no new lock.
  boolean sufficeForParent(Key key) {
    return presenceLock(1) == LockStrength.NONE || holds(key, LockStrength.KEY_SHARED);
  }

  /// Records a request that may have locked any row of the span.
  void asked(KeySpan span, LockStrength strength) {
    long step = steps.next();
    if (lists(span.start(), step) && !(span.isPoint() && holds(span.start(), strength))) {
      asked.add(new Asked(span, strength, step));
    }
    spans.add(span, strength);
  }

  /// Records a lock that is requested ahead of its read.
  void askedAhead(Key key) {
    spans.addPrefetched(key);
  }

  /// Releases the locks of [#askedAhead] that no read has used.
  void releaseUnusedAhead() {
    List<Key> unused = spans.takeUnusedPrefetched();
    // A transaction that failed to begin has sent nothing.
    if (timestamps.idIfBegun() != null) {
      send(unused.stream().map(key -> release(KeySpan.of(key))).toList());
    }
  }

  void granted(Key key, LockStrength strength) {
    long step = steps.next();
    boolean forWrite = strength.isExclusive() && !statements.view().locksExplicitly();
    areAnyExplicit |= statements.view().locksExplicitly() || strength == LockStrength.SHARED;
    boolean first = false;
    boolean listed = lists(key, step) || listsBeyondLimit(key, strength);
    Grant weaker = listed ? granted.get(key) : null;
    if (listed && (weaker == null || weaker.strength.compareTo(strength) < 0)) {
      if (granted.isEmpty()) {
        register();
      }
      grantsSinceSurplus++;
      granted.put(
          key,
          new Grant(
              strength,
              step,
              weaker == null ? timestamps.read() : weaker.since,
              statements.view().locksExplicitly() || (weaker != null && weaker.explicit),
              weaker));
      first = weaker == null;
    } else if (!listed && mustLastUnlisted(key, strength)) {
      if (unlisted.isEmpty()) {
        register();
      }
      unlisted.add(key);
    }
    if (forWrite && (first || unwritten.contains(key))) {
      changes(key);
      if (context.isolation.followsRows() && toWrite.size() < ReadSet.EXACT_ROWS_MAX) {
        toWrite.add(key);
      }
    } else if (first && !writes.isBuffered(key)) {
      unwritten.add(key);
    }
  }

  private void register() {
    context.gateway.registry().registerLocks(timestamps.id(), this);
  }

  void statementEnded() {
    if (!toWrite.isEmpty() && !writes.hasFlushed()) {
      toWrite.stream()
          .filter(key -> granted.containsKey(key) && !writes.isBuffered(key))
          .forEach(unwritten::add);
    }
    toWrite.clear();
  }

  void changes(Key key) {
    toWrite.remove(key);
    if (!unwritten.isEmpty() && unwritten.remove(key)) {
      undoLog.put(steps.next(), key);
    }
  }

  /// Encloses a request that may hold some rows while it waits for another. The gateway learns of
  /// those locks only with the answer, but it knows already that a query does not write their rows.
  Work.Scope askingForSeveral() {
    if (statements.view().locksExplicitly()) {
      register();
      queryIsAsking = true;
    }
    return () -> queryIsAsking = false;
  }

  boolean isOnlyLocked(Key key) {
    return (queryIsAsking && fullSince == Long.MAX_VALUE && !granted.containsKey(key))
        || unwritten.contains(key);
  }

  private boolean lists(Key key, long step) {
    if (Math.max(granted.size(), asked.size()) >= context.gateway.limits().listedLocksMax()) {
      fullSince = Math.min(fullSince, step);
    }
    return step < fullSince && ReadSet.isOfTable(key);
  }

  /// Whether the lock is of a kind that [#surplus] soon takes off the list again. A leaseholder
  /// grants only so many of them, so they must still become intents.
  private boolean listsBeyondLimit(Key key, LockStrength strength) {
    TransactionLimits limits = context.gateway.limits();
    return strength.isExclusive()
        && (statements.view().locksExplicitly() || context.isolation.avoidsRetries())
        && ReadSet.isOfTable(key)
        && granted.size() < limits.listedLocksMax() + 2 * limits.locksInMemoryMax();
  }

  private boolean mustLastUnlisted(Key key, LockStrength strength) {
    return (strength.isShared() || statements.view().locksExplicitly())
        && ReadSet.isOfTable(key)
        && !holds(key, strength);
  }

  private boolean holds(Key key, LockStrength strength) {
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
                    context.gateway.self(),
                    it.getKey(),
                    it.getValue().strength,
                    it.getValue().since)));
  }

  /// Returns the locks that the commit must confirm. These are the locks that were not taken merely
  /// to write their rows. The application may use them to protect data that nothing else validates.
  Map<Key, ConfirmedLock> toConfirm() {
    Map<Key, ConfirmedLock> locks = new LinkedHashMap<>();
    granted.forEach((key, grant) -> {
      if (mustLast(key, grant)) {
        locks.put(key, confirmation(grant));
      }
    });
    return locks;
  }

  private ConfirmedLock confirmation(Grant grant) {
    return new ConfirmedLock(grant.since, grant.strength == LockStrength.EXCLUSIVE);
  }

  private boolean mustLast(Key key, Grant grant) {
    return grant.explicit
        || grant.wasForShare()
        || (grant.strength != LockStrength.KEY_SHARED && isGuardedAtPresent(key));
  }

  private boolean isGuardedAtPresent(Key key) {
    return context.isolation.followsRows() && guards.has(key);
  }

  /// Returns the requests that confirm the locks on unwritten rows. A write confirms its own lock.
  List<Request> confirmations() {
    List<Request> requests = new ArrayList<>();
    toConfirm()
        .forEach((key, lock) -> {
          if (!writes.isBuffered(key)) {
            Timestamp since = lock.since();
            requests.add(
                new Request.Refresh(KeySpan.of(key), since, since, /* ofLock= */ true, false));
          }
        });
    return requests;
  }

  /// Lists the locks. Those that were too many to list count as shared locks on their spans.
  void forEach(BiConsumer<KeySpan, LockStrength> action) {
    granted.forEach((key, grant) -> action.accept(KeySpan.of(key), grant.strength));
    unlisted.spans().stream()
        .sorted(Comparator.comparing(KeySpan::start))
        .forEach(span -> action.accept(span, LockStrength.SHARED));
  }

  /// Whether the commit must confirm locks that no write confirms.
  boolean needConfirmation() {
    return !unlisted.isEmpty() || !confirmations().isEmpty();
  }

  /// Throws if a lock that [#confirmations] leaves out may have been lost.
  void confirmUnlisted() {
    if (!unlisted.isEmpty()) {
      unlisted.confirm(context.gateway, timestamps.id());
    }
  }

  /// Replaces locks by intents if there are too many. Call it before a locking read.
  void limit() {
    if (Math.min(grantsSinceSurplus, granted.size())
        >= context.gateway.limits().locksInMemoryMax()) {
      writes.awaitFlush();
      List<Request.Lock> surplus = surplus();
      if (!surplus.isEmpty()) {
        writes.startFlush(this, surplus);
      }
    }
  }

  /// Returns the locks to replace by lock-only intents. Only exclusive locks qualify, because an
  /// intent cannot be shared. Above READ COMMITTED the rows of a large write are left to
  /// validation, which takes half as many commands.
  private List<Request.Lock> surplus() {
    grantsSinceSurplus = 0;
    List<Request.Lock> locks = new ArrayList<>();
    granted.forEach((key, grant) -> {
      if (grant.strength.isExclusive()
          && (grant.explicit || isGuardedAtPresent(key))
          && !writes.isBuffered(key)) {
        locks.add(
            new Request.Lock(
                key, guards.validAt(key), grant.explicit ? confirmation(grant) : null));
      }
    });
    return locks;
  }

  @Override
  public Map<Key, ConfirmedLock> handToIntents(
      List<WriteBuffer.Write> flushed, List<Request.Lock> locks) {
    Map<Key, ConfirmedLock> confirmed = new HashMap<>();
    for (WriteBuffer.Write write : flushed) {
      known.forgetLocked(write.key()); // The intent hides the row that was read.
      Grant grant = granted.get(write.key());
      if (grant != null) {
        if (mustLast(write.key(), grant)) {
          confirmed.put(write.key(), confirmation(grant));
        }
        handToIntent(write.key(), write.readAt());
      }
    }
    locks.forEach(lock -> handToIntent(lock.key(), lock.readAt()));
    return confirmed;
  }

  private void handToIntent(Key key, @Nullable Timestamp readAt) {
    guards.handToIntent(key, readAt);
    replaced.add(key);
  }

  @Override
  public void intentsWritten() {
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
    context.lifecycle.raise(Lifecycle.Event.UNDO);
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
      known.forgetLocked(key);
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
      guards.forget(key, step);
      if (!spans.returnToPrefetched(key)) {
        releases.add(release(KeySpan.of(key)));
      }
    }
    send(releases);
  }

  /// Releases the NO KEY UPDATE locks that were taken after the step on rows that are still
  /// unwritten.
  void withdraw(List<Key> keys, long after) {
    long step = steps.undoableTo(after);
    Set<Request> releases = new LinkedHashSet<>();
    for (Key key : keys) {
      Grant grant = granted.get(key);
      if (grant != null
          && grant.step > step
          && grant.strength == LockStrength.NO_KEY_EXCLUSIVE
          && fullSince == Long.MAX_VALUE
          && !writes.isBuffered(key)
          && !writes.mayHaveFlushed(key)) {
        Grant kept = revert(key, grant.step - 1);
        guards.forget(key, step);
        releases.add(
            new Request.ReleaseLocks(
                KeySpan.of(key), true, kept == null ? LockStrength.NONE : kept.strength));
      }
    }
    send(releases);
  }

  /// Releases all locks and waits for that. A commit that writes leaves this to its cleanup.
  void releaseAll() {
    if (timestamps.idIfBegun() != null && !isEmpty()) {
      context.gateway.cleanup().releaseLocksAndWait(writes.lastHeader(), spans());
    }
  }

  private void send(Collection<Request> releases) {
    if (!releases.isEmpty()) {
      context.gateway.cleanup().releaseSomeLocks(writes.lastHeader(), List.copyOf(releases));
    }
  }

  private static Request release(KeySpan span) {
    return new Request.ReleaseLocks(span, true, LockStrength.NONE);
  }
}
