package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Answer.Reason;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.FoundRows;
import io.massifdb.txnlayer.ReadSpec;
import io.massifdb.txnlayer.RowMovedException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.coordinator.Lookup.Spec;
import io.massifdb.txnlayer.footprint.ReclaimHistory;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads single keys. Those that no [RowSources] answer go to the ranges, all in one round.
final class PointReads {
  private final TransactionContext context;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks locks;
  private final KnownRows known;
  private final RangeDraws draws;
  private final RowSources sources;
  private final ReadAhead ahead;
  private final LockingGets gets;
  private final RowFollower.Source followers;
  private final SnapshotMover mover;
  private final SpeculativeLocks speculative;

  /// The deletions and moves that the ranges reported to [#lockNewest].
  private final Map<Key, DepartedRow> departures = new HashMap<>();

  /// The new version that a range has sent to [#lockNewest] together with the lock.
  private @Nullable FoundRows brought;

  PointReads(
      TransactionContext context,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      HeldLocks locks,
      KnownRows known,
      RangeDraws draws,
      RowSources sources,
      ReadAhead ahead,
      LockingGets gets,
      RowFollower.Source followers,
      SnapshotMover mover,
      SpeculativeLocks speculative) {
    this.context = context;
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.locks = locks;
    this.known = known;
    this.draws = draws;
    this.sources = sources;
    this.ahead = ahead;
    this.gets = gets;
    this.followers = followers;
    this.mover = mover;
    this.speculative = speculative;
  }

  /// Reads values or checks keys, at the timestamp at which reads run now.
  List<byte @Nullable []> get(ReadView view, List<Key> keys, ReadSpec read) {
    Spec spec =
        new Spec(
            read.lock(),
            read.waitPolicy(),
            read.isCheck(),
            false,
            read.part(),
            LockCondition.ALWAYS);
    return get(view, keys, spec);
  }

  List<byte @Nullable []> findPresent(ReadView view, List<Key> keys) {
    LockStrength lock = locks.presenceLock(keys.size());
    Spec spec = new Spec(lock, WaitPolicy.WAIT, true, true);
    boolean drawnByRead = timestamps.isRangeDrawDue();
    Timestamp begun = timestamps.readsPresent() && !drawnByRead ? timestamps.read() : null;
    List<byte @Nullable []> values = get(view, keys, spec);
    if (timestamps.readsPresent() && drawnByRead) {
      begun = timestamps.statementSnapshot();
    }
    if (begun != null && values.contains(null)) {
      if (timestamps.read().isAfter(begun)) {
        requireSamePartition(keys.get(values.indexOf(null)), begun);
      }
      timestamps.advancePresent(); // the parent may be newer than the statement
      values = get(view, keys, spec);
    }
    return values;
  }

  /// A parent that moved to another partition during the check is a conflict, not a violation.
  private void requireSamePartition(Key missing, Timestamp since) {
    Request get =
        new Request.Get(
            missing, LockStrength.KEY_SHARED, WaitPolicy.WAIT, LockCondition.IF_SAME_ROW);
    if (gets.send(writes.header(Integer.MAX_VALUE).at(since), List.of(get)).getFirst().answer()
            instanceof Answer.Outdated outdated
        && outdated.departures().getFirst().outcome() == RowOutcome.Gone.TO_OTHER_PARTITION) {
      throw new RowMovedException();
    }
  }

  List<byte @Nullable []> claim(ReadView view, List<Key> keys, WaitPolicy waitPolicy) {
    return get(
        view,
        keys,
        conditional(LockStrength.NO_KEY_EXCLUSIVE, waitPolicy, true, LockCondition.IF_ABSENT));
  }

  private static Spec conditional(
      LockStrength lock, WaitPolicy waitPolicy, boolean check, LockCondition condition) {
    return new Spec(lock, waitPolicy, check, false, null, condition);
  }

