package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.EngineIterator;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.mvcc.BlockLoads;
import io.massifdb.rangestore.mvcc.CachedScan;
import io.massifdb.rangestore.mvcc.MvccReader;
import io.massifdb.rangestore.mvcc.MvccScan;
import io.massifdb.rangestore.mvcc.RowCache;
import io.massifdb.rangestore.versions.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Evaluates reads (R3), refreshes (R5), the barrier of recovery (R10) and unversioned reads. A
/// read is recorded in the timestamp cache under its latch, before its answer is built.
public final class ReadEvaluation {
  private final ScanEvaluator programs;
  private final RowCache cache;
  private final BlockLoads loads;
  private final Clock clock;

  ReadEvaluation(ScanEvaluator programs, RowCache cache, Clock clock) {
    this.clock = clock;
    this.programs = programs;
    this.cache = cache;
    this.loads = new BlockLoads(cache);
  }

  @Nullable Answer get(BatchEvaluation evaluation, Request.Get get, int index) {
    Key key = get.key();
    Timestamp at = evaluation.readTimestamp();
    boolean locks = get.lock() != LockStrength.NONE;
    if (locks
        && get.waitPolicy() == WaitPolicy.SKIP_LOCKED
        && isLeftOut(evaluation, key, get.lock())) {
      return new Answer.Value(null, Timestamp.ZERO);
    }
    Intent intent = evaluation.reader.intent(key);
    BatchEvaluation.Conflict inTheWay = intent == null ? null : conflict(evaluation, get, intent);
    Version newest = locks ? evaluation.reader.newest(key) : null;
    boolean follows = get.condition() == LockCondition.IF_SAME_ROW;
    DepartedRow departure = follows ? evaluation.departure(key, newest, intent) : null;
    if (departure != null && isPresent(evaluation.reader, key, at)) {
      return new Answer.Outdated(departure);
    }
    if (inTheWay != null) {
      return evaluation.conflict(inTheWay);
    }
    // Usually nothing is newer than S, and then one lookup serves both the lock and the value.
    boolean isSeen = locks && (newest == null || !newest.timestamp().isAfter(at));
    TransactionId newer =
        locks && get.condition() != LockCondition.IF_ABSENT
            ? newerWriter(
                evaluation, newest, intent, admitsUpdates(evaluation, key, get.lock(), follows))
            : null;
    evaluation.lease.cache().add(KeySpan.of(key), at, evaluation.own());
    // The older version of a hot row is in no cache, and this reader would not get it anyway.
    Answer answer =
        newer != null && get.condition() == LockCondition.ALWAYS
            ? BatchEvaluation.WantedLock.ON_NEWER_VERSION
            : valueAt(
                evaluation,
                intent,
                () -> isSeen ? newest : evaluation.reader.newestAtOrBelow(key, at));
    if (evaluation.isBelowGcThreshold(at)) {
      return tooOld(evaluation, at);
    }
    boolean present = answer instanceof Answer.Value value && value.value() != null;
    if (locks && get.condition() == LockCondition.IF_ABSENT) {
      LockStrength lock = present ? LockStrength.KEY_SHARED : get.lock();
      BatchEvaluation.WantedLock wanted =
          new BatchEvaluation.WantedLock(
              key,
              lock,
              get.waitPolicy(),
              index,
              newerWriter(evaluation, newest, intent, lock == LockStrength.KEY_SHARED),
              false);
      evaluation.wantedLocks.add(
          present || wanted.newerWriter() != null ? wanted.onlyWaiting() : wanted);
    } else if (locks && get.condition().locks(present)) {
      evaluation.wantedLocks.add(
          new BatchEvaluation.WantedLock(key, get.lock(), get.waitPolicy(), index, newer, false));
    }
    return answer;
  }

  /// KEY_SHARED tolerates newer updates, unless it follows rows and had to wait: that update may
  /// have changed a unique key.
  private static boolean admitsUpdates(
      BatchEvaluation evaluation, Key key, LockStrength lock, boolean follows) {
    return lock == LockStrength.KEY_SHARED && !(follows && evaluation.attempt.hasAwaited(key));
  }

