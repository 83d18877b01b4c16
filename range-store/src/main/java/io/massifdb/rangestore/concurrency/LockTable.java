package io.massifdb.rangestore.concurrency;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.port.KeyLock;
import io.massifdb.rangestore.intents.Intent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The in-memory locks of transactions and their wait queues. Requests that wait for an intent use
/// the same queues. Locks make conflicting transactions wait, but correctness does not depend on
/// them, and they may be lost at any time.
///
/// A key is held by one EXCLUSIVE or several SHARED locks, or by an intent, which is as strong as
/// EXCLUSIVE. Waiters are served first come first served: only a holder that upgrades its lock and
/// a check for a duplicate key overtake an earlier conflicting waiter. A waiter of strength NONE is
/// a reader, which waits only for intents and holds nothing when it is woken.
///
/// KEY_SHARED conflicts only with EXCLUSIVE and with an intent that deletes or is exclusive.
/// NO_KEY_EXCLUSIVE conflicts with everything except KEY_SHARED. As in PostgreSQL, these two and
/// SHARED do not queue unless a holder blocks them.
///
/// A SPECULATIVE claim waits for every earlier waiter and every holder except those of KEY_SHARED.
/// Only other speculative claims wait for it. A SPECULATIVE_SHARED claim waits only for SPECULATIVE
/// and the exclusive strengths.
///
/// Shared locks that exceed the [LockBudget] become [SpanLocks].
///
/// [PreparedLocks] are never lost, and correctness does depend on them. They also block a
/// transaction that holds the key already.
///
/// The table never blocks: its methods return the waiters that were granted. Not thread-safe.
final class LockTable {
  private static final int ENDED_MAX = 1_024;

  /// The most locks that a search for a cycle visits.
  private static final int SEARCHED_MAX = 256;

  private static final Holding NOBODY = new Holding(new NodeId(0), true);

  /// A large write looks each of its rows up several times, while only rare events need key order.
  private final Map<Key, Queue> queues = new LinkedHashMap<>();

  private final Map<TransactionId, TreeSet<Key>> keysOf = new HashMap<>();

  /// For each transaction of `keysOf`, an upper bound on the number of its shared locks.
  private final Map<TransactionId, Integer> sharedGrants = new HashMap<>();

  private final SpanLocks spans = new SpanLocks();
  final PreparedLocks prepared = new PreparedLocks();

  /// Transactions that have released their locks. Their requests still in flight take no new ones.
  private final LinkedHashSet<TransactionId> ended = new LinkedHashSet<>();

  /// The keys whose queues wait for an intent.
  private final Set<Key> behindIntents = new LinkedHashSet<>();

  private final LockBudget budget;

  LockTable(LockBudget budget) {
    this.budget = budget;
  }

  /// A request for a lock.
  record Claim(TransactionId transaction, Key key, LockStrength strength, Holding holding) {}

  /// The duration of a lock, and the gateway of its holder.
  ///
  /// @param scoped the lock ends with the request (a write that had to wait), not with the
  ///   transaction
  /// @param since the lowest S at which a read took it; ZERO if an earlier lease granted it
  record Holding(NodeId gateway, boolean scoped, Timestamp since) {
    Holding(NodeId gateway, boolean scoped) {
      this(gateway, scoped, Timestamp.MAX);
    }
  }

  /// A holder of a key, through an `intent` or, if that is null, through a lock.
  record Holder(
      TransactionId transaction,
      LockStrength strength,
      @Nullable Holding holding,
      @Nullable Intent intent) {
    private @Nullable NodeId gateway() {
      return intent != null ? intent.gateway() : holding == null ? null : holding.gateway();
    }

    private boolean holdsSince(Timestamp since) {
      return holding != null && !holding.since().isAfter(since);
    }
  }

  /// A place in the queue of a key.
  static final class Waiter {
    final Claim claim;
    private final boolean onlyLooks;
    private boolean granted;

    /// The wall-clock time at which the wait began, for display.
    long sinceMillis;

    private Waiter(Claim claim, boolean onlyLooks) {
      this.claim = claim;
      this.onlyLooks = onlyLooks;
    }

    boolean isGranted() {
      return granted;
    }
  }

  private static final class Queue {
    final Map<TransactionId, Holder> locks = new LinkedHashMap<>();
    @Nullable Holder intent;
    final List<Waiter> waiters = new ArrayList<>();

