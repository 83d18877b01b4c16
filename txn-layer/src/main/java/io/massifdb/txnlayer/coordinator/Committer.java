package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.txnlayer.CommitAmbiguousException;
import io.massifdb.txnlayer.CommitResult;
import io.massifdb.txnlayer.TransactionAbortedException;
import io.massifdb.txnlayer.TransactionCancelledException;
import io.massifdb.txnlayer.TransactionException;
import io.massifdb.txnlayer.TransactionException.Origin;
import io.massifdb.txnlayer.TransactionOutcome;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.TransactionToken;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.cleanup.Cleanup;
import io.massifdb.txnlayer.cleanup.ResolutionQueue;
import io.massifdb.txnlayer.footprint.CommitPlan;
import io.massifdb.txnlayer.footprint.ReadSpans.ReadSpan;
import io.massifdb.txnlayer.routing.RangeLocation;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import io.massifdb.txnlayer.routing.RoutingUnavailableException;
import io.massifdb.txnlayer.routing.SendOutcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Commits a transaction (R5, R9, R10). The form of the commit is chosen once, and changes only
/// after a definite answer:
///
/// - No writes: no record and no commit timestamp are needed.
/// - All writes in one range: one-phase commit. One request writes and commits, without a record.
/// - Up to 1,000 keys in several ranges: parallel commit. The STAGING record and all intents are
///   sent in one round. The transaction is committed once all intents are at or below the staged
///   timestamp. If one node leads all the ranges, it gets that round as a [DelegatedRound].
/// - More keys: one round writes a PENDING record and the intents, and a second writes COMMITTED.
///
/// If a write is pushed, all reads are refreshed to the highest intent timestamp and the record is
/// committed there. After a definite refusal the record is aborted, unless it is already COMMITTED.
/// After a lost reply [OwnRecord] determines the outcome.
///
/// STAGING or COMMITTED is sent only when every read is valid at its timestamp (F9).
final class Committer {
  private static final int ONE_PHASE_READS_MAX = 1_000;

  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final ReadSet reads;
  private final HeldLocks locks;
  private final RangeDraws draws;
  private final LockingGets gets;
  private final Refresher refresher;

