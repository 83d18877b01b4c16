package io.massifdb.txnlayer.coordinator;

import static java.util.Objects.requireNonNull;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.KeyRead;
import io.massifdb.txnlayer.footprint.ReclaimHistory;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Prefetches the answers to upcoming point reads in one round. An answer counts as a read only
/// when it is used, so an unused one causes no conflict.
///
/// Locks are prefetched only if all are free, and unused ones are released before the transaction
/// waits for any lock. So it waits and deadlocks only where it would without prefetching. Confined
/// to the transaction's thread.
final class ReadAhead {
  private static final long BYTES_MAX = 8 << 20;

  /// How long a prefetch waits for a committing transaction or a leader election. The actual read
  /// waits longer.
  private static final Duration BUDGET = Duration.ofSeconds(1);

  private final TransactionState state;
  private final Map<Key, Fetched> fetched = new LinkedHashMap<>();
  private final NavigableSet<Key> unclaimedLocks = new TreeSet<>();
  private long bytes;
  private boolean active;
  private boolean kept;
  private Timestamp readAt = Timestamp.ZERO;
  private int flushes;
  private ReclaimHistory.@Nullable Moment since;

  /// The answers include the transaction's own intents up to this position.
  private int position;

  private static final class Fetched {
    final LockStrength lock;
    final Answer answer;
    boolean used;

    Fetched(LockStrength lock, Answer answer) {
      this.lock = lock;
      this.answer = answer;
    }
  }

  ReadAhead(TransactionState state) {
    this.state = state;
  }

  /// Returns false, and keeps nothing, if the prefetch would have had to wait.
  boolean fetch(List<KeyRead> reads) {
    Map<Key, LockStrength> wanted = new LinkedHashMap<>();
    boolean drawnByRead = state.draws.areDue();
    if (drawnByRead || !isCurrent()) {
      fetched.forEach((key, old) -> {
        if (!old.used) {
          wanted.put(key, old.lock);
        }
      });
      fetched.clear();
      bytes = 0;
      since = state.gateway.registry().now();
      // No cached row belongs to a snapshot that has yet to be drawn.
      readAt = drawnByRead ? Timestamp.MAX : state.snapshot();
      flushes = state.buffer.flushes();
      position = state.writeThrough.hasBegun() ? state.buffer.position() : 0;
    }
    active = true;
    LockStrength onParents =
        state.presenceLock(reads.stream().filter(KeyRead::presenceOnly).count());
    for (KeyRead asked : reads) {
      LockStrength lock = asked.presenceOnly() ? onParents : asked.lock();
      KeyRead read = new KeyRead(asked.key(), lock, asked.presenceOnly());
      if (!isKnown(read)) {
        wanted.merge(read.key(), read.lock(), (a, b) -> a.compareTo(b) > 0 ? a : b);
      }
    }
    if (wanted.isEmpty() || send(wanted)) {
      if (drawnByRead) {
        readAt = state.snapshot();
      }
      return true;
    }
    end();
    state.failIfCancelled();
    return false;
  }

  /// Returns whether the key's lock was prefetched. [#end] releases it unless a read has used it.
  boolean hasLocked(Key key) {
    return unclaimedLocks.contains(key);
  }

  /// Returns a moment before the oldest of the current answers was requested.
  ReclaimHistory.Moment since() {
    return requireNonNull(since);
  }

  boolean isActive() {
    return active;
  }

  private boolean isCurrent() {
    return active && flushes == state.buffer.flushes() && state.snapshot().equals(readAt);
  }

  private boolean isKnown(KeyRead read) {
    Key key = read.key();
    return find(key, read.lock()) != null
        || (read.presenceOnly() && state.found.suffices(key))
        || ((read.lock() == LockStrength.NONE || read.presenceOnly())
            && state.buffer.visible(key, Integer.MAX_VALUE) != null)
        || (!state.writeThrough.hasBegun()
            && state.lockedRows.find(key, read.lock(), readAt) != null);
  }

  private @Nullable Fetched find(Key key, LockStrength lock) {
    Fetched known = fetched.get(key);
    return known == null || known.lock.compareTo(lock) < 0 ? null : known;
  }