    /// Holders of KEY_SHARED that also have a speculative lock. Neither strength implies the other.
    final Map<TransactionId, LockStrength> speculating = new HashMap<>();

    void remove(TransactionId holder) {
      locks.remove(holder);
      speculating.remove(holder);
    }

    /// Whether the transaction's lock keeps the speculative locks of others from the row.
    boolean locksValue(TransactionId transaction) {
      Holder own = locks.get(transaction);
      LockStrength strength =
          speculating.getOrDefault(transaction, own == null ? LockStrength.NONE : own.strength());
      return conflict(strength, LockStrength.SPECULATIVE_SHARED) || strength == LockStrength.SHARED;
    }

    boolean isEmpty() {
      return locks.isEmpty() && intent == null && waiters.isEmpty();
    }
  }

  /// Takes the lock if that needs no wait.
  boolean tryAcquire(Claim claim) {
    return (prepared.isEmpty()
            || preparedBlockers(claim.transaction(), claim.key(), claim.strength()).isEmpty())
        && tryAcquire(claim, spans.holdersOf(claim.key()));
  }

  private boolean tryAcquire(Claim claim, List<Holder> overKey) {
    Queue queue = queues.computeIfAbsent(claim.key(), _ -> new Queue());
    boolean free = blockers(queue, claim, queue.waiters.size(), overKey).isEmpty();
    if (free) {
      hold(queue, claim);
    }
    if (queue.isEmpty()) {
      queues.remove(claim.key());
    }
    return free;
  }

  boolean hasWaiters(Key key) {
    Queue queue = queues.get(key);
    return queue != null && !queue.waiters.isEmpty();
  }

  boolean isBlocked(TransactionId transaction, Key key, LockStrength strength) {
    return !blockersOf(transaction, key, strength).isEmpty();
  }

  /// Returns the holders and then the waiters that would block the claim.
  List<Holder> blockersOf(TransactionId transaction, Key key, LockStrength strength) {
    Queue queue = queues.get(key);
    if (queue == null && spans.isEmpty() && prepared.isEmpty()) {
      return List.of();
    }
    Claim claim = new Claim(transaction, key, strength, NOBODY);
    return queue == null
        ? blockers(new Queue(), claim, 0)
        : blockers(queue, claim, queue.waiters.size());
  }

  /// Joins the queue. The waiter is granted at once if nothing blocks it.
  ///
  /// @param onlyLooks whether the request only wants to see the row as the present holder leaves
  ///   it. It then goes before the waiters that would keep the row for their transactions.
  Waiter enqueue(Claim claim, boolean onlyLooks) {
    Queue queue = queues.computeIfAbsent(claim.key(), _ -> new Queue());
    Waiter waiter = new Waiter(claim, onlyLooks);
    // Upgrades go first, except from KEY_SHARED: every transaction that inserts a child row and
    // then updates its parent holds that, so they must queue in order.
    Holder own = queue.locks.get(claim.transaction());
    boolean upgrades = own != null && own.strength() != LockStrength.KEY_SHARED;
    int place = upgrades ? 0 : queue.waiters.size();
    while (onlyLooks && place > 0 && !queue.waiters.get(place - 1).onlyLooks) {
      place--;
    }
    queue.waiters.add(place, waiter);
    grant(queue, claim.key());
    return waiter;
  }

  /// Leaves the queue without the lock.
  List<Waiter> cancel(Waiter waiter) {
    Queue queue = queues.get(waiter.claim.key());
    if (queue == null || !queue.waiters.remove(waiter)) {
      return List.of();
    }
    return grant(queue, waiter.claim.key());
  }

  /// Returns the holders and then the earlier waiters that block the waiter.
  List<Holder> blockersOf(Waiter waiter) {
    Queue queue = queues.get(waiter.claim.key());
    int position = queue == null ? -1 : queue.waiters.indexOf(waiter);
    return queue == null || position < 0 ? List.of() : blockers(queue, waiter.claim, position);
  }