  public static boolean isPresent(MvccReader reader, Key key, Timestamp at) {
    Version version = reader.newestAtOrBelow(key, at);
    return version != null && version.value() != null;
  }

  static Answer.Value valueAt(
      BatchEvaluation evaluation, @Nullable Intent intent, Supplier<@Nullable Version> committed) {
    if (intent != null && intent.isOf(evaluation.own())) {
      Intent.Provisional visible = intent.visible(evaluation.header().readSequence());
      if (visible != null) {
        byte[] own = visible.value();
        return new Answer.Value(own, own == null ? Timestamp.ZERO : intent.timestamp());
      }
    }
    Intent.Provisional passed =
        intent == null
            ? null
            : evaluation.attempt.committedValue(intent, evaluation.readTimestamp());
    if (intent != null && passed != null) {
      Timestamp at = passed.value() == null ? null : evaluation.attempt.committedAt(intent);
      return new Answer.Value(passed.value(), at == null ? Timestamp.ZERO : at);
    }
    Version version = committed.get();
    byte[] value = version == null ? null : version.value();
    return new Answer.Value(
        value, version == null || value == null ? Timestamp.ZERO : version.timestamp());
  }

  @Nullable Answer scan(BatchEvaluation evaluation, Request.Scan scan, int index) {
    Timestamp at = evaluation.readTimestamp();
    boolean locks = scan.lock() != LockStrength.NONE;
    Predicate<Key> skipped =
        scan.waitPolicy() == WaitPolicy.SKIP_LOCKED
            ? key -> isLeftOut(evaluation, key, scan.lock())
            : _ -> false;
    MvccScan.Spec spec =
        new MvccScan.Spec(
            scan.spans(),
            scan.reverse(),
            at,
            evaluation.own(),
            evaluation.header().readSequence(),
            scan.overlay(),
            (key, intent) ->
                blocks(
                    evaluation,
                    key,
                    intent,
                    lockAt(evaluation, scan, key, intent),
                    scan.followsRows()),
            intent -> evaluation.attempt.committedValue(intent, at),
            skipped);
    ScanOutput output = ScanOutput.of(scan, programs, clock::monotonicNanos);
    MvccScan prepared = evaluation.reader.prepare(spec, isLong(evaluation, scan));
    CachedScan.Rows cached =
        output instanceof CachedScan.Rows rows && usesRowCache(scan) ? rows : null;
    if (cached != null && isLong(evaluation, scan)) {
      prepared.leaveFarConflicts(cache);
    }
    boolean isUnlatched = isLong(evaluation, scan) && prepared.conflicts().isEmpty();
    MvccScan.Outcome outcome;
    try {
      outcome =
          isUnlatched
              ? scanUnlatched(evaluation, scan, prepared, output, cached)
              : prepared.runLatched(output, cached == null ? null : cache);
    } catch (ScanEvaluator.ProgramFailure failure) {
      note(evaluation, scan, null);
      return evaluation.discard(new Answer.ProgramFailed(failure.error()));
    }
    if (!outcome.conflicts().isEmpty()) {
      return evaluation.conflict(conflict(evaluation, scan, outcome.conflicts()));
    }
    if (!isUnlatched) {
      note(evaluation, scan, outcome.resume());
    }
    if (evaluation.isBelowGcThreshold(at)) {
      return tooOld(evaluation, at);
    }
    List<DepartedRow> departures = new ArrayList<>();
    boolean outdated =
        locks && requestRowLocks(evaluation, scan, index, output.matchedKeys(), departures);
    try {
      // Rows are computed in batches, so the last batch may fail only here.
      Answer answer = output.answer(outcome.resume());
      if (answer instanceof Answer.Output page) {
        loadAroundMiss(evaluation, prepared.missed(), page.visited());
      }
      return outdated
          ? new Answer.Outdated(
              List.copyOf(output.matchedKeys()),
              departures,
              answer instanceof Answer.Output page ? page.visited() : 0,
              outcome.resume())
          : answer;
    } catch (ScanEvaluator.ProgramFailure failure) {
      return evaluation.discard(new Answer.ProgramFailed(failure.error()));
    }
  }