  /// Reads for [ReadSpec.Purpose#FOLLOW] where the isolation level follows rows.
  FoundRows lockNewest(ReadView view, List<Key> keys, ReadSpec read) {
    LockStrength lock = read.lock();
    WaitPolicy waitPolicy = read.waitPolicy();
    Spec spec = conditional(lock, waitPolicy, false, LockCondition.IF_SAME_ROW);
    boolean opensSnapshot = opensSnapshot(keys);
    Lookup lookup = new Lookup(keys, spec, view.position());
    sources.answer(view, lookup);
    departures.clear();
    brought = null;
    if (!lookup.open().isEmpty()) {
      round(lookup, true, opensSnapshot);
    }
    List<Integer> outdated = lookup.open();
    if (outdated.isEmpty()) {
      return new FoundRows(keys, lookup.values());
    }
    boolean searched = read.purpose() == ReadSpec.Purpose.FOLLOW_SEARCHED;
    RowFollower follower = followers.of(spec.lock(), waitPolicy, searched);
    List<Key> present = new ArrayList<>(keys);
    List<Integer> changed = new ArrayList<>();
    for (int i : outdated) {
      Key key = follower.follow(keys.get(i), departures.get(keys.get(i)));
      if (key != null) {
        present.set(i, key);
        changed.add(i);
      }
    }
    FoundRows sent = brought;
    follower.finish(sent == null ? null : sent.readAt());
    if (sent != null) {
      // The read at the present timestamp then needs no request.
      known.keepLocked(keys.get(outdated.getFirst()), sent.value(), spec.lock(), sent.readAt());
    }
    if (!changed.isEmpty()) {
      Spec locked = conditional(lock, waitPolicy, false, LockCondition.IF_PRESENT);
      List<byte @Nullable []> newest =
          timestamps.atPresent(
              () -> get(view, changed.stream().map(present::get).toList(), locked));
      // The row is gone, although its leaseholder has reported no deletion or move.
      if (newest.contains(null)) {
        follower.vanished();
      }
      for (int i = 0; i < changed.size(); i++) {
        lookup.values[changed.get(i)] = newest.get(i);
      }
    }
    return new FoundRows(present, lookup.values());
  }

  /// Checks the keys under exclusive locks. It reads above the snapshot where a newer version
  /// exists, but does not move the snapshot.
  List<byte @Nullable []> checkNewest(List<Key> keys) {
    Spec spec = new Spec(LockStrength.EXCLUSIVE, WaitPolicy.WAIT, true, false);
    Lookup lookup = new Lookup(keys, spec, Integer.MAX_VALUE);
    sources.fromTransaction(lookup);
    for (boolean first = true; !lookup.open().isEmpty(); first = false) {
      timestamps.readingAt(
          first ? timestamps.read() : timestamps.allocate(), () -> round(lookup, true, false));
    }
    return lookup.values();
  }

  private List<byte @Nullable []> get(ReadView view, List<Key> keys, Spec spec) {
    boolean opensSnapshot = opensSnapshot(keys);
    Lookup lookup = new Lookup(keys, spec, spec.check() ? Integer.MAX_VALUE : view.position());
    sources.answer(view, lookup);
    if (speculative.areAllowed() && spec.isPlain() && readSpeculatively(view, lookup)) {
      return lookup.values();
    }
    boolean refreshes = context.isolation.validatesReads();
    for (; !lookup.open().isEmpty(); opensSnapshot = false) {
      round(lookup, refreshes, opensSnapshot);
      if (lookup.open().isEmpty()) {
        break;
      }
      mover.move(spec.keepsValues() ? lookup.openKeys() : List.of(), spec.lock());
      if (refreshes) {
        sources.fromTransaction(lookup); // The move may have fetched some of the rows.
      } else {
        // Nothing was refreshed, so all keys are read again at the new timestamp.
        lookup.reopen();
        lookup.offer(
            i -> !spec.locksOwnWrites() && writes.visible(keys.get(i), lookup.position) != null);
      }
    }
    return lookup.values();
  }

  private boolean opensSnapshot(List<Key> keys) {
    return keys.size() == 1 && timestamps.needsSnapshot();
  }