  /// Returns the holders that must finish first: those that block the waiter, or else those that
  /// block the waiters ahead of it.
  List<Holder> holdersBefore(Waiter waiter) {
    Claim claim = waiter.claim;
    Queue queue = queues.get(claim.key());
    if (queue == null || !queue.waiters.contains(waiter)) {
      return List.of();
    }
    List<Holder> inTheWay = blockers(queue, claim, 0);
    if (!inTheWay.isEmpty() || claim.strength() != LockStrength.SHARED) {
      return inTheWay;
    }
    LockStrength ahead =
        queue.waiters.stream()
                .takeWhile(it -> it != waiter)
                .anyMatch(it -> it.claim.strength() == LockStrength.EXCLUSIVE)
            ? LockStrength.EXCLUSIVE
            : LockStrength.NO_KEY_EXCLUSIVE;
    return blockers(queue, new Claim(claim.transaction(), claim.key(), ahead, NOBODY), 0);
  }

  /// Null when the waiter waits no more.
  @Nullable QueuePlace placeOf(Waiter waiter) {
    Queue queue = queues.get(waiter.claim.key());
    int position = queue == null ? -1 : queue.waiters.indexOf(waiter);
    if (queue == null || position < 0) {
      return null;
    }
    TransactionId own = waiter.claim.transaction();
    List<QueuePlace.Holder> holders = new ArrayList<>();
    for (Holder holder : blockers(queue, waiter.claim, 0)) {
      holders.add(
          new QueuePlace.Holder(
              holder.transaction(), holder.gateway(), holder.strength(), holder.intent() != null));
    }
    Set<TransactionId> behind = waitingFor(own);
    return new QueuePlace(
        holders, position, holders.stream().anyMatch(it -> behind.contains(it.transaction())));
  }

  /// Returns the transactions that wait for this one's locks, directly or transitively.
  private Set<TransactionId> waitingFor(TransactionId transaction) {
    Set<TransactionId> found = new HashSet<>();
    Deque<TransactionId> open = new ArrayDeque<>(List.of(transaction));
    int searched = 0;
    while (!open.isEmpty()) {
      TransactionId holder = open.removeFirst();
      for (Key key : keysOf.getOrDefault(holder, new TreeSet<>())) {
        if (++searched > SEARCHED_MAX) {
          return found;
        }
        Queue queue = Objects.requireNonNull(queues.get(key));
        LockStrength held = Objects.requireNonNull(queue.locks.get(holder)).strength();
        for (Waiter waiter : queue.waiters) {
          TransactionId other = waiter.claim.transaction();
          if (conflict(held, waiter.claim.strength()) && found.add(other)) {
            open.add(other);
          }
        }
      }
    }
    return found;
  }

  /// Whether others hold or want a speculative lock, and the transaction has none on the value.
  boolean isSpeculatedOn(TransactionId transaction, Key key) {
    Queue queue = queues.get(key);
    if (queue == null || queue.locksValue(transaction)) {
      return false;
    }
    return queue.locks.values().stream()
            .filter(it -> !it.transaction().equals(transaction))
            .anyMatch(it ->
                it.strength().isSpeculative() || queue.speculating.containsKey(it.transaction()))
        || queue.waiters.stream().anyMatch(it -> it.claim.strength().isSpeculative());
  }

  /// Revokes the transaction's lock on the key if it is speculative.
  List<Waiter> dropSpeculative(TransactionId transaction, Key key) {
    Queue queue = queues.get(key);
    if (queue != null && queue.speculating.remove(transaction) != null) {
      return grant(queue, key);
    }
    Holder holder = queue == null ? null : queue.locks.get(transaction);
    if (queue == null || holder == null || !holder.strength().isSpeculative()) {
      return List.of();
    }
    queue.locks.remove(transaction);
    forget(transaction, key);
    return grant(queue, key);
  }

  /// Registers an intent, which blocks the key like a lock until [#intentGone].
  List<Waiter> intentFound(Key key, Intent intent) {
    Queue queue = queues.computeIfAbsent(key, _ -> new Queue());
    queue.intent = new Holder(intent.transaction(), LockStrength.EXCLUSIVE, null, intent);
    behindIntents.add(key);
    return grant(queue, key); // its own transaction may be waiting
  }

  /// A transaction with many locks drops those that its intents replace and nobody waits for.
  void intentsWritten(TransactionId transaction, List<Key> keys) {
    TreeSet<Key> held = keysOf.get(transaction);
    if (held == null || !budget.areMany(held.size())) {
      return;
    }
    for (Key key : keys) {
      Queue queue = queues.get(key);
      if (queue != null && queue.waiters.isEmpty() && queue.locks.containsKey(transaction)) {
        queue.remove(transaction);
        forget(transaction, key);
        if (queue.isEmpty()) {
          queues.remove(key);
        }
      }
    }
  }

