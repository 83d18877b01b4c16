package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.ProgramFailedException;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.footprint.ReclaimHistory;
import io.massifdb.txnlayer.prefetch.PagePrefetcher;
import io.massifdb.txnlayer.prefetch.PrefetchQueue;
import io.massifdb.txnlayer.prefetch.RangePrefetcher;
import io.massifdb.txnlayer.prefetch.ScanPart;
import io.massifdb.txnlayer.routing.Cancellation;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutingUnavailableException;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Scans page by page and range by range. Each request carries the buffered writes of its span as
/// an overlay, so that pushed-down filters, limits and aggregates see them (F27). A page's span is
/// recorded as read before the page is returned.
final class RangeScanCursor implements ScanCursor {
  /// How many buffered writes one request carries. The page ends before any further ones.
  private static final int OVERLAY_MAX = 2_000;

  /// The same for the first page of a scan that wants few rows, such as that of `max`.
  private static final int SHORT_OVERLAY_MAX = 64;

  private static final int FITTING_ROWS_FIRST = 16;

  /// Bounds a page that may be retested, since one changed or locked row makes the scan reread all
  /// of it.
  private static final int RETESTED_ROWS_MAX = 4_096;

  private final TransactionState state;
  private final SnapshotMover mover;
  private final PrefetchedRows behind;
  private final byte @Nullable [] rowKeys;
  private final SpeculativeLocks.@Nullable Read speculation;
  private final ScanSpec spec;
  private final int position;
  private final PagePrefetcher ahead;
  private final RangePrefetcher rangesAhead;
  private @Nullable KeySpans rest;
  private long rowsLeft;
  private long visitedRows;

  /// The row limit of the page that is being read; 0 means none.
  private long pageRows;

  /// A row limit for pages that may be retested or were too large for a message; 0 means none.
  private long fittingRows;

  private boolean closed;

  private final SpeculativeLocks speculative;

  /// Scans of the newest versions of locked rows that matched at the snapshot. They come before the
  /// next page.
  private final Deque<RangeScanCursor> retests = new ArrayDeque<>();

  /// Whether the next page of a locking scan must be read at the present timestamp instead of the
  /// statement's snapshot.
  private boolean atPresent;

  RangeScanCursor(
      TransactionState state,
      SnapshotMover mover,
      PrefetchedRows behind,
      SpeculativeLocks speculative,
      ScanSpec spec) {
    this.behind = behind;
    this.speculative = speculative;
    this.rowKeys = behind.areUsable() ? spec.rowKeys() : null;
    this.state = state;
    this.mover = mover;
    this.spec = spec;
    this.position = spec.seesOwnStatement() ? Integer.MAX_VALUE : state.statementStart;
    this.ahead = new PagePrefetcher(state.gateway.sender().cache(), state.gateway.scheduler());
    this.rangesAhead =
        new RangePrefetcher(state.gateway.sender().cache(), state.gateway.scheduler());
    this.rest = spec.spans();
    this.rowsLeft = spec.rowLimit();
    boolean plain =
        spec.lock() == LockStrength.NONE && spec.waitPolicy() == WaitPolicy.WAIT && !spec.guard();
    this.speculation = plain ? speculative.begin(spec.spans().all()) : null;
    this.fittingRows = spec.lock() != LockStrength.NONE && mayRetest() ? RETESTED_ROWS_MAX : 0;
    state.mark(position);
  }

  @Override
  public @Nullable ScanChunk next(long rowsMax) {
    pageRows = rowsMax == 0 || (rowsLeft > 0 && rowsLeft < rowsMax) ? rowsLeft : rowsMax;
    while (rest != null || !retests.isEmpty()) {
      ScanChunk retested = nextRetested();
      KeySpans todo = rest;
      if (retested != null || todo == null) {
        return retested;
      }
      if (fittingRows > 0 && (pageRows == 0 || pageRows > fittingRows)) {
        pageRows = fittingRows;
      }
      ScanChunk chunk =
          atPresent || spec.seesOwnStatement()
              ? state.<@Nullable ScanChunk>atPresent(() -> page(todo))
              : page(todo);
      if (chunk instanceof ScanChunk.Pairs(List<KeyValue> pairs) && pairs.isEmpty()) {
        continue;
      }
      if (chunk != null) {
        return chunk;
      }
    }
    return null;
  }

