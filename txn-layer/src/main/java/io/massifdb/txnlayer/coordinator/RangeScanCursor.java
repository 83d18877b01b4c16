package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.txnlayer.ProgramFailedException;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.footprint.ReclaimHistory;
import io.massifdb.txnlayer.prefetch.PrefetchQueue;
import io.massifdb.txnlayer.prefetch.ScanOrder;
import io.massifdb.txnlayer.routing.RangeLocation;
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
  /// How many buffered writes the first request carries if the scan wants few rows, as for `max`.
  private static final int SHORT_OVERLAY_MAX = 64;

  private static final int FITTING_ROWS_FIRST = 16;

  /// Bounds a page that may be retested, since one changed or locked row makes the scan reread all
  /// of it.
  private static final int RETESTED_ROWS_MAX = 4_096;

  /// Every page carries and compiles the program, so a large one gets a row more in them for so
  /// many of its bytes.
  private static final int PROGRAM_BYTES_PER_ROW = 16;

  private final Source source;
  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks locks;
  private final byte @Nullable [] rowKeys;
  private final SpeculativeLocks.@Nullable Read speculation;
  private final ScanSpec spec;
  private final int position;
  private final ScanOrder order;
  private final ScanPrefetch ahead;
  private @Nullable KeySpans rest;
  private long rowsLeft;
  private long visitedRows;

  /// The row limit of the page that is being read; 0 means none.
  private long pageRows;

  /// A row limit for pages that may be retested or were too large for a message; 0 means none.
  private long fittingRows;

  private boolean closed;

  /// Scans of the newest versions of locked rows that matched at the snapshot. They come before the
  /// next page.
  private final Deque<RangeScanCursor> retests = new ArrayDeque<>();

  /// Whether the next page of a locking scan must be read at the present timestamp instead of the
  /// statement's snapshot.
  private boolean atPresent;

  /// Creates the scans of one transaction.
  record Source(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      HeldLocks locks,
      KnownRows known,
      RangeDraws draws,
      RowFollower.Source followers,
      SnapshotMover mover,
      SpeculativeLocks speculative) {
    RangeScanCursor of(ReadView view, ScanSpec spec) {
      return new RangeScanCursor(this, view, spec);
    }
  }

  private RangeScanCursor(Source source, ReadView view, ScanSpec spec) {
    this.source = source;
    this.context = source.context;
    this.statements = source.statements;
    this.timestamps = source.timestamps;
    this.writes = source.writes;
    this.reads = source.reads;
    this.locks = source.locks;
    this.spec = spec;
    // The rows behind an index are committed ones, which an own intent may hide.
    this.rowKeys = writes.hasFlushed() ? null : spec.rowKeys();
    this.position = spec.seesOwnStatement() ? Integer.MAX_VALUE : view.position();
    this.order = spec.reverse() ? ScanOrder.DESCENDING : ScanOrder.ASCENDING;
    this.ahead =
        new ScanPrefetch(context, timestamps, writes, spec, order, position, this::request);
    this.rest = spec.spans();
    this.rowsLeft = spec.rowLimit();
    boolean plain =
        spec.lock() == LockStrength.NONE && spec.waitPolicy() == WaitPolicy.WAIT && !spec.guard();
    this.speculation = plain ? source.speculative.begin(view, spec.spans().all()) : null;
    this.fittingRows =
        spec.lock() != LockStrength.NONE && mayRetest()
            ? Math.max(RETESTED_ROWS_MAX, programBytes() / PROGRAM_BYTES_PER_ROW)
            : 0;
    statements.mark(position);
  }

  private int programBytes() {
    byte[] program = spec.program();
    return program == null ? 0 : program.length;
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
              ? timestamps.<@Nullable ScanChunk>atPresent(() -> page(todo))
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
      ScanChunk chunk = timestamps.<@Nullable ScanChunk>atPresent(() -> retests.getFirst().next(0));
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
    if (!mayRetest() || statements.view().mayRestart().getAsBoolean()) {
      source.mover.move();
    } else {
      atPresent = true;
      timestamps.advancePresent();
    }
  }

  private boolean mayRetest() {
    return context.isolation.followsRows()
        && !timestamps.readsPresent()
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
        source.followers.of(spec.lock(), spec.waitPolicy(), /* searched= */ true);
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
    for (List<Key> run : runs) {
      retests.add(source.of(statements.view(), spec.ofRows(run)));
    }
  }

  @Override
  public void close() {
    retests.forEach(RangeScanCursor::close);
    retests.clear();
    if (!closed) {
      closed = true;
      statements.unmark(position);
      ahead.close();
    }
    rest = null;
  }

  /// Reads one page. Returns null if the caller should try again.
  private @Nullable ScanChunk page(KeySpans todo) {
    context.failIfCancelled();
    if (spec.lock().isExclusive()) {
      locks.limit();
    }
    if (todo.equals(spec.spans())
        && (speculation == null || !speculation.locks())
        && ahead.startsAtOnce(pageRows)) {
      ahead.start(header(todo.hull()));
    }
    TransactionHeader offered =
        timestamps.isRangeDrawDue() && todo.equals(spec.spans())
            ? source.draws.offer(firstPart(todo, context.deadline()).hull(), position)
            : null;
    ScanChunk first = mayBegin(todo) ? beginWith(todo) : null;
    if (first != null) {
      return first;
    }
    TransactionHeader header = offered != null ? offered : header(todo.hull());
    PrefetchQueue.Prefetched early = ahead.take(todo, header, pageRows);
    if (early != null) {
      writes.requireAlive();
      return answered(early.part(), early.answer());
    }
    KeySpans unread = ahead.before(firstPart(todo, context.deadline()));
    Deadline deadline =
        spec.lock() == LockStrength.NONE ? context.deadline() : context.lockDeadline();
    boolean isShort = todo.equals(spec.spans()) && pageRows > 0 && pageRows < SHORT_OVERLAY_MAX;
    int overlayMax = isShort ? SHORT_OVERLAY_MAX : OverlaidSpans.WRITES_MAX;
    OverlaidSpans overlaid = OverlaidSpans.of(writes, unread, position, overlayMax, order);
    KeySpans part = overlaid.spans();
    List<KeyValue> overlay = overlaid.writes();
    if (speculation != null && speculation.locks()) {
      return speculativePage(speculation, header, part, overlay);
    }
    if (spec.lock() == LockStrength.NONE) {
      return fetch(header, part, overlay, deadline);
    }
    part.all().forEach(context.watcher()::locks);
    try (var _ = locks.askingForSeveral()) {
      return fetch(header, part, overlay, deadline);
    }
  }

  private TransactionHeader header(KeySpan todo) {
    boolean isLocking =
        spec.lock() != LockStrength.NONE || (speculation != null && speculation.locks());
    return writes.scanHeader(position, isLocking ? todo : null);
  }

  /// Returns null if the caller should try again.
  private @Nullable ScanChunk fetch(
      TransactionHeader header, KeySpans part, List<KeyValue> overlay, Deadline deadline) {
    ReclaimHistory.Moment sent = context.gateway.registry().now();
    long step = locks.step();
    SendOutcome outcome =
        source.draws.sendToOneRange(
            header, List.of(request(part, pageRows, overlay)), deadline, context.cancellation);
    if (spec.lock() != LockStrength.NONE) {
      part.all().forEach(span -> locks.asked(span, spec.lock()));
    }
    return switch (outcome) {
      case SendOutcome.Answered(List<Answer> answers, boolean _, var _) -> {
        writes.requireAlive();
        if (spec.lock() != LockStrength.NONE && !acceptLocks(answers.getFirst(), sent)) {
          locks.releaseSince(step);
          yield null;
        }
        yield answered(part, answers.getFirst());
      }
      case SendOutcome.Split _ -> null;
      case SendOutcome.Lost(String message) -> throw lost(message);
      case SendOutcome.NotDone(Answer.Reason reason, String message) -> {
        if (reason == Answer.Reason.LOCK_TIMEOUT && context.lockTimeout().isZero()) {
          yield null;
        }
        context.failIfCancelled();
        throw Refusals.exception(new Answer.Refused(reason, message));
      }
    };
  }

  private boolean mayBegin(KeySpans todo) {
    return timestamps.idIfBegun() == null
        && (speculation == null || !speculation.locks())
        && spec.lock() == LockStrength.NONE
        && writes.isBufferEmpty()
        && !source.draws.isOracleNearer(todo.hull().start());
  }

  /// Reads a transaction's first page and lets the leaseholder allocate the begin timestamp, as a
  /// point read does. Returns null if the page must be read in the usual way.
  private @Nullable ScanChunk beginWith(KeySpans todo) {
    KeySpans part = firstPart(todo, context.deadline());
    Answer answer;
    try (var _ = context.gateway.registry().beginning()) {
      SendOutcome outcome =
          context
              .gateway
              .sender()
              .sendToOneRange(
                  timestamps.beginningHeader(),
                  List.of(request(part, pageRows, List.of())),
                  context.deadline(),
                  context.cancellation);
      if (!(outcome
              instanceof SendOutcome.Answered(List<Answer> answers, boolean _, Timestamp begin))
          || begin == null) {
        context.failIfCancelled();
        return null;
      }
      timestamps.begin(begin);
      answer = answers.getFirst();
    }
    return answer instanceof Answer.Refused ? null : answered(part, answer);
  }

  /// Reads a short first page with speculative locks, because a write of its rows is likely.
  private @Nullable ScanChunk speculativePage(
      SpeculativeLocks.Read read, TransactionHeader header, KeySpans part, List<KeyValue> overlay) {
    long rows = pageRows == 0 ? read.rowsMax() : Math.min(pageRows, read.rowsMax());
    Request scan = request(part, rows, overlay, read.strength(), read.waitPolicy());
    source.speculative.mayHold(part.all());
    SendOutcome outcome =
        source.draws.sendToOneRange(
            header,
            List.of(scan),
            Deadline.in(context.gateway.clock(), read.budget()),
            context.cancellation);
    switch (outcome) {
      case SendOutcome.Answered(List<Answer> answers, boolean _, var _) -> {
        Answer answer = answers.getFirst();
        if (answer instanceof Answer.Pairs || answer instanceof Answer.Output) {
          writes.requireAlive();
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
        spec.chunkBytes() > 0 ? spec.chunkBytes() : context.gateway.limits().pageBytesMax(),
        lock,
        waitPolicy,
        List.copyOf(overlay),
        lock.isSpeculative() ? null : rowKeys,
        // A SKIP LOCKED worker that retested every row that others took from a queue might never
        // catch up.
        lock != LockStrength.NONE && waitPolicy != WaitPolicy.SKIP_LOCKED && mayRetest());
  }

  private TransactionException lost(String message) {
    context.failIfCancelled();
    return new TransactionUnavailableException(message);
  }

  /// Returns the part of the remaining spans that the next range holds.
  private KeySpans firstPart(KeySpans todo, Deadline deadline) {
    RangeLocation location;
    try {
      location =
          spec.reverse()
              ? context
                  .gateway
                  .sender()
                  .locateBefore(todo.hull().end(), deadline, context.cancellation)
              : context
                  .gateway
                  .sender()
                  .locate(todo.hull().start(), deadline, context.cancellation);
    } catch (RoutingUnavailableException e) {
      throw lost(String.valueOf(e.getMessage()));
    }
    return order.firstPart(todo, location);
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
        source.known.keepBehindIndex(page.rowsBehind());
      }
      ahead.learnOutput(page.output().length);
      advance(part, page.resume(), page.rows(), page.visited());
      return new ScanChunk.Output(page.output(), page.rows());
    }
    if (answer instanceof Answer.ProgramFailed(byte[] error)) {
      // The failure depends on the data, also on rows that were never returned.
      part.all().forEach(span -> noteSpan(span, null));
      throw new ProgramFailedException(error);
    }
    if (answer instanceof Answer.Unknown(String message)) {
      throw lost(message);
    }
    if (answer instanceof Answer.Refused refused) {
      context.failIfCancelled();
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
  public @Nullable KeySpans unread() {
    return retests.isEmpty() ? rest : null;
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
    Key reached = resume == null ? order.end(part) : resume;
    KeySpans read = order.before(part, reached);
    if (read != null) {
      read.all().forEach(span -> noteSpan(span, spec.filter()));
    }
    rest = order.after(todo, reached);
    count(rows);
    KeySpans left = rest;
    if (left != null && read != null) {
      ahead.learnPage(read.hull(), visited, resume != null, pageRows);
      if (ahead.wantsAll(pageRows)) {
        ahead.fetch(left, header(left.hull()), pageRows);
      }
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
  private void noteSpan(KeySpan covered, @Nullable ScanFilter filter) {
    if (spec.waitPolicy() == WaitPolicy.SKIP_LOCKED) {
      statements.noteRead();
    } else {
      reads.noteScan(covered, filter, spec.guard());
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
    keys.forEach(key -> locks.granted(key, spec.lock()));
    return keys.stream().noneMatch(sent::precedesReclaimOf);
  }

  /// Locked rows are guarded one by one (R12), unless their span is.
  private void noteRow(Key key) {
    boolean spanIsGuarded =
        context.isolation.validatesReads() && spec.waitPolicy() != WaitPolicy.SKIP_LOCKED;
    if (spec.lock() == LockStrength.KEY_SHARED && !spanIsGuarded) {
      reads.noteLockedRow(key, spec.lock());
    } else if (spec.lock() != LockStrength.NONE && !spanIsGuarded && !context.readOnly) {
      reads.guards().add(KeySpan.of(key), timestamps.read());
    }
  }
}