  List<Key> awaitedIntents(KeySpan span) {
    return behindIntents.stream().filter(span::contains).toList();
  }

  List<Waiter> intentGone(Key key) {
    Queue queue = queues.get(key);
    if (queue == null || queue.intent == null) {
      return List.of();
    }
    queue.intent = null;
    behindIntents.remove(key);
    return grant(queue, key);
  }

  /// Stops the transaction's locks and intents from blocking other requests.
  List<Waiter> committed(TransactionId transaction) {
    List<Waiter> granted = new ArrayList<>(release(transaction, KeySpan.ALL, false));
    for (Key key : List.copyOf(behindIntents)) {
      Holder intent = Objects.requireNonNull(queues.get(key)).intent;
      if (intent != null && intent.transaction().equals(transaction)) {
        granted.addAll(intentGone(key));
      }
    }
    return granted;
  }

  /// Drops the transaction's locks in the span, or only its request-scoped ones if `scoped`.
  List<Waiter> release(TransactionId transaction, KeySpan span, boolean scoped) {
    if (scoped) {
      return dropKeys(transaction, span, true);
    }
    noteEnded(transaction);
    // The gateway releases the keys that it has locked, which need not cover a span lock.
    List<Waiter> granted = dropSpans(transaction, KeySpan.ALL);
    granted.addAll(dropKeys(transaction, span, false));
    return granted;
  }

  /// Like [#release], but does not mark the transaction as ended.
  List<Waiter> drop(TransactionId transaction, KeySpan span) {
    List<Waiter> granted = dropSpans(transaction, span);
    granted.addAll(dropKeys(transaction, span, false));
    return granted;
  }

  private List<Waiter> dropSpans(TransactionId transaction, KeySpan span) {
    return spans.drop(transaction, span) ? grantAll() : new ArrayList<>();
  }

  private List<Waiter> dropKeys(TransactionId transaction, KeySpan span, boolean scoped) {
    TreeSet<Key> keys = keysOf.get(transaction);
    if (keys == null) {
      return List.of();
    }
    List<Waiter> granted = new ArrayList<>();
    for (Key key : List.copyOf(keys.subSet(span.start(), span.end()))) {
      Queue queue = queues.get(key);
      Holder holder = queue == null ? null : queue.locks.get(transaction);
      if (queue != null && holder != null && (!scoped || isScoped(holder))) {
        queue.remove(transaction);
        forget(transaction, key);
        granted.addAll(grant(queue, key));
      }
    }
    return Collections.unmodifiableList(granted);
  }

  /// Downgrades the transaction's locks in the span to at most `kept`.
  List<Waiter> weaken(TransactionId transaction, KeySpan span, LockStrength kept) {
    List<Waiter> granted = new ArrayList<>();
    TreeSet<Key> keys = keysOf.getOrDefault(transaction, new TreeSet<>());
    for (Key key : List.copyOf(keys.subSet(span.start(), span.end()))) {
      Queue queue = Objects.requireNonNull(queues.get(key));
      Holder holder = Objects.requireNonNull(queue.locks.get(transaction));
      if (holder.strength().compareTo(kept) > 0) {
        queue.locks.put(transaction, new Holder(transaction, kept, holder.holding(), null));
        granted.addAll(grant(queue, key));
      }
    }
    return granted;
  }

  private void noteEnded(TransactionId transaction) {
    if (ended.add(transaction) && ended.size() > ENDED_MAX) {
      ended.removeFirst();
    }
  }

  /// Forgets all locks and wakes all waiters, which retry.
  List<Waiter> clear() {
    List<Waiter> woken = wake(_ -> true);
    budget.add(-count());
    keysOf.clear();
    sharedGrants.clear();
    spans.clear();
    behindIntents.clear();
    return woken;
  }

  /// Forgets the locks outside the span and wakes their waiters, which retry at the new range.
  List<Waiter> retain(KeySpan span) {
    List<Waiter> woken = wake(key -> !span.contains(key));
    behindIntents.removeIf(key -> !span.contains(key));
    int before = count();
    keysOf.values().forEach(keys -> keys.removeIf(key -> !span.contains(key)));
    keysOf.values().removeIf(TreeSet::isEmpty);
    sharedGrants.keySet().retainAll(keysOf.keySet());
    spans.retain(span);
    prepared.retain(span);
    budget.add(count() - before);
    return woken;
  }

