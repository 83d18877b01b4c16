package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Answer.Reason;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.NewestValue;
import io.massifdb.txnlayer.PartOfRow;
import io.massifdb.txnlayer.RowMovedException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.footprint.LockedRows;
import io.massifdb.txnlayer.footprint.ReclaimHistory;
import io.massifdb.txnlayer.footprint.WriteBuffer;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads single keys, all in one round, and merges the result with the write buffer.
final class PointReads {
  private static final byte[] PRESENT = {};

  private final TransactionState state;
  private final SnapshotMover mover;
  private final LockingGets gets;
  private final SpeculativeLocks speculative;

  /// The deletions and moves that the ranges reported to [#lockNewest].
  private final Map<Key, DepartedRow> departures = new HashMap<>();

  /// The new version that a range has sent to [#lockNewest] together with the lock.
  private @Nullable NewestValue brought;

  PointReads(TransactionState state, SnapshotMover mover, SpeculativeLocks speculative) {
    this.speculative = speculative;
    this.state = state;
    this.mover = mover;
    this.gets = new LockingGets(state);
  }

  /// @param check whether the read sees the running statement's writes and is a guard
  List<byte @Nullable []> get(
      List<Key> keys, LockStrength lock, WaitPolicy waitPolicy, boolean check) {
    return get(keys, new Spec(lock, waitPolicy, check, false));
  }