  private boolean send(Map<Key, LockStrength> wanted) {
    List<Request> requests = new ArrayList<>(wanted.size());
    wanted.forEach((key, lock) -> {
      boolean locks = lock != LockStrength.NONE;
      requests.add(new Request.Get(key, lock, locks ? WaitPolicy.NO_WAIT : WaitPolicy.WAIT));
      if (locks) {
        unclaimedLocks.add(key);
      }
    });
    Duration timeout = state.lockTimeout;
    Duration budget = timeout.isZero() || timeout.compareTo(BUDGET) > 0 ? BUDGET : timeout;
    List<RoutedAnswer> answers =
        state.draws.sendAcross(
            state.draws.header(requests, Integer.MAX_VALUE), requests, budget, state.cancellation);
    state.writeThrough.requireAlive();
    for (RoutedAnswer routed : answers) {
      if (routed.answer() instanceof Answer.Value(byte[] value, var _)) {
        bytes += value == null ? 0 : value.length;
      } else if (!(routed.answer() instanceof Answer.Refused refused)
          || refused.reason() != Answer.Reason.NEWER_VERSION) {
        return false;
      }
      Request.Get get = (Request.Get) requests.get(routed.index());
      fetched.put(get.key(), new Fetched(get.lock(), routed.answer()));
    }
    return bytes <= BYTES_MAX;
  }

  /// Returns the prefetched answers to the gets, or null if the caller must ask the ranges.
  ///
  /// @param seenUpTo the position up to which the gets see the transaction's writes
  @Nullable List<RoutedAnswer> answer(List<Request> gets, int seenUpTo) {
    if (!active) {
      return null;
    }
    if (state.keptSnapshot != null) {
      end();
      return null;
    }
    List<RoutedAnswer> answers = isCurrent() ? lookUp(gets) : null;
    if (answers == null) {
      List<KeyRead> reads = new ArrayList<>();
      gets.forEach(get -> reads.add(KeyRead.ofRow(get.span().start(), ((Request.Get) get).lock())));
      answers = fetch(reads) ? lookUp(gets) : null;
    }
    if (answers == null || seenUpTo < position) {
      end();
      return null;
    }
    return answers;
  }

  private @Nullable List<RoutedAnswer> lookUp(List<Request> gets) {
    List<RoutedAnswer> answers = new ArrayList<>(gets.size());
    for (Request request : gets) {
      Request.Get get = (Request.Get) request;
      Fetched known = find(get.key(), get.lock());
      if (known != null
          && (get.condition() == LockCondition.IF_ABSENT
              || get.condition() == LockCondition.IF_SAME_ROW)
          && !(known.answer instanceof Answer.Value)) {
        return null; // Only the range knows the kind of change.
      }
      // The answer "newer version" applies only to a read whose lock conflicts with changes.
      if (known == null
          || (get.lock().compareTo(LockStrength.KEY_SHARED) <= 0
              && known.lock != get.lock()
              && !(known.answer instanceof Answer.Value))) {
        return null;
      }
      answers.add(new RoutedAnswer(answers.size(), get, known.answer));
      known.used = true;
    }
    return answers;
  }

  /// Keeps the answers for the next statement. Returns false if there are none.
  boolean keep() {
    kept = active;
    return kept;
  }

  /// Discards the answers unless [#keep] was called, and returns whether they were kept.
  boolean statementBegins() {
    if (!kept) {
      end();
      return false;
    }
    kept = false;
    return true;
  }

  /// Discards the answers and releases the locks that no read has used.
  void end() {
    if (!active) {
      return;
    }
    active = false;
    kept = false;
    fetched.clear();
    if (state.idIfBegun() == null) {
      unclaimedLocks.clear(); // the transaction failed to begin, so nothing was sent
    }
    unclaimedLocks.removeIf(state.locked::containsKey);
    if (unclaimedLocks.isEmpty()) {
      return;
    }
    for (KeySpan span : state.locked.values()) {
      if (!span.isPoint()) {
        unclaimedLocks.subSet(span.start(), span.end()).clear();
      }
    }
    List<Request> releases =
        unclaimedLocks.stream().map(key -> HeldLocks.release(KeySpan.of(key))).toList();
    unclaimedLocks.clear();
    state.gateway.cleanup().releaseSomeLocks(state.lastHeader(), releases);
  }
}
