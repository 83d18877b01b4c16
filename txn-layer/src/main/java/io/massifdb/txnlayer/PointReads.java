package io.massifdb.txnlayer;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Answer.Reason;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads of single keys, one round for all, merged with the write buffer. */
final class PointReads {
  private static final byte[] PRESENT = {};

  private final TransactionState state;
  private final SnapshotMover mover;
  private final SpeculativeLocks speculative;

  PointReads(TransactionState state, SnapshotMover mover, SpeculativeLocks speculative) {
    this.speculative = speculative;
    this.state = state;
    this.mover = mover;
  }

  /** {@code check}: sees the running statement's writes and is guarded. */
  List<byte @Nullable []> get(
      List<Key> keys, LockStrength lock, WaitPolicy waitPolicy, boolean check) {
    return get(keys, new Spec(state.usable(lock), waitPolicy, check, false));
  }

  List<byte @Nullable []> getPart(List<Key> keys, PartOfRow part) {
    return get(keys, new Spec(LockStrength.NONE, WaitPolicy.WAIT, false, false, part));
  }

  List<Boolean> arePresent(List<Key> keys) {
    LockStrength lock = state.presenceLock(keys.size());
    return get(keys, new Spec(lock, WaitPolicy.WAIT, true, true)).stream()
        .map(Objects::nonNull)
        .toList();
  }