  Committer(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteSet writes,
      ReadSet reads,
      HeldLocks locks,
      RangeDraws draws,
      LockingGets gets,
      Refresher refresher) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.writes = writes;
    this.reads = reads;
    this.locks = locks;
    this.draws = draws;
    this.gets = gets;
    this.refresher = refresher;
  }

  CommitResult commit() {
    if (writes.hasFlushed()) {
      return writtenThrough(Objects.requireNonNull(writes.anchor()));
    }
    if (writes.isBufferEmpty() && refresher.releasesInSameRound()) {
      if (!refresher.refreshAndRelease(writes.lastHeader().readTimestamp())) {
        throw conflict();
      }
      return new CommitResult.ReadOnly();
    }
    if (writes.isBufferEmpty()) {
      // An UPDATE that changes no value writes nothing, but a lost lock must still be detected.
      if ((!reads.validatedSpans().isEmpty() || locks.needConfirmation())
          && !refresher.refreshForCommit(writes.lastHeader().readTimestamp())) {
        throw conflict();
      }
      locks.releaseAll();
      return new CommitResult.ReadOnly();
    }
    List<Request> turns = reads.checks().commitLocks(writes::isAnyBuffered);
    if (!turns.isEmpty()) {
      var _ = gets.send(writes.header(), turns); // The commit is still correct after a refusal.
    }
    CommitResult blind = blindWrites();
    if (blind != null) {
      return blind;
    }
    Timestamp at = timestamps.read();
    CommitPlan plan = writes.plan(locks.toConfirm());
    // Validates the guards of earlier statements at READ COMMITTED. At other levels all reads are
    // already valid at the read timestamp.
    if (!refresher.refreshForCommit(at)) {
      throw conflict();
    }
    Attempt attempt = new Attempt(plan, writes.header());
    CommitResult onePhase = attempt.onePhase();
    if (attempt.metLooseChange) {
      // Rereading and repeating the one-phase commit is cheaper than intents, a record and their
      // cleanup.
      Timestamp fresh = timestamps.allocate();
      if (!refresher.refreshForCommit(fresh)) {
        throw conflict();
      }
      timestamps.moveTo(fresh);
      attempt = new Attempt(plan, writes.header());
      attempt.offersLoose = false;
      onePhase = attempt.onePhase();
    }
    if (onePhase != null) {
      return onePhase;
    }
    boolean small =
        plan.staged().size() <= context.gateway.limits().stagedKeysMax()
            && plan.keyBytes() <= context.gateway.limits().stagedKeyBytesMax();
    return small ? attempt.parallel() : attempt.twoRounds();
  }

  /// Commits writes that rely on no read at a timestamp that their range draws (ADR 0143). Returns
  /// null, having changed nothing, if the gateway must draw it.
  private @Nullable CommitResult blindWrites() {
    if (statements.anyHasRead() || !locks.isEmpty() || !timestamps.isRangeDrawDue()) {
      return null;
    }
    CommitPlan plan = writes.plan(locks.toConfirm());
    if (draws.offer(plan.writes(), statements.view().position()) == null) {
      return null;
    }
    Attempt attempt = new Attempt(plan, writes.lastHeader());
    attempt.needsSnapshot = true;
    return attempt.onePhase();
  }

  /// Commits a transaction that has flushed before: flushes the rest, then commits the PENDING
  /// record.
  private CommitResult writtenThrough(Key anchor) {
    WriteThrough ahead = writes.intents();
    try {
      TransactionException failed = null;
      try {
        writes.flush(locks);
      } catch (TransactionException e) {
        failed = e;
      }
      Attempt attempt =
          new Attempt(CommitPlan.flushed(anchor), writes.lastHeader(), ahead.written());
      return failed == null
          ? attempt.commitRecordAt(Timestamp.max(ahead.highest(), timestamps.read()))
          : attempt.finishWith(attempt.record.abort(), failed);
    } finally {
      ahead.stopHeartbeat();
    }
  }

  static TransactionRetryException conflict() {
    return new TransactionRetryException(
        "could not serialize access due to read/write dependencies among transactions",
        Origin.CHANGE);
  }

  /// One attempt to commit a plan. Confined to the transaction's thread.
  private final class Attempt {
    private final CommitPlan plan;
    private final TransactionHeader header;
    private final List<KeySpan> written;
    private final OwnRecord record;

    /// Whether the range may validate the rows of [Refresher#looselyRead], and the spans that have
    /// a filter. It treats any change in them as a conflict.
    private boolean offersLoose = true;

    /// Whether the range validated such reads and refused the commit, which then had no effect.
    private boolean metLooseChange;

    /// Whether the range draws the timestamp of a one-phase commit.
    private boolean needsSnapshot;

    Attempt(CommitPlan plan, TransactionHeader header) {
      this(plan, header, plan.written(context.gateway.limits().stagedKeysMax()));
    }

    Attempt(CommitPlan plan, TransactionHeader header, List<KeySpan> written) {
      this.plan = plan;
      this.header = header;
      this.written = written;
      this.record = new OwnRecord(context.gateway, header, plan.anchor(), written);
    }

    // ---- one phase ----------------------------------------------------------------------------

    /// Tries a one-phase commit. Returns null, having changed nothing, if the writes do not fit one
    /// command of one range or if [#metLooseChange] was set.
    @Nullable CommitResult onePhase() {
      if (plan.keyBytes() + plan.valueBytes() > context.gateway.limits().onePhaseBytesMax()) {
        return null;
      }
      while (true) {
        KeySpan range = commonRange();
        if (range == null) {
          return null;
        }
        SendOutcome outcome =
            context
                .gateway
                .sender()
                .sendToOneRange(
                    needsSnapshot ? header.needingSnapshot() : header,
                    plan.with(onePhaseForm(range)),
                    context.lockDeadline(),
                    context.cancellation);
        switch (outcome) {
          case SendOutcome.Answered(List<Answer> answers, boolean afterLoss, var _) -> {
            if (offersLoose
                && (reads.hasFilters() || !refresher.looselyRead().isEmpty())
                && isConflict(answers.getLast())) {
              metLooseChange = !afterLoss;
            }
            return metLooseChange ? null : judgeOnePhase(answers, afterLoss);
          }
          case SendOutcome.Split(boolean maybeDone) -> {
            // The form may change only if the request definitely had no effect (F11).
            return maybeDone ? afterLoss() : null;
          }
          case SendOutcome.Lost _ -> {
            return afterLoss();
          }
          case SendOutcome.NotDone(Answer.Reason reason, String message) -> {
            if (reason != Answer.Reason.LOCK_TIMEOUT || !context.lockTimeout().isZero()) {
              throw Refusals.exception(new Answer.Refused(reason, message));
            }
          }
        }
      }
    }

    private static boolean isConflict(Answer answer) {
      return answer instanceof Answer.Refused refused && refused.reason() == Answer.Reason.CONFLICT;
    }

    private @Nullable KeySpan commonRange() {
      KeySpan range;
      try {
        range =
            context
                .gateway
                .sender()
                .locate(plan.anchor(), context.deadline(), context.cancellation)
                .descriptor()
                .span();
      } catch (RoutingUnavailableException e) {
        context.failIfCancelled();
        throw new TransactionUnavailableException(String.valueOf(e.getMessage()));
      }
      boolean all = plan.staged().stream().allMatch(write -> range.contains(write.key()));
      return all ? range : null;
    }

    /// Lists the reads that the leaseholder may refresh itself if it has to push the commit (F7).
    private CommitForm.OnePhase onePhaseForm(KeySpan range) {
      List<KeySpan> here = new ArrayList<>();
      // Only the gateway can repeat a check or ask for the confirmation of a lock.
      boolean elsewhere = reads.needsGateway() || locks.needConfirmation();
      for (Key key : refresher.looselyRead()) {
        elsewhere |= !offersLoose || !range.contains(key);
        here.add(KeySpan.of(key));
      }
      for (ReadSpan read : reads.validatedSpans()) {
        if (refresher.isValidatedByWrite(read)) {
          continue;
        }
        KeySpan part = read.span().intersect(range);
        elsewhere |= !range.contains(read.span()) || (!offersLoose && read.filter() != null);
        if (part != null && !elsewhere) {
          here.add(part);
        }
      }
      if (elsewhere || here.size() > ONE_PHASE_READS_MAX) {
        return new CommitForm.OnePhase(List.of(), true, timestamps.limit());
      }
      return new CommitForm.OnePhase(here, false, timestamps.limit());
    }

    private CommitResult judgeOnePhase(List<Answer> answers, boolean afterLoss) {
      Answer end = answers.getLast();
      if (end instanceof Answer.Committed(Timestamp at)) {
        return onePhaseDone(at);
      }
      if (end instanceof Answer.AlreadyCommitted(Timestamp at)) {
        return onePhaseDone(at);
      }
      List<Request> requests = plan.writes();
      List<RoutedAnswer> routed = new ArrayList<>();
      for (int i = 0; i < answers.size(); i++) {
        Request request = requests.get(Math.min(i, requests.size() - 1));
        routed.add(new RoutedAnswer(i, request, answers.get(i)));
      }
      return switch (WriteRoundResult.of(routed)) {
        case WriteRoundResult.Committed(Timestamp at) -> onePhaseDone(at);
        case WriteRoundResult.InPlace(Timestamp highest, boolean _) -> {
          // The commit was pushed. The range has written intents and a record marked as finishing.
          try (Heartbeat _ = heartbeat()) {
            yield commitRecordAt(Timestamp.max(highest, header.readTimestamp()));
          }
        }
        case WriteRoundResult.Aborted() ->
            throw new TransactionAbortedException("the transaction was aborted by another");
        case WriteRoundResult.Refused(TransactionException why) -> {
          if (!afterLoss) {
            throw why; // nothing was written
          }
          // A lost attempt may still arrive and succeed. An ABORTED record prevents that.
          yield finishWith(record.abort(), why);
        }
        case WriteRoundResult.Unknown _ -> afterLoss();
      };
    }

    /// Releases the locks in other ranges. The range that committed has dropped its own.
    private CommitResult onePhaseDone(Timestamp at) {
      RangeLocation here = context.gateway.sender().cache().find(plan.anchor());
      List<KeySpan> elsewhere = new ArrayList<>();
      for (KeySpan span : locks.spans()) {
        if (here == null || !here.descriptor().span().contains(span)) {
          elsewhere.add(span);
        }
      }
      context.gateway.cleanup().releaseLocks(header, elsewhere);
      return new CommitResult.Committed(at);
    }

    /// Finds out whether a one-phase commit without a reply happened. If not, the anchor gets an
    /// ABORTED record.
    private CommitResult afterLoss() {
      return finishWith(record.abort(), lostReply());
    }

    // ---- parallel commit ----------------------------------------------------------------------

    CommitResult parallel() {
      CommitForm stage =
          new CommitForm.Stage(List.copyOf(plan.staged()), List.of(), timestamps.limit());
      List<Request> requests = plan.with(stage);
      try (Heartbeat _ = heartbeat()) {
        DelegatedRound delegated = DelegatedRound.of(context, plan, requests, locks);
        Answer answer = delegated == null ? null : delegated.send(header);
        if (delegated != null && answer instanceof Answer.Committed(Timestamp at)) {
          context.gateway.cleanup().announce(header, at, delegated.lockedElsewhere());
          return new CommitResult.Committed(at);
        }
        boolean unseen = delegated != null && delegated.mayActUnseen();
        WriteRoundResult verdict =
            WriteRoundResult.of(
                answer == null || answer instanceof Answer.Partial
                    ? context.sendWaitingForLocks(header, requests, context.cancellation)
                    : List.of(new RoutedAnswer(0, requests.getLast(), answer)));
        return switch (verdict) {
          // After a delegate's announcement, a version does not prove that the record has changed.
          case WriteRoundResult.Committed(Timestamp at) -> done(at, unseen);
          case WriteRoundResult.InPlace(Timestamp highest, boolean staged) -> {
            Timestamp wanted = header.readTimestamp();
            if (staged && !highest.isAfter(wanted)) {
              yield done(wanted, true); // implicitly committed
            }
            yield commitRecordAt(Timestamp.max(highest, wanted));
          }
          case WriteRoundResult.Aborted() -> throw aborted();
          // One write is definitely missing, so aborting is allowed. The abort may still find
          // COMMITTED. But only the barrier of a recovery stops a delegate that is still at work.
          case WriteRoundResult.Refused(TransactionException why) ->
              finishWith(unseen ? record.recover() : record.abort(), why);
          case WriteRoundResult.Unknown _ -> finishWith(record.recover(), lostReply());
        };
      }
    }

    // ---- two rounds ---------------------------------------------------------------------------

    CommitResult twoRounds() {
      try (Heartbeat _ = heartbeat()) {
        List<RoutedAnswer> answers =
            context.sendWaitingForLocks(
                header, plan.with(new CommitForm.Pending()), context.cancellation);
        return switch (WriteRoundResult.of(answers)) {
          case WriteRoundResult.Committed(Timestamp at) -> done(at, false);
          case WriteRoundResult.InPlace(Timestamp highest, boolean _) ->
              commitRecordAt(Timestamp.max(highest, header.readTimestamp()));
          case WriteRoundResult.Aborted() -> throw aborted();
          case WriteRoundResult.Refused(TransactionException why) ->
              finishWith(record.abort(), why);
          // Aborting is safe, because only this coordinator can commit a PENDING record.
          case WriteRoundResult.Unknown _ -> finishWith(record.abort(), lostReply());
        };
      }
    }

    // ---- the record ---------------------------------------------------------------------------

    /// Refreshes the reads to `at` and commits the record there. All writes must be in place at or
    /// below `at`.
    private CommitResult commitRecordAt(Timestamp at) {
      Timestamp target = at;
      while (true) {
        RuntimeException invalid = refreshed(target);
        if (invalid != null) {
          return finishWith(record.abort(), invalid);
        }
        Answer answer = record.end(commitForm(target));
        switch (answer) {
          case Answer.Committed(Timestamp committed) -> {
            return done(committed, false);
          }
          case Answer.AlreadyCommitted(Timestamp committed) -> {
            return done(committed, false);
          }
          case Answer.Pushed(Timestamp floor) -> target = Timestamp.max(target, floor);
          case Answer.Aborted() -> throw aborted();
          case Answer.Refused refused -> {
            return finishWith(record.abort(), Refusals.exception(refused));
          }
          case Answer.Unknown _ -> {
            return finishWith(record.recover(), lostReply());
          }
          case Answer.Value _,
              Answer.Pairs _,
              Answer.Output _,
              Answer.ProgramFailed _,
              Answer.Placed _,
              Answer.Rewritten _,
              Answer.ConditionFailed _,
              Answer.Staged _ ->
              throw new AssertionError("a commit was answered " + answer);
          case Answer.State _,
              Answer.InPlace _,
              Answer.Done _,
              Answer.Partial _,
              Answer.Size _,
              Answer.Outdated _,
              Answer.Changes _,
              Answer.Erased _,
              Answer.MetaConflict _ ->
              throw new AssertionError("a commit was answered " + answer);
        }
      }
    }

    private @Nullable RuntimeException refreshed(Timestamp to) {
      try {
        return refresher.refreshForCommit(to) ? null : conflict();
      } catch (RuntimeException e) {
        return e;
      }
    }

    /// Ends the commit according to its outcome, and throws `otherwise` if it was aborted.
    private CommitResult finishWith(TransactionOutcome outcome, RuntimeException otherwise) {
      return switch (outcome) {
        case TransactionOutcome.Committed(Timestamp at) -> done(at, false);
        case TransactionOutcome.Aborted() -> {
          context.gateway.cleanup().aborted(header, written);
          throw otherwise;
        }
        case TransactionOutcome.Unknown(String message) ->
            throw new CommitAmbiguousException(
                new TransactionToken(header.id(), plan.anchor()),
                "the outcome of the commit is unknown: " + message);
      };
    }

    private TransactionException lostReply() {
      return context.cancellation.isCancelled()
          ? new TransactionCancelledException("canceling statement due to user request")
          : new TransactionRetryException("the commit was lost and aborted; it had no effect");
    }

    private TransactionException aborted() {
      context.gateway.cleanup().aborted(header, written);
      return new TransactionAbortedException("the transaction was aborted by another");
    }

    /// Starts the cleanup of a successful commit.
    ///
    /// @param staged whether the record still says STAGING
    private CommitResult done(Timestamp at, boolean staged) {
      // Resolving an intent also drops the lock on its key.
      Set<Key> keys = new HashSet<>();
      plan.staged().forEach(write -> keys.add(write.key()));
      List<KeySpan> readOnly = new ArrayList<>();
      for (KeySpan span : locks.spans()) {
        if (!span.isPoint() || !keys.contains(span.start())) {
          readOnly.add(span);
        }
      }
      Cleanup cleanup = context.gateway.cleanup();
      if (keys.isEmpty() || keys.size() > context.gateway.limits().stagedKeysMax()) {
        cleanup.committedSpans(header, at, written, readOnly);
      } else {
        cleanup.committed(
            header,
            new ResolutionQueue.Commit(header.id(), plan.anchor(), at, written, staged),
            readOnly);
      }
      return new CommitResult.Committed(at);
    }

    private CommitForm.Commit commitForm(Timestamp at) {
      return new CommitForm.Commit(at, written, timestamps.limit());
    }

    private Heartbeat heartbeat() {
      Key anchor = plan.anchor();
      return new Heartbeat(context.gateway, anchor, header.id());
    }
  }
}