  /// Returns the lock that a scan wants at a key with a foreign intent. A row that the scan does
  /// not select is passed as by a plain read, or the scan would wait for every large transaction in
  /// its span.
  private LockStrength lockAt(
      BatchEvaluation evaluation, Request.Scan scan, Key key, Intent intent) {
    boolean wouldWait =
        scan.waitPolicy() != WaitPolicy.SKIP_LOCKED
            && !scan.lock().isSpeculative()
            && waitsFor(intent, scan.lock())
            && evaluation.attempt.isLive(intent, evaluation.own());
    return wouldWait && !maySelect(evaluation, scan, key) ? LockStrength.NONE : scan.lock();
  }

  private boolean maySelect(BatchEvaluation evaluation, Request.Scan scan, Key key) {
    if (Collections.binarySearch(
            scan.overlay(), new KeyValue(key, null), Comparator.comparing(KeyValue::key))
        >= 0) {
      return true;
    }
    Version version = evaluation.reader.newestAtOrBelow(key, evaluation.readTimestamp());
    byte[] value = version == null ? null : version.value();
    byte[] program = scan.program();
    try {
      return value != null
          && (program == null || programs.begin(program, 1, true).accept(key.bytes(), value));
    } catch (ScanEvaluator.ProgramFailure _) {
      // The scan reports the failure if it gets as far as this row.
      return true;
    }
  }

  /// Requests the locks of a scan. Returns true if the scan follows rows and one of them has
  /// changed.
  private static boolean requestRowLocks(
      BatchEvaluation evaluation,
      Request.Scan scan,
      int index,
      List<Key> rows,
      List<DepartedRow> departures) {
    boolean follows = scan.followsRows();
    boolean changed = false;
    for (Key key : rows) {
      // Only a version above the snapshot matters here, and most rows are known to have none.
      boolean unwritten =
          evaluation.lease.written().isUnwrittenSince(key, evaluation.readTimestamp());
      Version newest = unwritten ? null : evaluation.reader.newest(key);
      Intent intent = evaluation.reader.intent(key);
      DepartedRow departure = follows ? evaluation.departure(key, newest, intent) : null;
      if (departure != null) {
        departures.add(departure);
        continue;
      }
      TransactionId newer =
          newerWriter(
              evaluation, newest, intent, admitsUpdates(evaluation, key, scan.lock(), follows));
      changed |= newer != null;
      evaluation.wantedLocks.add(
          new BatchEvaluation.WantedLock(
              key, scan.lock(), scan.waitPolicy(), index, follows ? null : newer, false));
    }
    return follows && (changed || !departures.isEmpty());
  }

  /// Whether the scan may read the whole range, so that writers should not wait for it.
  private static boolean isLong(BatchEvaluation evaluation, Request.Scan scan) {
    return evaluation.batch.requests().size() == 1
        && scan.lock() == LockStrength.NONE
        && scan.rowLimit() == 0
        && (scan.program() != null || scan.byteLimit() == 0)
        && !scan.span().isPoint();
  }

  /// Scans without latches. Under them it first reads the intents, takes the committed rows from
  /// the cache or else a snapshot, and enters the timestamp cache. After that, writes in the span
  /// go above S, so what it has taken stays valid.
  ///
  /// @param cached the output if the scan uses the row cache, and otherwise null
  private MvccScan.Outcome scanUnlatched(
      BatchEvaluation evaluation,
      Request.Scan scan,
      MvccScan prepared,
      ScanOutput output,
      CachedScan.@Nullable Rows cached) {
    Supplier<MvccScan.Outcome> inMemory = cached == null ? null : prepared.takeFrom(cache, cached);
    if (inMemory != null) {
      note(evaluation, scan, null);
      evaluation.longRead().releaseLatches();
      return inMemory.get();
    }
    try (RowCache.Filling filling = cache.begin(scan.span());
        Engine.Snapshot snapshot = evaluation.longRead().snapshot()) {
      note(evaluation, scan, null);
      evaluation.longRead().releaseLatches();
      MvccReader versions = evaluation.reader.over(snapshot, filling);
      return cached == null
          ? prepared.run(versions, output)
          : prepared.run(versions, cache, filling, cached);
    }
  }