  private @Nullable ScanChunk nextRetested() {
    while (!retests.isEmpty()) {
      ScanChunk chunk = state.<@Nullable ScanChunk>atPresent(() -> retests.getFirst().next(0));
      if (chunk instanceof ScanChunk.Output output) {
        count(output.rows());
        return chunk;
      }
      retests.removeFirst().close();
    }
    return null;
  }

  /// Handles a page whose rows are locked and of which one has a version above the snapshot.
  private void metNewerVersion() {
    if (!mayRetest() || state.mayRestart.getAsBoolean()) {
      mover.move();
    } else {
      atPresent = true;
      state.advancePresent();
    }
  }

  private boolean mayRetest() {
    return state.isolation == IsolationLevel.READ_COMMITTED
        && !state.readsPresent
        && spec.program() != null
        && !spec.guard();
  }

  /// Schedules a second test of the page's rows in their newest versions, keeping the order of the
  /// snapshot.
  private void retest(KeySpans part, Answer.Outdated page) {
    if (spec.reverse() && page.rows().size() > FITTING_ROWS_FIRST) {
      fittingRows = FITTING_ROWS_FIRST; // In reverse, each row takes a request.
      return;
    }
    advance(part, page.resume(), 0, page.visited());
    Map<Key, DepartedRow> departures = new HashMap<>();
    page.departures().forEach(it -> departures.put(it.key(), it));
    // A scan of several spans must be in key order, so the rows are cut into ascending runs.
    List<List<Key>> runs = new ArrayList<>();
    RowFollower follower =
        new RowFollower(state, mover, spec.lock(), spec.waitPolicy(), /* searched= */ true);
    for (Key found : page.rows()) {
      Key key = follower.follow(found, departures.get(found));
      if (key != null && spec.spans().contains(key)) {
        if (runs.isEmpty() || runs.getLast().getLast().compareTo(key) >= 0) {
          runs.add(new ArrayList<>());
        }
        runs.getLast().add(key);
      }
    }
    follower.finish(null);
    runs.forEach(run ->
        retests.add(new RangeScanCursor(state, mover, behind, speculative, spec.ofRows(run))));
  }

  @Override
  public void close() {
    retests.forEach(RangeScanCursor::close);
    retests.clear();
    if (!closed) {
      closed = true;
      state.unmark(position);
      rangesAhead.close();
    }
    rest = null;
  }

  /// Reads one page. Returns null if the caller should try again.
  private @Nullable ScanChunk page(KeySpans todo) {
    state.failIfCancelled();
    if (spec.lock().isExclusive()) {
      state.writeThrough.limitLocks();
    }
    if (todo.equals(spec.spans()) && beginsWithDistantRanges(todo.hull())) {
      rangesAhead.expectLittle();
      readAhead(todo.hull());
    }
    TransactionHeader offered =
        state.draws.areDue() && todo.equals(spec.spans())
            ? state.draws.offer(firstPart(todo, state.deadline()).hull(), position)
            : null;
    ScanChunk first = mayBegin(todo) ? beginWith(todo) : null;
    if (first != null) {
      return first;
    }
    TransactionHeader header = offered != null ? offered : header(todo.hull());
    PrefetchQueue.Prefetched early = early(todo.hull().start(), header.readTimestamp());
    if (early != null) {
      state.writeThrough.requireAlive();
      return answered(early.part(), early.answer());
    }
    KeySpans part = ahead.before(rangesAhead.before(firstPart(todo, state.deadline())));
    Deadline deadline = spec.lock() == LockStrength.NONE ? state.deadline() : state.lockDeadline();
    boolean isShort = todo.equals(spec.spans()) && pageRows > 0 && pageRows < SHORT_OVERLAY_MAX;
    int overlayMax = isShort ? SHORT_OVERLAY_MAX : OVERLAY_MAX;
    List<KeyValue> overlay = state.buffer.overlay(part, position, overlayMax + 1, spec.reverse());
    if (overlay.size() > overlayMax) {
      part = bounded(part, overlay);
      overlay =
          spec.reverse() ? overlay.subList(1, overlay.size()) : overlay.subList(0, overlayMax);
    }
    if (speculation != null && speculation.locks()) {
      return speculativePage(speculation, header, part, overlay);
    }
    if (spec.lock() == LockStrength.NONE) {
      return fetch(header, part, overlay, deadline);
    }
    part.all().forEach(state.watcher::locks);
    try (var _ = state.held.askingForSeveral()) {
      return fetch(header, part, overlay, deadline);
    }
  }

