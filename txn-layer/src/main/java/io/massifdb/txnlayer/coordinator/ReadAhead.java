package io.massifdb.txnlayer.coordinator;

import static java.util.Objects.requireNonNull;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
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
import org.jspecify.annotations.Nullable;

/// Prefetches the answers to upcoming point reads in one round. An answer counts as a read only
/// when it is used, so an unused one causes no conflict. [KnownRows] keeps the answers.
///
/// Locks are prefetched only if all are free, and unused ones are released before the transaction
/// waits for any lock. So it waits and deadlocks only where it would without prefetching. Every
/// event of the [Lifecycle] ends it. Confined to the transaction's thread.
final class ReadAhead {
  /// How long a prefetch waits for a committing transaction or a leader election. The actual read
  /// waits longer.
  private static final Duration BUDGET = Duration.ofSeconds(1);

  private final TransactionContext context;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final HeldLocks locks;
  private final KnownRows known;
  private final RangeDraws draws;
  private boolean active;
  private boolean kept;
  private ReclaimHistory.@Nullable Moment since;

  /// The answers include the transaction's own intents up to this position.
  private int position;

  ReadAhead(
      TransactionContext context,
      Timestamps timestamps,
      WriteSet writes,
      HeldLocks locks,
      KnownRows known,
      RangeDraws draws) {
    this.context = context;
    this.timestamps = timestamps;
    this.writes = writes;
    this.locks = locks;
    this.known = known;
    this.draws = draws;
    context.lifecycle.add(_ -> end());
  }

  /// Returns false, and keeps nothing, if the prefetch would have had to wait.
  boolean fetch(List<KeyRead> reads) {
    Map<Key, LockStrength> wanted = new LinkedHashMap<>();
    boolean drawnByRead = timestamps.isRangeDrawDue();
    if (drawnByRead || !isCurrent()) {
      wanted.putAll(known.dropAhead());
      since = context.gateway.registry().now();
      // No cached row belongs to a snapshot that has yet to be drawn.
      known.readAheadAt(drawnByRead ? Timestamp.MAX : timestamps.read());
      position = writes.hasFlushed() ? writes.position() : 0;
    }
    active = true;
    LockStrength onParents =
        locks.presenceLock(reads.stream().filter(KeyRead::presenceOnly).count());
    for (KeyRead asked : reads) {
      LockStrength lock = asked.presenceOnly() ? onParents : asked.lock();
      KeyRead read = new KeyRead(asked.key(), lock, asked.presenceOnly());
      if (!isKnown(read)) {
        wanted.merge(read.key(), read.lock(), (a, b) -> a.compareTo(b) > 0 ? a : b);
      }
    }
    if (wanted.isEmpty() || send(wanted)) {
      if (drawnByRead) {
        known.readAheadAt(timestamps.read());
      }
      return true;
    }
    end();
    context.failIfCancelled();
    return false;
  }

  /// Returns a moment before the oldest of the current answers was requested.
  ReclaimHistory.Moment since() {
    return requireNonNull(since);
  }

  boolean isActive() {
    return active;
  }

  private boolean isCurrent() {
    return active && known.areAheadValid();
  }

  private boolean isKnown(KeyRead read) {
    Key key = read.key();
    return known.makesReadAheadNeedless(key, read.lock())
        || (read.presenceOnly() && known.exists(key) && locks.sufficeForParent(key))
        || ((read.lock() == LockStrength.NONE || read.presenceOnly()) && writes.isBuffered(key));
  }

  private boolean send(Map<Key, LockStrength> wanted) {
    List<Request> requests = new ArrayList<>(wanted.size());
    wanted.forEach((key, lock) -> {
      boolean isLocking = lock != LockStrength.NONE;
      requests.add(new Request.Get(key, lock, isLocking ? WaitPolicy.NO_WAIT : WaitPolicy.WAIT));
      if (isLocking) {
        locks.askedAhead(key);
      }
    });
    Duration timeout = context.lockTimeout();
    Duration budget = timeout.isZero() || timeout.compareTo(BUDGET) > 0 ? BUDGET : timeout;
    List<RoutedAnswer> answers =
        draws.sendAcross(
            draws.header(requests, Integer.MAX_VALUE), requests, budget, context.cancellation);
    writes.requireAlive();
    for (RoutedAnswer routed : answers) {
      if (!(routed.answer() instanceof Answer.Value)
          && !(routed.answer() instanceof Answer.Refused refused
              && refused.reason() == Answer.Reason.NEWER_VERSION)) {
        return false;
      }
      Request.Get get = (Request.Get) requests.get(routed.index());
      known.keepAhead(get.key(), get.lock(), routed.answer());
    }
    return !known.isAheadOverfull();
  }

  /// Returns the prefetched answers to the gets, or null if the caller must ask the ranges.
  ///
  /// @param seenUpTo the position up to which the gets see the transaction's writes
  @Nullable List<RoutedAnswer> answer(List<Request> gets, int seenUpTo) {
    if (!active) {
      return null;
    }
    if (timestamps.isKept()) {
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
      KnownRows.Fetched fetched = known.ahead(get.key(), get.lock());
      if (fetched != null
          && (get.condition() == LockCondition.IF_ABSENT
              || get.condition() == LockCondition.IF_SAME_ROW)
          && !(fetched.answer() instanceof Answer.Value)) {
        return null; // Only the range knows the kind of change.
      }
      // The answer "newer version" applies only to a read whose lock conflicts with changes.
      if (fetched == null
          || (get.lock().compareTo(LockStrength.KEY_SHARED) <= 0
              && fetched.lock() != get.lock()
              && !(fetched.answer() instanceof Answer.Value))) {
        return null;
      }
      answers.add(new RoutedAnswer(answers.size(), get, fetched.answer()));
      known.useAhead(get.key());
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
    var _ = known.dropAhead();
    locks.releaseUnusedAhead();
  }
}