  private int count() {
    return keysOf.values().stream().mapToInt(TreeSet::size).sum();
  }

  private List<Key> sortedKeys(Predicate<Key> wanted) {
    return queues.keySet().stream().filter(wanted).sorted().toList();
  }

  /// Removes the queues of these keys.
  private List<Waiter> wake(Predicate<Key> dropped) {
    List<Waiter> woken = new ArrayList<>();
    for (Key key : sortedKeys(dropped)) {
      woken.addAll(Objects.requireNonNull(queues.remove(key)).waiters);
    }
    woken.forEach(waiter -> waiter.granted = true);
    return woken;
  }

  /// Returns the locks in the span, except request-scoped and speculative ones.
  List<HeldLock> held(KeySpan span) {
    List<HeldLock> held = new ArrayList<>(spans.within(span));
    for (Key key : sortedKeys(span::contains)) {
      for (Holder holder : Objects.requireNonNull(queues.get(key)).locks.values()) {
        Holding holding = holder.holding();
        if (holding != null && !holding.scoped() && !holder.strength().isSpeculative()) {
          held.add(new HeldLock(holder.transaction(), key, holder.strength(), holding.gateway()));
        }
      }
    }
    return held;
  }

  /// Adds the locks that are not speculative, until the list has `limit` entries. A span lock
  /// appears at its first key.
  void addHeld(List<KeyLock> into, int limit) {
    for (HeldLock lock : spans.within(KeySpan.ALL)) {
      if (into.size() < limit) {
        into.add(new KeyLock(lock.transaction(), lock.key(), lock.strength(), List.of(), 0));
      }
    }
    prepared
        .all()
        .limit(Math.max(0, limit - into.size()))
        .forEach(it ->
            into.add(
                new KeyLock(it.transaction(), it.span().start(), it.strength(), List.of(), 0)));
    int first = into.size();
    for (Map.Entry<Key, Queue> queue : queues.entrySet()) {
      if (into.size() >= limit) {
        break;
      }
      for (Holder holder : queue.getValue().locks.values()) {
        if (into.size() < limit && !holder.strength().isSpeculative()) {
          into.add(
              new KeyLock(holder.transaction(), queue.getKey(), holder.strength(), List.of(), 0));
        }
      }
    }
    into.subList(first, into.size()).sort(Comparator.comparing(KeyLock::key));
  }

  /// Whether the lock was held without a gap. One that was lost and taken again has a later
  /// timestamp.
  boolean isHeldSince(TransactionId transaction, Key key, Timestamp since) {
    Queue queue = queues.get(key);
    Holder holder = queue == null ? null : queue.locks.get(transaction);
    return (holder != null && holder.holdsSince(since))
        || spans.holdersOf(key).stream()
            .anyMatch(it -> it.transaction().equals(transaction) && it.holdsSince(since));
  }

  /// Takes on locks from another leaseholder or range. If two conflict, the first wins.
  void inherit(List<HeldLock> locks) {
    for (HeldLock lock : locks) {
      if (!lock.span().isPoint()) {
        spans.add(lock, Timestamp.ZERO);
        continue;
      }
      // A span lock may cover keys that others held before it, so it displaces none of them.
      var _ =
          tryAcquire(
              new Claim(
                  lock.transaction(),
                  lock.key(),
                  lock.strength(),
                  new Holding(lock.gateway(), false, Timestamp.ZERO)),
              List.of());
    }
  }

  boolean isEmpty() {
    return queues.isEmpty() && keysOf.isEmpty() && spans.isEmpty() && prepared.isEmpty();
  }

  private List<Holder> blockers(Queue queue, Claim claim, int position) {
    List<Holder> blockers = blockers(queue, claim, position, spans.holdersOf(claim.key()));
    return prepared.isEmpty()
        ? blockers
        : Stream.concat(
                preparedBlockers(claim.transaction(), claim.key(), claim.strength()).stream(),
                blockers.stream())
            .toList();
  }

  /// A speculative lock only serves a plain read, which must not wait for a decision.
  List<Holder> preparedBlockers(TransactionId transaction, Key key, LockStrength strength) {
    return prepared.over(key).stream()
        .filter(it ->
            !it.transaction().equals(transaction)
                && !strength.isSpeculative()
                && conflict(it.strength(), strength))
        .map(it -> new Holder(it.transaction(), it.strength(), null, it.asIntent()))
        .toList();
  }