  private TransactionHeader header(KeySpan todo) {
    boolean locks =
        spec.lock() != LockStrength.NONE || (speculation != null && speculation.locks());
    state.writeThrough.awaitFlushSeenBy(position, locks ? todo : null);
    TransactionHeader last = state.lastHeader();
    return new TransactionHeader(
        last.id(), last.anchor(), last.gateway(), state.snapshot(), position);
  }

  /// Returns null if the caller should try again.
  private @Nullable ScanChunk fetch(
      TransactionHeader header, KeySpans part, List<KeyValue> overlay, Deadline deadline) {
    ReclaimHistory.Moment sent = state.gateway.registry().now();
    long step = state.step();
    SendOutcome outcome =
        state.draws.sendToOneRange(
            header, List.of(request(part, pageRows, overlay)), deadline, state.cancellation);
    if (spec.lock() != LockStrength.NONE) {
      part.all().forEach(span -> state.noteLocked(span, spec.lock()));
    }
    return switch (outcome) {
      case SendOutcome.Answered(List<Answer> answers, boolean _, var _) -> {
        state.writeThrough.requireAlive();
        if (spec.lock() != LockStrength.NONE && !acceptLocks(answers.getFirst(), sent)) {
          state.held.releaseSince(step);
          yield null;
        }
        yield answered(part, answers.getFirst());
      }
      case SendOutcome.Split _ -> null;
      case SendOutcome.Lost(String message) -> throw lost(message);
      case SendOutcome.NotDone(Answer.Reason reason, String message) -> {
        if (reason == Answer.Reason.LOCK_TIMEOUT && state.lockTimeout.isZero()) {
          yield null;
        }
        state.failIfCancelled();
        throw Refusals.exception(new Answer.Refused(reason, message));
      }
    };
  }

  private boolean mayBegin(KeySpans todo) {
    return state.idIfBegun() == null
        && (speculation == null || !speculation.locks())
        && spec.lock() == LockStrength.NONE
        && state.buffer.isEmpty()
        && !state.draws.isOracleNearer(todo.hull().start());
  }

  /// Reads a transaction's first page and lets the leaseholder allocate the begin timestamp, as a
  /// point read does. Returns null if the page must be read in the usual way.
  private @Nullable ScanChunk beginWith(KeySpans todo) {
    KeySpans part = firstPart(todo, state.deadline());
    Answer answer;
    try (var _ = state.gateway.registry().beginning()) {
      SendOutcome outcome =
          state
              .gateway
              .sender()
              .sendToOneRange(
                  TransactionHeader.beginning(state.gateway.self()).withPatience(state.isPatient),
                  List.of(request(part, pageRows, List.of())),
                  state.deadline(),
                  state.cancellation);
      if (!(outcome
              instanceof SendOutcome.Answered(List<Answer> answers, boolean _, Timestamp begin))
          || begin == null) {
        state.failIfCancelled();
        return null;
      }
      state.begin(begin);
      answer = answers.getFirst();
    }
    return answer instanceof Answer.Refused ? null : answered(part, answer);
  }

  /// Reads a short first page with speculative locks, because a write of its rows is likely to
  /// follow.
  private @Nullable ScanChunk speculativePage(
      SpeculativeLocks.Read read, TransactionHeader header, KeySpans part, List<KeyValue> overlay) {
    long rows =
        pageRows == 0 ? SpeculativeLocks.ROWS_MAX : Math.min(pageRows, SpeculativeLocks.ROWS_MAX);
    Request scan = request(part, rows, overlay, LockStrength.SPECULATIVE, read.waitPolicy());
    read.mayHold(part.all());
    SendOutcome outcome =
        state.draws.sendToOneRange(
            header,
            List.of(scan),
            Deadline.in(state.gateway.clock(), read.budget()),
            state.cancellation);
    switch (outcome) {
      case SendOutcome.Answered(List<Answer> answers, boolean _, var _) -> {
        Answer answer = answers.getFirst();
        if (answer instanceof Answer.Pairs || answer instanceof Answer.Output) {
          state.writeThrough.requireAlive();
          read.granted();
          return answered(part, answer);
        }
        read.refused(answer);
      }
      case SendOutcome.Split _ -> {}
      case SendOutcome.Lost(String message) -> read.refused(new Answer.Unknown(message));
      case SendOutcome.NotDone(Answer.Reason reason, String message) ->
          read.refused(new Answer.Refused(reason, message));
    }
    return null;
  }

  private PrefetchQueue.@Nullable Prefetched early(Key start, Timestamp snapshot) {
    PrefetchQueue.Prefetched page = ahead.take(start, snapshot);
    return page != null ? page : rangesAhead.take(start, snapshot);
  }