  /// Counts a scan's miss in the row cache, and loads a block once misses have paid for it. The
  /// scan is over and in the timestamp cache, so no writer has to wait for the load.
  private void loadAroundMiss(BatchEvaluation evaluation, @Nullable KeySpan missed, long visited) {
    if (missed == null || evaluation.batch.requests().size() > 1) {
      return;
    }
    KeySpan gap = loads.missed(missed, visited, evaluation.state().span());
    if (gap != null) {
      evaluation.longRead().releaseLatches();
      loads.load(
          missed,
          gap,
          evaluation.readTimestamp(),
          evaluation.reader,
          evaluation.longRead()::snapshot,
          () -> evaluation.state().span());
    }
  }

  /// Background work reads a table once, and would only fill the heap. A scan that locks or skips
  /// rows must look at each of them.
  private boolean usesRowCache(Request.Scan scan) {
    Priority priority = Work.priority();
    return !cache.isOff()
        && scan.lock() == LockStrength.NONE
        && scan.waitPolicy() != WaitPolicy.SKIP_LOCKED
        && (priority == null || !priority.background());
  }

  /// Records the read in the timestamp cache, up to the resume key.
  private static void note(BatchEvaluation evaluation, Request.Scan scan, @Nullable Key resume) {
    KeySpan covered = covered(scan, resume);
    for (KeySpan span : scan.guarded()) {
      KeySpan read = span.intersect(covered);
      if (read != null) {
        evaluation.lease.cache().add(read, evaluation.readTimestamp(), evaluation.own());
      }
    }
  }

  private static KeySpan covered(Request.Scan scan, @Nullable Key resume) {
    if (resume == null) {
      return scan.span();
    }
    return scan.reverse()
        ? new KeySpan(resume, scan.span().end())
        : new KeySpan(scan.span().start(), resume);
  }

  /// A locking read needs the newest state, so intents above S block it too.
  private static boolean blocks(
      BatchEvaluation evaluation, Key key, Intent intent, LockStrength lock, boolean follows) {
    if (waitsFor(intent, lock)) {
      return evaluation.attempt.isLive(intent, evaluation.own());
    }
    // A commit may release its locks before its intents are resolved. KEY_SHARED must not pass the
    // update that it has waited for.
    boolean needsNewest =
        lock == LockStrength.KEY_SHARED && !admitsUpdates(evaluation, key, lock, follows);
    return (needsNewest && evaluation.attempt.mayHaveCommitted(intent, evaluation.own()))
        || evaluation.attempt.hides(intent, evaluation.readTimestamp(), evaluation.own());
  }

  private static BatchEvaluation.@Nullable Conflict conflict(
      BatchEvaluation evaluation, Request.Get get, Intent intent) {
    boolean passes =
        !get.condition().locks(false)
            && !isPresent(evaluation.reader, get.key(), evaluation.readTimestamp());
    LockStrength lock = passes ? LockStrength.NONE : get.lock();
    return blocks(evaluation, get.key(), intent, lock, get.condition() == LockCondition.IF_SAME_ROW)
        ? conflict(
            evaluation,
            Map.of(get.key(), intent),
            lock,
            passes ? WaitPolicy.WAIT : get.waitPolicy())
        : null;
  }