  private List<byte @Nullable []> get(List<Key> keys, Spec spec) {
    LockStrength lock = spec.lock();
    boolean check = spec.check();
    int position = check ? Integer.MAX_VALUE : state.statementStart;
    byte[] @Nullable [] values = new byte[keys.size()] @Nullable [];
    List<Integer> open = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      WriteBuffer.Write own = state.buffer.visible(keys.get(i), position);
      if (own != null) {
        values[i] = own.value();
      }
      if (own == null && spec.presenceOnly() && state.found.relyOn(keys.get(i))) {
        values[i] = PRESENT;
      } else if (own == null || spec.locksOwnWrites()) {
        LockedRows.Row known = lockedBefore(keys.get(i), lock, check);
        if (known == null) {
          open.add(i);
        } else if (own == null) {
          values[i] = known.value();
        }
      }
    }
    if (speculative.areAllowed() && spec.isPlain() && readSpeculatively(keys, open, values, spec)) {
      return Arrays.asList(values);
    }
    while (!open.isEmpty()) {
      open = round(keys, open, values, position, spec);
      if (!open.isEmpty()) {
        boolean valuesStay = lock != LockStrength.KEY_SHARED;
        mover.move(valuesStay ? open.stream().map(keys::get).toList() : List.of(), lock);
        open =
            state.isolation == IsolationLevel.SERIALIZABLE
                ? stillUnknown(keys, open, values, position, spec)
                : remaining(keys, position, spec);
      }
    }
    return Arrays.asList(values);
  }

  /** False when the keys are still to be read, without a lock. */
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
            LockStrength.SPECULATIVE, WaitPolicy.WAIT, false, false); // a beginning never does wait
    Answer first =
        mayBeginWith(requests, spec)
            ? beginWith(
                new Request.Get(points.getFirst().start(), spec.lock(), spec.waitPolicy()), spec)
            : null;
    if (first != null) {
      return List.of(first);
    }
    return state
        .gateway
        .sender()
        .sendAcross(state.header(), requests, read.budget(), state.cancellation)
        .stream()
        .map(RoutedAnswer::answer)
        .toList();
  }

  /** Takes the rows that the move of S has brought along. */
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

  /** What the range would answer, when the key was read and locked before. */
  private LockedRows.@Nullable Row lockedBefore(Key key, LockStrength lock, boolean check) {
    if (state.lockedRows.isEmpty() || state.writeThrough.hasBegun()) {
      return null; // intents of the transaction's own may lie over the row
    }
    LockedRows.Row known = state.lockedRows.find(key, lock, state.snapshot());
    if (known != null) {
      state.noteRead(KeySpan.of(key), check || known.value() != null);
    }
    return known;
  }

  /** Who does not want to wait for a lock would hear of one that an answer lost has left behind. */
  private boolean mayBeginWith(List<Request> requests, Spec spec) {
    return requests.size() == 1
        && (spec.lock() == LockStrength.NONE || spec.waitPolicy() == WaitPolicy.WAIT)
        && state.idIfBegun() == null
        && !state.gateway.sender().isOracleHere();
  }

  /**
   * The transaction's first read takes its begin timestamp with it: the leaseholder draws it. Null
   * when the read is to be sent in the usual way: another transaction was in the way, and this one
   * has begun; or no answer came, and it has not.
   */
  private @Nullable Answer beginWith(Request get, Spec spec) {
    try (var _ = state.gateway.registry().beginning()) {
      SendOutcome outcome =
          state
              .gateway
              .sender()
              .sendToOneRange(
                  TransactionHeader.beginning(state.gateway.self()),
                  List.of(get),
                  state.deadline(),
                  state.cancellation);
      if (!(outcome
              instanceof SendOutcome.Answered(List<Answer> answers, boolean _, Timestamp begin))
          || begin == null) {
        return null;
      }
      Answer answer = answers.getFirst();
      boolean isDone = answer instanceof Answer.Value || isRefused(answer, Reason.NEWER_VERSION);
      if (isDone || isRefused(answer, Reason.LOCK_NOT_AVAILABLE)) {
        if (spec.lock() != LockStrength.NONE && spec.lock() != LockStrength.SPECULATIVE) {
          state.noteLocked(
              get.span(), spec.lock()); // first: the end of the transaction gives it back
        }
        state.begin(begin);
      }
      return isDone ? answer : null;
    }
  }

  private static boolean isRefused(Answer answer, Reason why) {
    return answer instanceof Answer.Refused(Reason reason, String _) && reason == why;
  }

  /** The value in the ranges, whatever the buffer holds, as a guarded read. */
  byte @Nullable [] getBeneath(Key key) {
    byte[] @Nullable [] value = new byte[1] @Nullable [];
    Spec spec = new Spec(LockStrength.NONE, WaitPolicy.WAIT, true, false);
    round(List.of(key), List.of(0), value, Integer.MIN_VALUE, spec);
    return value[0];
  }

  NewestValue getNewest(Key key, LockStrength lock) {
    Spec spec = new Spec(lock, WaitPolicy.WAIT, false, false);
    Request get = new Request.Get(key, lock, WaitPolicy.WAIT);
    state.writeThrough.awaitFlush();
    while (true) {
      boolean begun = state.idIfBegun() != null;
      TransactionId id = state.id();
      Timestamp at = begun ? state.draw() : id.begin();
      TransactionHeader header =
          new TransactionHeader(id, state.anchor(), state.gateway.self(), at, 0);
      if (lock != LockStrength.NONE) {
        state.watcher.locks(get.span());
        state.noteLocked(get.span(), lock);
      }
      Answer answer =
          state.sendPatiently(header, List.of(get), state.cancellation).getFirst().answer();
      if (answer instanceof Answer.Value found) {
        return new NewestValue(found.value(), at);
      }
      var _ = mustMove(answer, spec); // the lock is kept for the next round
    }
  }

  private record Spec(
      LockStrength lock,
      WaitPolicy waitPolicy,
      boolean check,
      boolean presenceOnly,
      @Nullable PartOfRow part) {
    Spec(LockStrength lock, WaitPolicy waitPolicy, boolean check, boolean presenceOnly) {
      this(lock, waitPolicy, check, presenceOnly, null);
    }

    /** What was written without a lock gets one; a parent of the transaction's own needs none. */
    boolean locksOwnWrites() {
      return lock != LockStrength.NONE && !presenceOnly;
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

  /** One round; returns what must be read again at a later S. */
  private List<Integer> round(
      List<Key> keys, List<Integer> open, byte[] @Nullable [] values, int position, Spec spec) {
    List<Request> requests = new ArrayList<>(open.size());
    for (int i : open) {
      requests.add(new Request.Get(keys.get(i), spec.lock(), spec.waitPolicy()));
    }
    if (spec.lock() != LockStrength.NONE) {
      // Others may meet the first lock while this round still waits for the next.
      requests.forEach(request -> state.watcher.locks(request.span()));
    }
    List<RoutedAnswer> answers = ask(requests, position < 0 ? Integer.MAX_VALUE : position, spec);
    if (spec.lock() != LockStrength.NONE) {
      // Before a refusal of one range is thrown: the others may have granted theirs.
      requests.forEach(request -> state.noteLocked(request.span(), spec.lock()));
    }
    state.writeThrough.requireAlive();
    List<Key> absent = new ArrayList<>();
    List<Key> present = new ArrayList<>();
    List<Integer> again = new ArrayList<>();
    for (RoutedAnswer routed : answers) {
      int at = open.get(routed.index());
      Key key = keys.get(at);
      if (routed.answer() instanceof Answer.Value value) {
        byte[] found = value.value();
        if (state.buffer.visible(key, position) == null) {
          values[at] = found;
        }
        (found == null ? absent : present).add(key);
        keepLocked(key, found, spec.lock());
      } else if (mustMove(routed.answer(), spec)) {
        again.add(at);
      }
    }
    // Without refreshes the whole call is repeated at the new S: what it read at the old is void.
    if (again.isEmpty() || state.isolation == IsolationLevel.SERIALIZABLE) {
      boolean locks = spec.lock() != LockStrength.NONE;
      if (spec.presenceOnly()) {
        present.forEach(state::notePresent);
      } else if (spec.part() != null) {
        open.stream()
            .filter(i -> values[i] != null)
            .forEach(i -> state.noteRow(keys.get(i), values[i], spec.part()));
      } else if (locks && !spec.check()) {
        present.forEach(key -> state.noteLockedRow(key, spec.lock()));
      } else {
        present.forEach(key -> state.noteRead(KeySpan.of(key), spec.check()));
      }
      present.forEach(state.found::add);
      // A row that was left out reads as absent, which nobody relies on.
      if (!locks || spec.waitPolicy() != WaitPolicy.SKIP_LOCKED) {
        absent.forEach(key -> state.noteRead(KeySpan.of(key), spec.check()));
      }
    }
    return again;
  }

  private List<RoutedAnswer> ask(List<Request> requests, int position, Spec spec) {
    List<RoutedAnswer> fetched = state.ahead.answer(requests, position);
    if (fetched != null) {
      return fetched;
    }
    Answer first = mayBeginWith(requests, spec) ? beginWith(requests.getFirst(), spec) : null;
    return first != null
        ? List.of(new RoutedAnswer(0, requests.getFirst(), first))
        : state.sendPatiently(state.header(position), requests, state.cancellation);
  }

  private void keepLocked(Key key, byte @Nullable [] found, LockStrength lock) {
    if (lock == LockStrength.NONE || lock == LockStrength.KEY_SHARED) { // the value may change
      return;
    }
    if (found != null && state.writeThrough.hasBegun()) {
      state.lockedRows.forget(key); // it may be the transaction's own
    } else {
      state.lockedRows.keep(key, found, lock, state.snapshot());
    }
  }

  /** True for a newer version under a granted lock; false for a skipped row; else throws. */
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