  /// Returns false if the caller must still read the keys, without a lock.
  private boolean readSpeculatively(ReadView view, Lookup lookup) {
    List<KeySpan> spans = lookup.open().stream().map(i -> KeySpan.of(lookup.keys.get(i))).toList();
    SpeculativeLocks.Read read = speculative.begin(view, spans);
    while (read != null && read.locks()) {
      speculative.mayHold(spans);
      List<Answer> answers = askSpeculatively(view, spans, read);
      Answer refusal =
          answers.stream().filter(it -> !(it instanceof Answer.Value)).findFirst().orElse(null);
      if (refusal == null) {
        writes.requireAlive();
        for (int i = 0; i < spans.size(); i++) {
          byte[] value = ((Answer.Value) answers.get(i)).value();
          lookup.values[lookup.open().get(i)] = value;
          reads.noteRow(spans.get(i).start(), value, lookup.spec.part());
          if (value != null) {
            known.keepFound(spans.get(i).start());
          }
        }
        read.granted();
        return true;
      }
      read.refused(refusal);
    }
    return false;
  }

  private List<Answer> askSpeculatively(
      ReadView view, List<KeySpan> points, SpeculativeLocks.Read read) {
    List<Request> requests = new ArrayList<>(points.size());
    points.forEach(
        it -> requests.add(new Request.Get(it.start(), read.strength(), read.waitPolicy())));
    Spec spec =
        new Spec(read.strength(), WaitPolicy.WAIT, false, false); // a beginning read never waits
    Answer first =
        mayBeginWith(requests, spec)
            ? beginWith(
                new Request.Get(points.getFirst().start(), spec.lock(), spec.waitPolicy()), spec)
            : null;
    if (first != null) {
      return List.of(first);
    }
    return draws
        .sendAcross(
            draws.header(requests, view.position()), requests, read.budget(), context.cancellation)
        .stream()
        .map(RoutedAnswer::answer)
        .toList();
  }

  /// NOWAIT and SKIP LOCKED reads cannot begin a transaction: after a lost reply they would mistake
  /// their own leftover lock for another transaction's.
  private boolean mayBeginWith(List<Request> requests, Spec spec) {
    return requests.size() == 1
        && (spec.lock() == LockStrength.NONE || spec.waitPolicy() == WaitPolicy.WAIT)
        && timestamps.idIfBegun() == null
        && !draws.isOracleNearer(requests.getFirst().span().start());
  }

  /// Sends the transaction's first read and lets the leaseholder allocate the begin timestamp (ADR
  /// 0027). Returns null if the read must be sent in the usual way. The transaction has then begun
  /// if another one was in the way, but not if no answer came.
  private @Nullable Answer beginWith(Request get, Spec spec) {
    try (var _ = context.gateway.registry().beginning()) {
      SendOutcome outcome =
          context
              .gateway
              .sender()
              .sendToOneRange(
                  timestamps.beginningHeader(),
                  List.of(get),
                  context.deadline(),
                  context.cancellation);
      if (!(outcome
              instanceof SendOutcome.Answered(List<Answer> answers, boolean _, Timestamp begin))
          || begin == null) {
        return null;
      }
      Answer answer = answers.getFirst();
      boolean isDone =
          answer instanceof Answer.Value
              || answer instanceof Answer.Outdated
              || isRefused(answer, Reason.NEWER_VERSION);
      if (isDone || isRefused(answer, Reason.LOCK_NOT_AVAILABLE)) {
        if (spec.lock() != LockStrength.NONE && !spec.lock().isSpeculative()) {
          locks.asked(get.span(), spec.lock()); // before begin, which may throw
        }
        timestamps.begin(begin);
      }
      return isDone ? answer : null;
    }
  }

  private static boolean isRefused(Answer answer, Reason why) {
    return answer instanceof Answer.Refused(Reason reason, String _) && reason == why;
  }

  /// Reads the value in the ranges as a guard, ignoring the write buffer.
  byte @Nullable [] getIgnoringBuffer(Key key) {
    Spec spec = new Spec(LockStrength.NONE, WaitPolicy.WAIT, true, false);
    Lookup lookup = new Lookup(List.of(key), spec, Integer.MIN_VALUE);
    round(lookup, true, false);
    return lookup.values[0];
  }