  private BatchEvaluation.Conflict conflict(
      BatchEvaluation evaluation, Request.Scan scan, Map<Key, Intent> intents) {
    // The first intent decides how to wait, since the scan may reach its limit before the others.
    Map.Entry<Key, Intent> first = intents.entrySet().iterator().next();
    LockStrength lock = lockAt(evaluation, scan, first.getKey(), first.getValue());
    Map<Key, Intent> alike = new LinkedHashMap<>(intents);
    alike
        .entrySet()
        .removeIf(it ->
            !it.getKey().equals(first.getKey())
                && lockAt(evaluation, scan, it.getKey(), it.getValue()) != lock);
    return conflict(
        evaluation, alike, lock, lock == scan.lock() ? scan.waitPolicy() : WaitPolicy.WAIT);
  }

  private static BatchEvaluation.Conflict conflict(
      BatchEvaluation evaluation,
      Map<Key, Intent> intents,
      LockStrength lock,
      WaitPolicy waitPolicy) {
    Map<Key, Intent> awaited = new LinkedHashMap<>(intents);
    awaited.values().removeIf(intent -> !waitsFor(intent, lock));
    if (!awaited.isEmpty()) {
      return BatchEvaluation.Conflict.ofLock(awaited, lock, waitPolicy);
    }
    return BatchEvaluation.Conflict.ofRead(
        intents,
        evaluation.readTimestamp(),
        lock == LockStrength.NONE ? waitPolicy : WaitPolicy.WAIT);
  }

  /// KEY_SHARED passes the intent of an ordinary update, as a plain read does.
  private static boolean waitsFor(Intent intent, LockStrength lock) {
    return lock == LockStrength.KEY_SHARED ? intent.blocksKeyShare() : lock != LockStrength.NONE;
  }

  private static boolean isLeftOut(BatchEvaluation evaluation, Key key, LockStrength strength) {
    return evaluation.attempt.isSkipped(key)
        || (strength != LockStrength.NONE && evaluation.lockedByOthers.test(key, strength));
  }

  private static @Nullable TransactionId newerWriter(
      BatchEvaluation evaluation,
      @Nullable Version newest,
      @Nullable Intent intent,
      boolean admitsUpdates) {
    TransactionId newer =
        newest != null
                && newest.timestamp().isAfter(evaluation.readTimestamp())
                && !newest.writer().equals(evaluation.own())
            ? newest.writer()
            : null;
    Timestamp committed = intent == null ? null : evaluation.attempt.committedAt(intent);
    if (intent != null && committed != null && committed.isAfter(evaluation.readTimestamp())) {
      newer = intent.transaction();
    }
    Intent decided = committed == null ? null : intent;
    return admitsUpdates && !isDeleted(newest, decided) ? null : newer;
  }

  private static boolean isDeleted(@Nullable Version newest, @Nullable Intent committed) {
    if (committed != null && committed.newest() != null) {
      return committed.deletes();
    }
    return newest != null && newest.value() == null;
  }

  static Answer tooOld(BatchEvaluation evaluation, Timestamp at) {
    return evaluation.refuse(
        Answer.Reason.TOO_OLD, "timestamp " + at + " is below the garbage collection threshold");
  }

  /// Validates one page of the span.
  @Nullable Answer refresh(BatchEvaluation evaluation, Request.Refresh refresh) {
    if (refresh.ofLock()) {
      return Objects.requireNonNullElse(evaluation.refuseLostLock(refresh), new Answer.Done());
    }
    KeySpan span = refresh.span();
    Answer answer = validatePage(evaluation, refresh);
    Key end =
        answer instanceof Answer.Partial(Key resume)
            ? resume
            : answer instanceof Answer.Done ? span.end() : span.start();
    if (!end.equals(span.start())) {
      evaluation.lease.cache().add(new KeySpan(span.start(), end), refresh.to(), evaluation.own());
    }
    return answer;
  }

  /// Takes the lock even if the read is outdated, so that the next try succeeds.
  @Nullable Answer lockPredicate(BatchEvaluation evaluation, Request.LockPredicate lock) {
    return validatePage(
        evaluation,
        new Request.Refresh(
            lock.span(),
            lock.from(),
            predicatesLockedAt(evaluation),
            /* ofLock= */ false,
            /* patient= */ false,
            lock.filter()));
  }