  List<Waiter> removePrepared(List<PreparedLock> removed) {
    removed.forEach(prepared::remove);
    return grantAll();
  }

  private List<Waiter> grantAll() {
    List<Waiter> granted = new ArrayList<>();
    for (Key key : sortedKeys(this::hasWaiters)) {
      granted.addAll(grant(Objects.requireNonNull(queues.get(key)), key));
    }
    return granted;
  }

  /// @param overKey the holders of span locks that cover the key
  private List<Holder> blockers(Queue queue, Claim claim, int position, List<Holder> overKey) {
    List<Holder> blockers = new ArrayList<>();
    if (queue.intent != null) {
      Intent intent = Objects.requireNonNull(queue.intent.intent());
      if (queue.intent.transaction().equals(claim.transaction())) {
        // All others here wait for this transaction, except the holders of KEY_SHARED.
        return claim.strength() == LockStrength.EXCLUSIVE && !intent.deletes()
            ? keySharers(queue, claim, overKey)
            : blockers;
      }
      if (intent.blocksKeyShare() || claim.strength() != LockStrength.KEY_SHARED) {
        blockers.add(queue.intent);
      }
    }
    if (claim.strength() == LockStrength.NONE) {
      return blockers;
    }
    Holder own = queue.locks.get(claim.transaction());
    boolean speculates = claim.strength().isSpeculative();
    // A regular lock may have been granted beside a speculative one.
    if (own != null
        && !(speculates && own.strength() == LockStrength.KEY_SHARED)
        && !own.strength().isSpeculative()
        && own.strength().compareTo(claim.strength()) >= 0) {
      return blockers;
    }
    for (Holder holder : queue.locks.values()) {
      if (holder.transaction().equals(claim.transaction())) {
        continue;
      }
      LockStrength beside = queue.speculating.get(holder.transaction());
      if (conflict(holder.strength(), claim.strength())) {
        blockers.add(holder);
      } else if (beside != null && conflict(beside, claim.strength())) {
        blockers.add(new Holder(holder.transaction(), beside, holder.holding(), null));
      }
    }
    boolean holds = own != null;
    for (Holder holder : overKey) {
      if (holder.transaction().equals(claim.transaction())) {
        holds = true;
      } else if (conflict(holder.strength(), claim.strength())) {
        blockers.add(holder);
      }
    }
    boolean arrives = position == queue.waiters.size();
    boolean overtakes =
        claim.strength() == LockStrength.KEY_SHARED
            || (blockers.isEmpty()
                && (claim.strength() == LockStrength.NO_KEY_EXCLUSIVE
                    || (claim.strength() == LockStrength.SHARED && arrives)));
    if (!holds && !overtakes) {
      addEarlier(queue.waiters.subList(0, position), claim, blockers);
    }
    return blockers;
  }

  private static List<Holder> keySharers(Queue queue, Claim claim, List<Holder> overKey) {
    return Stream.concat(queue.locks.values().stream(), overKey.stream())
        .filter(it ->
            it.strength() == LockStrength.KEY_SHARED
                && !it.transaction().equals(claim.transaction()))
        .toList();
  }

  /// Adds earlier conflicting waiters, back to the nearest one that does not share the key. That
  /// one waits for all before it, so a queue of n waiters has n edges instead of n².
  private static void addEarlier(List<Waiter> earlier, Claim claim, List<Holder> blockers) {
    for (Waiter waiter : earlier.reversed()) {
      Claim other = waiter.claim;
      if (!other.transaction().equals(claim.transaction())
          && conflict(other.strength(), claim.strength())) {
        blockers.add(new Holder(other.transaction(), other.strength(), other.holding(), null));
        if (!other.strength().isShared() && other.strength() != LockStrength.SPECULATIVE_SHARED) {
          return;
        }
      }
    }
  }

  private static boolean conflict(LockStrength earlier, LockStrength wanted) {
    return switch (wanted) {
      case NONE -> false;
      case SPECULATIVE_SHARED -> earlier == LockStrength.SPECULATIVE || earlier.isExclusive();
      case SPECULATIVE -> earlier != LockStrength.NONE && earlier != LockStrength.KEY_SHARED;
      case KEY_SHARED -> earlier == LockStrength.EXCLUSIVE;
      case SHARED -> earlier.isExclusive();
      case NO_KEY_EXCLUSIVE -> earlier.compareTo(LockStrength.SHARED) >= 0;
      case EXCLUSIVE -> earlier.compareTo(LockStrength.KEY_SHARED) >= 0;
    };
  }