  FoundRows getNewest(Key key, LockStrength lock) {
    Spec spec = new Spec(lock, WaitPolicy.WAIT, false, false);
    Request get = new Request.Get(key, lock, WaitPolicy.WAIT);
    context.lifecycle.raise(Lifecycle.Event.WAIT);
    writes.awaitFlush();
    while (true) {
      boolean begun = timestamps.idIfBegun() != null;
      TransactionId id = timestamps.id();
      Timestamp at = begun ? timestamps.allocate() : id.begin();
      TransactionHeader header = writes.headerAt(at, 0);
      if (lock != LockStrength.NONE) {
        context.watcher().locks(get.span());
        locks.asked(get.span(), lock);
      }
      Answer answer =
          context
              .sendWaitingForLocks(header, List.of(get), context.cancellation)
              .getFirst()
              .answer();
      if (answer instanceof Answer.Value found) {
        return newest(key, found, at);
      }
      var _ = mustMove(answer, spec); // the lock is kept for the retry
    }
  }

  private static FoundRows newest(Key key, Answer.Value found, Timestamp at) {
    return new FoundRows(
        List.of(key), Collections.<byte @Nullable []>singletonList(found.value()), at);
  }

  /// Sends one round, and leaves those keys open that must be read again at a later timestamp.
  ///
  /// @param keepsRest whether the other keys' results stay valid in that case
  /// @param opensSnapshot see [SnapshotMover#offerMove]
  private void round(Lookup lookup, boolean keepsRest, boolean opensSnapshot) {
    List<Key> keys = lookup.keys;
    List<Integer> open = lookup.open();
    Spec spec = lookup.spec;
    int position = lookup.position;
    List<Request> requests = new ArrayList<>(open.size());
    for (int i : open) {
      requests.add(new Request.Get(keys.get(i), spec.lock(), spec.waitPolicy(), spec.condition()));
    }
    if (spec.lock() != LockStrength.NONE) {
      // Other transactions may meet the first lock while this round still waits for the next.
      requests.forEach(request -> context.watcher().locks(request.span()));
    }
    List<RoutedAnswer> answers =
        ask(requests, position < 0 ? Integer.MAX_VALUE : position, spec, opensSnapshot);
    writes.requireAlive();
    List<Integer> again = new ArrayList<>();
    List<RoutedAnswer> read = new ArrayList<>();
    for (RoutedAnswer routed : answers) {
      int at = open.get(routed.index());
      boolean own = writes.visible(keys.get(at), position) != null;
      // A check of the transaction's own write needs only the lock. The write validates itself.
      boolean counts = !(own && spec.check());
      Timestamp movedTo = routed.movedTo();
      if (movedTo != null
          && spec.keepsSameRow()
          && movedTo.isAfter(timestamps.read())
          && routed.answer() instanceof Answer.Value newer) {
        brought = newest(keys.get(at), newer, movedTo);
        again.add(at);
      } else if (routed.answer() instanceof Answer.Value value) {
        if (!own) {
          lookup.values[at] = value.value();
        }
        if (LockingGets.isGranted(routed)) {
          keepLocked(keys.get(at), value.value(), spec.lock());
        }
        if (counts) {
          read.add(routed);
        }
      } else if (routed.answer() instanceof Answer.Outdated outdated) {
        departures.put(keys.get(at), outdated.departures().getFirst());
        reads.noteRead(routed.request().span(), false);
        again.add(at);
      } else if (mustMove(routed.answer(), spec) && counts) {
        again.add(at);
      }
    }
    if (again.isEmpty() || keepsRest) {
      read.forEach(
          it -> note(it.request().span().start(), ((Answer.Value) it.answer()).value(), spec));
    }
    lookup.leaveOpen(again);
  }