  List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part) {
    return get(
        keys,
        new Spec(LockStrength.NONE, WaitPolicy.WAIT, false, false, part, LockCondition.ALWAYS));
  }

  List<Boolean> arePresent(List<Key> keys) {
    LockStrength lock = state.presenceLock(keys.size());
    Spec spec = new Spec(lock, WaitPolicy.WAIT, true, true);
    boolean drawnByRead = state.draws.areDue();
    Timestamp begun = state.readsPresent && !drawnByRead ? state.snapshot() : null;
    List<byte @Nullable []> values = get(keys, spec);
    if (state.readsPresent && drawnByRead) {
      begun = Objects.requireNonNullElseGet(state.keptSnapshot, state::snapshot);
    }
    if (begun != null && values.contains(null)) {
      if (state.snapshot().isAfter(begun)) {
        requireSamePartition(keys.get(values.indexOf(null)), begun);
      }
      state.advancePresent(); // the parent may be newer than the statement
      values = get(keys, spec);
    }
    return values.stream().map(Objects::nonNull).toList();
  }

  /// A parent that moved to another partition during the check is a conflict, not a violation.
  private void requireSamePartition(Key missing, Timestamp since) {
    Request get =
        new Request.Get(
            missing, LockStrength.KEY_SHARED, WaitPolicy.WAIT, LockCondition.IF_SAME_ROW);
    if (gets.send(state.header(Integer.MAX_VALUE).at(since), List.of(get)).getFirst().answer()
            instanceof Answer.Outdated outdated
        && outdated.departures().getFirst().outcome() == RowOutcome.Gone.TO_OTHER_PARTITION) {
      throw new RowMovedException();
    }
  }

  List<byte @Nullable []> claim(List<Key> keys, WaitPolicy waitPolicy) {
    return get(
        keys,
        conditional(LockStrength.NO_KEY_EXCLUSIVE, waitPolicy, true, LockCondition.IF_ABSENT));
  }

  private static Spec conditional(
      LockStrength lock, WaitPolicy waitPolicy, boolean check, LockCondition condition) {
    return new Spec(lock, waitPolicy, check, false, null, condition);
  }

  /// See [Transaction#followRows].
  List<@Nullable KeyValue> lockNewest(
      List<Key> keys, LockStrength lock, WaitPolicy waitPolicy, boolean searched) {
    Spec spec = conditional(lock, waitPolicy, false, LockCondition.IF_SAME_ROW);
    boolean opensSnapshot = opensSnapshot(keys);
    byte[] @Nullable [] values = new byte[keys.size()] @Nullable [];
    List<Integer> open = fillKnown(keys, values, state.statementStart, spec);
    departures.clear();
    brought = null;
    List<Integer> outdated =
        open.isEmpty()
            ? open
            : round(keys, open, values, state.statementStart, spec, true, opensSnapshot);
    if (outdated.isEmpty()) {
      return KeyValue.ofPresent(keys, Arrays.asList(values));
    }
    RowFollower follower = new RowFollower(state, mover, spec.lock(), waitPolicy, searched);
    List<Key> present = new ArrayList<>(keys);
    List<Integer> changed = new ArrayList<>();
    for (int i : outdated) {
      Key key = follower.follow(keys.get(i), departures.get(keys.get(i)));
      if (key != null) {
        present.set(i, key);
        changed.add(i);
      }
    }
    NewestValue sent = brought;
    follower.finish(sent == null ? null : sent.readAt());
    if (sent != null) {
      // The read at the present timestamp then needs no request.
      state.lockedRows.keep(
          keys.get(outdated.getFirst()), sent.value(), spec.lock(), sent.readAt());
    }
    if (!changed.isEmpty()) {
      Spec locked = conditional(lock, waitPolicy, false, LockCondition.IF_PRESENT);
      List<byte @Nullable []> newest =
          state.atPresent(() -> get(changed.stream().map(present::get).toList(), locked));
      // The row is gone, although its leaseholder has reported no deletion or move.
      if (newest.contains(null)) {
        follower.vanished();
      }
      for (int i = 0; i < changed.size(); i++) {
        values[changed.get(i)] = newest.get(i);
      }
    }
    return KeyValue.ofPresent(present, Arrays.asList(values));
  }

  /// Checks the keys under exclusive locks. It reads above the snapshot where a newer version
  /// exists, but does not move the snapshot.
  List<byte @Nullable []> checkNewest(List<Key> keys) {
    Spec spec = new Spec(LockStrength.EXCLUSIVE, WaitPolicy.WAIT, true, false);
    byte[] @Nullable [] values = new byte[keys.size()] @Nullable [];
    List<Integer> open = fillKnown(keys, values, Integer.MAX_VALUE, spec);
    for (boolean first = true; !open.isEmpty(); first = false) {
      state.readingAt(
          first ? state.snapshot() : state.allocateTimestamp(),
          () -> open.retainAll(round(keys, open, values, Integer.MAX_VALUE, spec, true, false)));
    }
    return Arrays.asList(values);
  }

  private List<byte @Nullable []> get(List<Key> keys, Spec spec) {
    LockStrength lock = spec.lock();
    boolean check = spec.check();
    int position = check ? Integer.MAX_VALUE : state.statementStart;
    boolean opensSnapshot = opensSnapshot(keys);
    byte[] @Nullable [] values = new byte[keys.size()] @Nullable [];
    List<Integer> open = fillKnown(keys, values, position, spec);
    if (speculative.areAllowed() && spec.isPlain() && readSpeculatively(keys, open, values, spec)) {
      return Arrays.asList(values);
    }
    while (!open.isEmpty()) {
      // Below SERIALIZABLE nothing is refreshed, so all keys are read again at the new timestamp.
      open =
          round(
              keys,
              open,
              values,
              position,
              spec,
              state.isolation == IsolationLevel.SERIALIZABLE,
              opensSnapshot);
      opensSnapshot = false;
      if (!open.isEmpty()) {

        mover.move(spec.keepsValues() ? open.stream().map(keys::get).toList() : List.of(), lock);
        open =
            state.isolation == IsolationLevel.SERIALIZABLE
                ? stillUnknown(keys, open, values, position, spec)
                : remaining(keys, position, spec);
      }
    }
    return Arrays.asList(values);
  }

  private boolean opensSnapshot(List<Key> keys) {
    return keys.size() == 1 && state.needsSnapshot();
  }

  /// Fills in the values that the gateway knows, and returns the indexes of the keys to fetch.
  private List<Integer> fillKnown(
      List<Key> keys, byte[] @Nullable [] values, int position, Spec spec) {
    if (spec.lock().isExclusive() && !spec.check()) {
      state.writeThrough.limitLocks();
    }
    List<Integer> open = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      WriteBuffer.Write own = state.buffer.visible(keys.get(i), position);
      if (own != null) {
        values[i] = own.value();
      }
      if (own == null && spec.presenceOnly() && state.found.relyOn(keys.get(i))) {
        values[i] = PRESENT;
      } else if (own == null || spec.locksOwnWrites()) {
        LockedRows.Row known = lockedBefore(keys.get(i), spec.lock(), spec.check());
        if (known == null) {
          open.add(i);
        } else if (own == null) {
          values[i] = known.value();
        }
      }
    }
    return open;
  }

  /// Returns false if the caller must still read the keys, without a lock.
  private boolean readSpeculatively(
      List<Key> keys, List<Integer> open, byte[] @Nullable [] values, Spec spec) {
    List<KeySpan> spans = open.stream().map(i -> KeySpan.of(keys.get(i))).toList();
    SpeculativeLocks.Read read = speculative.begin(spans);
    while (read != null && read.locks()) {
      read.mayHold(spans);
      List<Answer> answers = askSpeculatively(spans, read);
      Answer refusal =
          answers.stream().filter(it -> !(it instanceof Answer.Value)).findFirst().orElse(null);
      if (refusal == null) {
        state.writeThrough.requireAlive();
        for (int i = 0; i < spans.size(); i++) {
          values[open.get(i)] = ((Answer.Value) answers.get(i)).value();
          state.noteRow(spans.get(i).start(), values[open.get(i)], spec.part());
          if (values[open.get(i)] != null) {
            state.found.add(spans.get(i).start());
          }
        }
        read.granted();
        return true;
      }
      read.refused(refusal);
    }
    return false;
  }

  private List<Answer> askSpeculatively(List<KeySpan> points, SpeculativeLocks.Read read) {

    List<Request> requests = new ArrayList<>(points.size());
    points.forEach(it ->
        requests.add(new Request.Get(it.start(), LockStrength.SPECULATIVE, read.waitPolicy())));
    Spec spec =
        new Spec(
            LockStrength.SPECULATIVE,
            WaitPolicy.WAIT,
            false,
            false); // a beginning read never waits
    Answer first =
        mayBeginWith(requests, spec)
            ? beginWith(
                new Request.Get(points.getFirst().start(), spec.lock(), spec.waitPolicy()), spec)
            : null;
    if (first != null) {
      return List.of(first);
    }
    return state
        .draws
        .sendAcross(
            state.draws.header(requests, state.statementStart),
            requests,
            read.budget(),
            state.cancellation)
        .stream()
        .map(RoutedAnswer::answer)
        .toList();
  }

  /// Fills in the rows that were fetched while the snapshot moved, and returns the other indexes.
  private List<Integer> stillUnknown(
      List<Key> keys, List<Integer> open, byte[] @Nullable [] values, int position, Spec spec) {
    List<Integer> unknown = new ArrayList<>();
    for (int i : open) {
      LockedRows.Row known = lockedBefore(keys.get(i), spec.lock(), spec.check());
      if (known == null) {
        unknown.add(i);
      } else if (state.buffer.visible(keys.get(i), position) == null) {
        values[i] = known.value();
      }
    }
    return unknown;
  }

  /// Returns the cached row if the key was read and locked before.
  private LockedRows.@Nullable Row lockedBefore(Key key, LockStrength lock, boolean check) {
    if (state.lockedRows.isEmpty() || state.writeThrough.hasBegun()) {
      return null; // own intents may cover the row
    }
    if (state.draws.areDue()) {
      return null; // the rows belong to an earlier snapshot
    }
    LockedRows.Row known = state.lockedRows.find(key, lock, state.snapshot());
    if (known != null) {
      state.noteRead(KeySpan.of(key), check || known.value() != null);
    }
    return known;
  }

  /// NOWAIT and SKIP LOCKED reads cannot begin a transaction: after a lost reply they would mistake
  /// their own leftover lock for another transaction's.
  private boolean mayBeginWith(List<Request> requests, Spec spec) {
    return requests.size() == 1
        && (spec.lock() == LockStrength.NONE || spec.waitPolicy() == WaitPolicy.WAIT)
        && state.idIfBegun() == null
        && !state.draws.isOracleNearer(requests.getFirst().span().start());
  }

  /// Sends the transaction's first read and lets the leaseholder allocate the begin timestamp (ADR
  /// 0027). Returns null if the read must be sent in the usual way. The transaction has then begun
  /// if another one was in the way, but not if no answer came.
  private @Nullable Answer beginWith(Request get, Spec spec) {
    try (var _ = state.gateway.registry().beginning()) {
      SendOutcome outcome =
          state
              .gateway
              .sender()
              .sendToOneRange(
                  TransactionHeader.beginning(state.gateway.self()).withPatience(state.isPatient),
                  List.of(get),
                  state.deadline(),
                  state.cancellation);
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
        if (spec.lock() != LockStrength.NONE && spec.lock() != LockStrength.SPECULATIVE) {
          state.noteLocked(get.span(), spec.lock()); // before begin, which may throw
        }
        state.begin(begin);
      }
      return isDone ? answer : null;
    }
  }

  private static boolean isRefused(Answer answer, Reason why) {
    return answer instanceof Answer.Refused(Reason reason, String _) && reason == why;
  }

  /// Reads the value in the ranges as a guard, ignoring the write buffer.
  byte @Nullable [] getIgnoringBuffer(Key key) {
    byte[] @Nullable [] value = new byte[1] @Nullable [];
    Spec spec = new Spec(LockStrength.NONE, WaitPolicy.WAIT, true, false);
    round(List.of(key), List.of(0), value, Integer.MIN_VALUE, spec, true, false);
    return value[0];
  }

  NewestValue getNewest(Key key, LockStrength lock) {
    Spec spec = new Spec(lock, WaitPolicy.WAIT, false, false);
    Request get = new Request.Get(key, lock, WaitPolicy.WAIT);
    state.writeThrough.awaitFlush();
    while (true) {
      boolean begun = state.idIfBegun() != null;
      TransactionId id = state.id();
      Timestamp at = begun ? state.allocateTimestamp() : id.begin();
      TransactionHeader header =
          new TransactionHeader(id, state.anchor(), state.gateway.self(), at, 0);
      if (lock != LockStrength.NONE) {
        state.watcher.locks(get.span());
        state.noteLocked(get.span(), lock);
      }
      Answer answer =
          state.sendWaitingForLocks(header, List.of(get), state.cancellation).getFirst().answer();
      if (answer instanceof Answer.Value found) {
        return new NewestValue(found.value(), at);
      }
      var _ = mustMove(answer, spec); // the lock is kept for the retry
    }
  }

  private record Spec(
      LockStrength lock,
      WaitPolicy waitPolicy,
      boolean check,
      boolean presenceOnly,
      @Nullable PartOfRow part,
      LockCondition condition) {
    Spec(LockStrength lock, WaitPolicy waitPolicy, boolean check, boolean presenceOnly) {
      this(lock, waitPolicy, check, presenceOnly, null, LockCondition.ALWAYS);
    }

    /// A key that was written without a lock still needs one, unless it is only checked as a
    /// parent.
    boolean locksOwnWrites() {
      return lock != LockStrength.NONE && !presenceOnly;
    }

    /// Whether the lock keeps others from changing the row, or from inserting it.
    boolean keepsValues() {
      return stopsUpdates() && condition == LockCondition.ALWAYS;
    }

    /// Whether the lock keeps others from changing a row that has stayed at its key.
    boolean keepsSameRow() {
      return stopsUpdates() && condition == LockCondition.IF_SAME_ROW;
    }

    private boolean stopsUpdates() {
      return lock != LockStrength.NONE && lock != LockStrength.KEY_SHARED;
    }

    boolean isPlain() {
      return lock == LockStrength.NONE && waitPolicy == WaitPolicy.WAIT && !check;
    }
  }

  private List<Integer> remaining(List<Key> keys, int position, Spec spec) {
    List<Integer> open = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      if (spec.locksOwnWrites() || state.buffer.visible(keys.get(i), position) == null) {
        open.add(i);
      }
    }
    return open;
  }

  /// Sends one round, and returns the indexes of the keys that must be read again at a later
  /// timestamp.
  ///
  /// @param keepsRest whether the other keys' results stay valid in that case
  /// @param opensSnapshot see [SnapshotMover#offerMove]
  private List<Integer> round(
      List<Key> keys,
      List<Integer> open,
      byte[] @Nullable [] values,
      int position,
      Spec spec,
      boolean keepsRest,
      boolean opensSnapshot) {
    List<Request> requests = new ArrayList<>(open.size());
    for (int i : open) {
      requests.add(new Request.Get(keys.get(i), spec.lock(), spec.waitPolicy(), spec.condition()));
    }
    if (spec.lock() != LockStrength.NONE) {
      // Other transactions may meet the first lock while this round still waits for the next.
      requests.forEach(request -> state.watcher.locks(request.span()));
    }
    List<RoutedAnswer> answers =
        ask(requests, position < 0 ? Integer.MAX_VALUE : position, spec, opensSnapshot);
    state.writeThrough.requireAlive();
    List<Integer> again = new ArrayList<>();
    List<RoutedAnswer> read = new ArrayList<>();
    for (RoutedAnswer routed : answers) {
      int at = open.get(routed.index());
      boolean own = state.buffer.visible(keys.get(at), position) != null;
      // A check of the transaction's own write needs only the lock. The write validates itself.
      boolean counts = !(own && spec.check());
      Timestamp movedTo = routed.movedTo();
      if (movedTo != null
          && spec.keepsSameRow()
          && movedTo.isAfter(state.snapshot())
          && routed.answer() instanceof Answer.Value newer) {
        brought = new NewestValue(newer.value(), movedTo);
        again.add(at);
      } else if (routed.answer() instanceof Answer.Value value) {
        if (!own) {
          values[at] = value.value();
        }
        if (LockingGets.isGranted(routed)) {
          keepLocked(keys.get(at), value.value(), spec.lock());
        }
        if (counts) {
          read.add(routed);
        }
      } else if (routed.answer() instanceof Answer.Outdated outdated) {
        departures.put(keys.get(at), outdated.departures().getFirst());
        state.noteRead(routed.request().span(), false);
        again.add(at);
      } else if (mustMove(routed.answer(), spec) && counts) {
        again.add(at);
      }
    }
    if (again.isEmpty() || keepsRest) {
      read.forEach(
          it -> note(it.request().span().start(), ((Answer.Value) it.answer()).value(), spec));
    }
    return again;
  }

  private void note(Key key, byte @Nullable [] value, Spec spec) {
    boolean locks = spec.lock() != LockStrength.NONE;
    if (value == null) {
      // A skipped row reads as absent, but nothing relies on that. Below SERIALIZABLE nothing
      // relies on a missing parent either: the statement fails, or the key is checked again.
      if (!locks || spec.waitPolicy() != WaitPolicy.SKIP_LOCKED) {
        state.noteRead(KeySpan.of(key), spec.check() && !spec.presenceOnly());
      }
      return;
    }
    boolean isTaken = spec.condition() == LockCondition.IF_ABSENT;
    if (spec.presenceOnly() || (isTaken && state.isolation == IsolationLevel.SERIALIZABLE)) {
      state.notePresent(key);
    } else if (spec.part() != null) {
      state.noteRow(key, value, spec.part());
    } else if (locks && !spec.check()) {
      state.noteLockedRow(key, spec.lock());
    } else {
      state.noteRead(KeySpan.of(key), spec.check() && !isTaken);
    }
    state.found.add(key);
  }

  private List<RoutedAnswer> ask(
      List<Request> requests, int position, Spec spec, boolean opensSnapshot) {

    List<RoutedAnswer> fetched = state.ahead.answer(requests, position);
    if (fetched != null && gets.accept(fetched, state.ahead.since())) {
      return fetched;
    }
    ReclaimHistory.Moment sent = state.gateway.registry().now();
    TransactionHeader offered = state.draws.offer(requests, position);
    Answer first = mayBeginWith(requests, spec) ? beginWith(requests.getFirst(), spec) : null;
    if (first != null) {
      List<RoutedAnswer> answers = List.of(new RoutedAnswer(0, requests.getFirst(), first));
      if (gets.accept(answers, sent)) {
        return answers;
      }
    }
    TransactionHeader header = offered != null ? offered : state.header(position);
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
    boolean refreshes =
        state.isolation == IsolationLevel.SERIALIZABLE && !state.hasSnapshotOverride();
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
    if (found != null && state.writeThrough.hasBegun()) {
      state.lockedRows.forget(key); // it may be this transaction's intent
    } else {
      state.lockedRows.keep(key, found, lock, state.snapshot());
    }
  }

  /// Returns true if the lock was granted on a newer version, and false if the row was skipped.
  /// Throws for any other refusal.
  private boolean mustMove(Answer answer, Spec spec) {
    state.failIfCancelled();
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