  /// Takes all predicate locks of the batch, and draws a timestamp under the same latches. That
  /// lies above every write which has not met them. It is drawn only once, or a writer that is
  /// pushed above it would be below the next one again.
  private static Timestamp predicatesLockedAt(BatchEvaluation evaluation) {
    Timestamp at = evaluation.attempt.predicatesLockedAt;
    if (at == null) {
      for (Request request : evaluation.batch.requests()) {
        if (request instanceof Request.LockPredicate lock) {
          evaluation.predicates.lock(evaluation.header(), lock.span(), lock.filter());
        }
      }
      at = evaluation.fresh.get();
      evaluation.attempt.predicatesLockedAt = at;
    }
    return at;
  }

  private @Nullable Answer validatePage(BatchEvaluation evaluation, Request.Refresh refresh) {
    KeySpan span = refresh.span();
    RefreshPage page = RefreshPage.leading(evaluation, span, refresh.from());
    if (page == null) {
      return new Answer.Partial(span.start());
    }
    ScanFilter filter = refresh.filter();
    FilteredRefresh filtered =
        filter == null
            ? null
            : new FilteredRefresh(page, refresh.to(), new RowJudge(programs, filter));
    Answer refused = filtered == null ? page.validate(refresh.to()) : filtered.validate();
    BatchEvaluation.Conflict met = evaluation.conflict();
    if (met != null && refresh.patient()) {
      return evaluation.conflict(
          BatchEvaluation.Conflict.ofRead(met.intents(), refresh.to(), WaitPolicy.WAIT));
    }
    if (refused != null || evaluation.conflict() != null) {
      return refused;
    }
    KeySpan valid = filtered == null ? page.span() : filtered.span();
    return valid.equals(span) ? new Answer.Done() : new Answer.Partial(valid.end());
  }

  Answer queryIntent(BatchEvaluation evaluation, Request.QueryIntent query) {
    Key key = query.key();
    Intent intent = evaluation.reader.intent(key);
    boolean hasIntent =
        intent != null
            && intent.isOf(query.transaction())
            && intent.holds(query.sequence())
            && !intent.timestamp().isAfter(query.at());
    if (hasIntent
        || evaluation.reader.hasReceipt(key, query.transaction())
        || query.at().equals(evaluation.reader.ownVersion(key, query.transaction()))) {
      return new Answer.InPlace(true);
    }
    // This also holds below the garbage collection threshold: the threshold never passes an intent,
    // no write arrives below it, and a collected version would have left a receipt or a COMMITTED
    // record.
    evaluation.lease.cache().add(KeySpan.of(key), query.at(), null);
    return new Answer.InPlace(false);
  }

  Answer metaGet(BatchEvaluation evaluation, Request.MetaGet get) {
    byte[] stored = evaluation.reader.meta(get.key());
    return new Answer.Value(evaluation.lease.counters().exact(get.key(), stored), Timestamp.ZERO);
  }

  Answer metaScan(BatchEvaluation evaluation, Request.MetaScan scan) {
    List<KeyValue> pairs = new ArrayList<>();
    try (EngineIterator iterator = evaluation.reader.metaIterator(scan.span())) {
      if (scan.reverse()) {
        iterator.seekToLast();
      } else {
        iterator.seekToFirst();
      }
      while (iterator.isValid()) {
        Key key = new Key(iterator.key());
        if (scan.limit() > 0 && pairs.size() == scan.limit()) {
          Key last = pairs.getLast().key();
          return new Answer.Pairs(pairs, scan.reverse() ? last : last.next());
        }
        byte[] entry = evaluation.lease.counters().exact(key, iterator.value());
        pairs.add(new KeyValue(key, Objects.requireNonNull(entry)));
        if (scan.reverse()) {
          iterator.previous();
        } else {
          iterator.next();
        }
      }
    }
    return new Answer.Pairs(pairs, null);
  }
}