  private List<Waiter> grant(Queue queue, Key key) {
    List<Waiter> granted = new ArrayList<>();
    for (int i = 0; i < queue.waiters.size(); ) {
      Waiter waiter = queue.waiters.get(i);
      if (blockers(queue, waiter.claim, i).isEmpty()) {
        queue.waiters.remove(i);
        waiter.granted = true;
        granted.add(waiter);
        if (waiter.claim.strength() != LockStrength.NONE) {
          hold(queue, waiter.claim);
        }
      } else {
        i++;
      }
    }
    if (queue.isEmpty()) {
      queues.remove(key);
    }
    return granted;
  }

  private void hold(Queue queue, Claim claim) {
    if (ended.contains(claim.transaction())) {
      return;
    }
    Holder own = queue.locks.get(claim.transaction());
    if (own == null && !claim.holding().scoped() && !makeRoom(claim)) {
      return;
    }
    LockStrength strength = claim.strength();
    Holding holding = claim.holding();
    if (own != null && own.holding() != null) {
      strength = own.strength().compareTo(strength) > 0 ? own.strength() : strength;
      holding =
          new Holding(
              holding.gateway(),
              holding.scoped() && own.holding().scoped(),
              Timestamp.min(holding.since(), own.holding().since()));
      if (strength != LockStrength.KEY_SHARED) {
        queue.speculating.remove(claim.transaction());
      } else if (own.strength().isSpeculative() || claim.strength().isSpeculative()) {
        queue.speculating.merge(
            claim.transaction(),
            own.strength().isSpeculative() ? own.strength() : claim.strength(),
            BinaryOperator.maxBy(Comparator.naturalOrder()));
      }
    }
    queue.locks.put(claim.transaction(), new Holder(claim.transaction(), strength, holding, null));
    if (keysOf.computeIfAbsent(claim.transaction(), _ -> new TreeSet<>()).add(claim.key())) {
      budget.add(1);
      if (strength.isShared()) {
        sharedGrants.merge(claim.transaction(), 1, Integer::sum);
      }
    }
  }

  /// Returns whether a new lock gets an entry of its own. A shared one is held in either case.
  private boolean makeRoom(Claim claim) {
    TransactionId transaction = claim.transaction();
    TreeSet<Key> held = keysOf.get(transaction);
    int all = held == null ? 0 : held.size();
    int shared = Math.min(all, sharedGrants.getOrDefault(transaction, 0));
    if (!claim.strength().isShared()) {
      return held == null || budget.allowsMore(all - shared);
    }
    if (held != null && !budget.allowsMore(shared)) {
      escalate(transaction, held);
    }
    return !spans.covers(transaction, claim.key(), claim.strength());
  }

  /// Replaces the transaction's shared locks by span locks, if an exact count finds too many.
  private void escalate(TransactionId transaction, Set<Key> held) {
    List<Key> shared = held.stream().filter(key -> isSharedBy(transaction, key)).toList();
    if (budget.allowsMore(shared.size())) {
      sharedGrants.put(transaction, shared.size());
      return;
    }
    for (Key key : shared) {
      Queue queue = Objects.requireNonNull(queues.get(key));
      Holder holder = Objects.requireNonNull(queue.locks.get(transaction));
      Holding holding = Objects.requireNonNull(holder.holding());
      spans.add(
          new HeldLock(transaction, key, holder.strength(), holding.gateway()), holding.since());
      queue.remove(transaction);
      forget(transaction, key);
      if (queue.isEmpty()) {
        queues.remove(key);
      }
    }
    sharedGrants.remove(transaction);
  }

  private boolean isSharedBy(TransactionId transaction, Key key) {
    Holder holder = Objects.requireNonNull(queues.get(key)).locks.get(transaction);
    return holder != null && holder.strength().isShared() && !isScoped(holder);
  }

  private void forget(TransactionId transaction, Key key) {
    TreeSet<Key> keys = keysOf.get(transaction);
    if (keys != null && keys.remove(key)) {
      budget.add(-1);
      if (keys.isEmpty()) {
        keysOf.remove(transaction);
        sharedGrants.remove(transaction);
      }
    }
  }

  private static boolean isScoped(Holder holder) {
    return holder.holding() != null && holder.holding().scoped();
  }
}