  private Request request(KeySpans part, long rowLimit, List<KeyValue> overlay) {
    return request(part, rowLimit, overlay, spec.lock(), spec.waitPolicy());
  }

  private Request request(
      KeySpans part,
      long rowLimit,
      List<KeyValue> overlay,
      LockStrength lock,
      WaitPolicy waitPolicy) {
    return new Request.Scan(
        part,
        spec.reverse(),
        spec.program(),
        rowLimit,
        spec.chunkBytes() > 0 ? spec.chunkBytes() : state.gateway.limits().pageBytesMax(),
        lock,
        waitPolicy,
        List.copyOf(overlay),
        lock == LockStrength.SPECULATIVE ? null : rowKeys,
        // A SKIP LOCKED worker that retested every row that others took from a queue might never
        // catch up.
        lock != LockStrength.NONE && waitPolicy != WaitPolicy.SKIP_LOCKED && mayRetest());
  }

  /// Only an unlimited forward scan of one span, without locks or own writes that it could see, is
  /// prefetched.
  private boolean mayReadAhead() {
    return spec.spans().isSingle()
        && !spec.reverse()
        && pageRows == 0
        && spec.lock() == LockStrength.NONE
        && (position == 0 || (state.buffer.isEmpty() && !state.writeThrough.hasBegun()));
  }

  /// Whether the scan would wait for two distant ranges in turn. It then reads ahead from its
  /// start, which saves at least as much as the gateway's own call for the snapshot costs.
  private boolean beginsWithDistantRanges(KeySpan all) {
    RangeSender sender = state.gateway.sender();
    if (!mayReadAhead()
        || (speculation != null && speculation.locks())
        || sender.leaseholderDistanceNanos(all.start()) < RangeSender.DISTANT_NANOS) {
      return false;
    }
    RangeLocation first = sender.cache().find(all.start());
    Key second = first == null ? all.end() : first.descriptor().span().end();
    return second.compareTo(all.end()) < 0
        && sender.leaseholderDistanceNanos(second) >= RangeSender.DISTANT_NANOS;
  }

  private void readAhead(KeySpan todo) {
    TransactionHeader header = header(todo);
    Gateway gateway = state.gateway;
    Cancellation cancellation = state.cancellation;
    ScanPart source =
        part ->
            gateway
                .sender()
                .sendToOneRange(
                    header,
                    List.of(request(part, 0, List.of())),
                    Deadline.in(gateway.clock(), gateway.limits().requestBudget()),
                    cancellation);
    Key reached = ahead.end();
    rangesAhead.fetch(
        reached == null ? todo.start() : reached, todo, header.readTimestamp(), source);
    KeySpan near = rangesAhead.gap(todo);
    if (near != null) {
      ahead.fetch(near, header.readTimestamp(), source);
    }
  }

  private TransactionException lost(String message) {
    state.failIfCancelled();
    return new TransactionUnavailableException(message);
  }

  /// Returns the part of the remaining spans that the next range holds.
  private KeySpans firstPart(KeySpans todo, Deadline deadline) {
    RangeLocation location;
    try {
      location =
          spec.reverse()
              ? state.gateway.sender().locateBefore(todo.hull().end(), deadline, state.cancellation)
              : state.gateway.sender().locate(todo.hull().start(), deadline, state.cancellation);
    } catch (RoutingUnavailableException e) {
      throw lost(String.valueOf(e.getMessage()));
    }
    KeySpans part = todo.within(location.descriptor().span());
    if (part == null) {
      throw new AssertionError("range " + location + " does not hold any of " + todo);
    }
    return part;
  }

  private KeySpans bounded(KeySpans part, List<KeyValue> overlay) {
    KeySpan hull = part.hull();
    KeySpan bounds =
        spec.reverse()
            ? new KeySpan(overlay.get(1).key(), hull.end())
            : new KeySpan(hull.start(), overlay.getLast().key());
    return present(part.within(bounds));
  }

  private static KeySpans present(@Nullable KeySpans spans) {
    if (spans == null) {
      throw new AssertionError("nothing is left of a scan that goes on");
    }
    return spans;
  }