  private void note(Key key, byte @Nullable [] value, Spec spec) {
    boolean isLocked = spec.lock() != LockStrength.NONE;
    if (value == null) {
      // A skipped row reads as absent, but nothing relies on that. Below SERIALIZABLE nothing
      // relies on a missing parent either: the statement fails, or the key is checked again.
      if (!isLocked || spec.waitPolicy() != WaitPolicy.SKIP_LOCKED) {
        reads.noteRead(KeySpan.of(key), spec.check() && !spec.presenceOnly());
      }
      return;
    }
    boolean isTaken = spec.condition() == LockCondition.IF_ABSENT;
    if (spec.presenceOnly() || (isTaken && context.isolation.validatesReads())) {
      reads.notePresent(key);
    } else if (spec.part() != null) {
      reads.noteRow(key, value, spec.part());
    } else if (isLocked && !spec.check()) {
      reads.noteLockedRow(key, spec.lock());
    } else {
      reads.noteRead(KeySpan.of(key), spec.check() && !isTaken);
    }
    known.keepFound(key);
  }

  private List<RoutedAnswer> ask(
      List<Request> requests, int position, Spec spec, boolean opensSnapshot) {
    List<RoutedAnswer> fetched = ahead.answer(requests, position);
    if (fetched != null && gets.accept(fetched, ahead.since())) {
      return fetched;
    }
    ReclaimHistory.Moment sent = context.gateway.registry().now();
    TransactionHeader offered = draws.offer(requests, position);
    Answer first = mayBeginWith(requests, spec) ? beginWith(requests.getFirst(), spec) : null;
    if (first != null) {
      List<RoutedAnswer> answers = List.of(new RoutedAnswer(0, requests.getFirst(), first));
      if (gets.accept(answers, sent)) {
        return answers;
      }
    }
    TransactionHeader header = offered != null ? offered : writes.header(position);
    return requests.size() == 1
            && (spec.keepsValues() || spec.keepsSameRow())
            && spec.waitPolicy() == WaitPolicy.WAIT
        ? lockOne(header, requests, spec, opensSnapshot)
        : gets.send(header, requests);
  }

  /// Locks one key. If its row has a newer version, the range may read that at a new timestamp. The
  /// snapshot then moves there, except where the statement must keep it and follows the row.
  private List<RoutedAnswer> lockOne(
      TransactionHeader header, List<Request> get, Spec spec, boolean opensSnapshot) {
    Key key = get.getFirst().span().start();
    TransactionHeader offer =
        spec.keepsValues() || opensSnapshot ? mover.offerMove(header, key, opensSnapshot) : header;
    boolean refreshes = context.isolation.validatesReads() && !timestamps.isOverridden();
    boolean onlyDraws = (refreshes || spec.keepsSameRow()) && mover.mayDrawAtRange(offer, key);
    List<RoutedAnswer> answers =
        gets.send(onlyDraws ? offer.withEarlierReads(List.of()) : offer, get);
    Timestamp movedTo = answers.getFirst().movedTo();
    if (movedTo != null && !onlyDraws) {
      mover.movedByRange(movedTo);
    } else if (movedTo != null && refreshes) {
      mover.validateAt(movedTo);
    }
    return answers;
  }

  private void keepLocked(Key key, byte @Nullable [] found, LockStrength lock) {
    if (lock == LockStrength.NONE || lock == LockStrength.KEY_SHARED) { // the value may change
      return;
    }
    if (found != null && writes.hasFlushed()) {
      known.forgetLocked(key); // it may be this transaction's intent
    } else {
      known.keepLocked(key, found, lock, timestamps.read());
    }
  }

  /// Returns true if the lock was granted on a newer version, and false if the row was skipped.
  /// Throws for any other refusal.
  private boolean mustMove(Answer answer, Spec spec) {
    context.failIfCancelled();
    if (answer instanceof Answer.Unknown(String message)) {
      throw new TransactionUnavailableException(message);
    }
    if (!(answer instanceof Answer.Refused refused)) {
      throw new AssertionError("a get was answered " + answer);
    }
    if (refused.reason() == Reason.NEWER_VERSION) {
      return true;
    }
    if (refused.reason() == Reason.LOCK_NOT_AVAILABLE
        && spec.waitPolicy() == WaitPolicy.SKIP_LOCKED) {
      return false;
    }
    throw Refusals.exception(refused);
  }
}