  private @Nullable ScanChunk answered(KeySpans part, Answer answer) {
    if (answer instanceof Answer.Pairs(List<KeyValue> pairs, Key resume)) {
      pairs.forEach(pair -> noteRow(pair.key()));
      advance(part, resume, pairs.size(), pairs.size());
      return new ScanChunk.Pairs(pairs);
    }
    if (answer instanceof Answer.Outdated page) {
      retest(part, page);
      return null;
    }
    if (answer instanceof Answer.Output page) {
      atPresent = false;
      page.locked().forEach(this::noteRow);
      if (rowKeys != null) {
        behind.keep(page.rowsBehind());
      }
      rangesAhead.learn(page.output().length);
      advance(part, page.resume(), page.rows(), page.visited());
      return new ScanChunk.Output(page.output(), page.rows());
    }
    if (answer instanceof Answer.ProgramFailed(byte[] error)) {
      part.all().forEach(this::noteSpan); // the failure depends on the data
      throw new ProgramFailedException(error);
    }
    if (answer instanceof Answer.Unknown(String message)) {
      throw lost(message);
    }
    if (answer instanceof Answer.Refused refused) {
      state.failIfCancelled();
      if (refused.reason() == Answer.Reason.NEWER_VERSION) {
        metNewerVersion();
        return null;
      }
      // A program computes many rows at once, and its output may be much wider than the stored
      // rows.
      if (refused.reason() == Answer.Reason.TOO_LARGE && pageRows != 1) {
        fittingRows = pageRows == 0 || pageRows > FITTING_ROWS_FIRST ? FITTING_ROWS_FIRST : 1;
        return null;
      }
      throw Refusals.exception(refused);
    }
    throw new AssertionError("a scan was answered " + answer);
  }

  @Override
  public long visited() {
    return visitedRows;
  }

  private void advance(KeySpans part, @Nullable Key resume, long rows, long visited) {
    visitedRows += visited;
    KeySpans todo = rest;
    if (todo == null) {
      throw new AssertionError("an answer after the end");
    }
    if (speculation != null) {
      speculation.found(rows);
    }
    KeySpan hull = part.hull();
    KeySpan all = todo.hull();
    KeySpan covered;
    KeySpan left;
    if (spec.reverse()) {
      Key from = resume == null ? hull.start() : resume;
      covered = span(from, hull.end());
      left = span(all.start(), from);
    } else {
      Key to = resume == null ? hull.end() : resume;
      covered = span(hull.start(), to);
      left = span(to, all.end());
    }
    KeySpans read = covered == null ? null : part.within(covered);
    if (read != null) {
      read.all().forEach(this::noteSpan);
    }
    rest = left == null ? null : todo.within(left);
    count(rows);
    if (rest != null && covered != null && mayReadAhead()) {
      ahead.learn(covered, visited, resume != null);
      readAhead(rest.hull());
    }
  }

  private void count(long rows) {
    if (spec.rowLimit() > 0) {
      rowsLeft -= rows;
      if (rowsLeft <= 0) {
        rest = null;
      }
    }
  }

  /// Records the span as read, so that phantoms are detected. Below SERIALIZABLE that applies only
  /// to constraint checks, and it never applies to SKIP LOCKED.
  private void noteSpan(KeySpan covered) {
    if (spec.waitPolicy() == WaitPolicy.SKIP_LOCKED) {
      state.hasRead = true;
      state.statementHasRead = true;
    } else {
      state.noteRead(covered, spec.guard());
    }
  }

  /// Records the locks of a page. Returns false if a new leaseholder may not know one of them.
  private boolean acceptLocks(Answer answer, ReclaimHistory.Moment sent) {
    List<Key> keys =
        switch (answer) {
          case Answer.Pairs(List<KeyValue> pairs, Key _) ->
              pairs.stream().map(KeyValue::key).toList();
          case Answer.Output page -> page.locked();
          default -> List.of();
        };
    keys.forEach(key -> state.held.granted(key, spec.lock()));
    return keys.stream().noneMatch(sent::precedesReclaimOf);
  }

  /// Locked rows are guarded one by one (R12), unless their span is.
  private void noteRow(Key key) {

    boolean spanIsGuarded =
        state.isolation == IsolationLevel.SERIALIZABLE
            && spec.waitPolicy() != WaitPolicy.SKIP_LOCKED;
    if (spec.lock() == LockStrength.KEY_SHARED && !spanIsGuarded) {
      state.noteLockedRow(key, spec.lock());
    } else if (spec.lock() != LockStrength.NONE && !spanIsGuarded && !state.readOnly) {
      state.guards.add(KeySpan.of(key), state.snapshot());
    }
  }

  private static @Nullable KeySpan span(Key from, Key to) {
    return from.compareTo(to) < 0 ? new KeySpan(from, to) : null;
  }
}
