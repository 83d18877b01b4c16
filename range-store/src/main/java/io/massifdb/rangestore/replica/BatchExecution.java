package io.massifdb.rangestore.replica;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.TransactionId;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.port.TimestampUnavailableException;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.kvapi.task.Deadline;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Blocker;
import io.massifdb.rangestore.concurrency.ConcurrencyControl.Guard;
import io.massifdb.rangestore.concurrency.ContentionNotes;
import io.massifdb.rangestore.concurrency.LatchSpan;
import io.massifdb.rangestore.concurrency.PredicateTable;
import io.massifdb.rangestore.evaluation.BatchEvaluation;
import io.massifdb.rangestore.evaluation.FreshTimestamp;
import io.massifdb.rangestore.evaluation.KnownTransactions;
import io.massifdb.rangestore.evaluation.LatchSpans;
import io.massifdb.rangestore.evaluation.WriteEvaluation;
import io.massifdb.rangestore.intents.Intent;
import io.massifdb.rangestore.lease.ClosingTracker;
import io.massifdb.rangestore.lease.LeaseState;
import io.massifdb.rangestore.replication.ProposalOutcome;
import io.massifdb.rangestore.state.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Executes one batch at the leaseholder: it checks the lease, takes latches and locks, evaluates,
/// proposes and answers. On a conflict it releases the latches, waits, and starts over. Confined to
/// the request's thread.
final class BatchExecution {
  private static final Backoff RETRY = Backoff.constant("batch-evaluation", Duration.ofMillis(2));

  private static final Answer SPECULATED_ON =
      new Answer.Refused(Answer.Reason.DEADLINE, "a row is locked speculatively");

  /// Only a queue that keeps moving, or a holder that keeps advancing, takes so long.
  private static final Duration GIVE_WAY_MAX = Duration.ofMillis(1500);

  /// A prepare gives up a lock once it has met so many obstacles, and waited for so long in all.
  private static final int PREPARE_WAITS_MAX = 3;

  private static final Duration PREPARE_PATIENCE = Duration.ofSeconds(1);

  private final Replica replica;
  private final BatchRequest batch;
  private final Deadline deadline;
  private final KnownTransactions attempt;
  private final List<Key> scopedLocks = new ArrayList<>();
  private final List<Key> writtenKeys;
  private final boolean begins;
  private final DuplicateWaits duplicates;
  private final BlockingLocks locks;

  /// The command is in flight or applied, so the batch must not be answered with a refusal.
  private boolean inDoubt;

  /// The batch has waited once for speculative locks, and ignores them from now on.
  private boolean gaveWay;

  /// Null until the batch meets a speculative lock or a predicate lock.
  private @Nullable Deadline givesWayUntil;

  private boolean confirmsLocks;

  /// Looked up before the latches are taken, since it may take a request.
  private boolean mayHaveLostLocks;

  /// The batch before its runs of writes were expanded, or null if it had none.
  private @Nullable BatchRequest packed;

  /// The latches of the current round.
  private List<LatchSpan> latches = List.of();

  private int waits;
  private long lockNanos;
  private long consensusNanos;
  private long oracleNanos;
  private List<Contention> contention = List.of();

  BatchExecution(Replica replica, BatchRequest batch, Deadline deadline) {
    this(replica, batch, deadline, false);
  }

  /// Creates an execution that refuses instead of waiting. A gateway that does not know its
  /// transaction's id yet could not answer inquiries about it, so it is told the id and resends the
  /// batch.
  static BatchExecution beginning(Replica replica, BatchRequest batch, Deadline deadline) {
    return new BatchExecution(replica, batch, deadline, true);
  }

  private BatchExecution(Replica replica, BatchRequest batch, Deadline deadline, boolean begins) {
    this.begins = begins;
    this.attempt = new KnownTransactions(replica.services().intents());
    this.replica = replica;
    this.batch = batch;
    this.deadline = deadline;
    writtenKeys = new ArrayList<>();
    for (Request request : batch.requests()) {
      confirmsLocks |= request.confirms() != null;
      if (WriteEvaluation.isWrite(request)) {
        writtenKeys.add(request.span().start());
      }
    }
    duplicates = new DuplicateWaits(replica, batch);
    locks = new BlockingLocks(replica, batch, writtenKeys, duplicates, attempt);
  }

  /// Adds the time that the batch waited for its timestamp.
  BatchExecution withOracleWait(long nanos) {
    oracleNanos += nanos;
    return this;
  }

  /// Lets the writes become runs.
  BatchExecution sentAs(BatchRequest withRuns) {
    packed = withRuns;
    return this;
  }

  private sealed interface Round {
    record Finished(BatchResult result) implements Round {}

    record Blocked(Obstacle obstacle) implements Round {}

    /// The batch should wait briefly, because its write or exclusive lock would invalidate reads
    /// under speculative locks.
    record GivesWay(Key key, boolean scoped) implements Round {}

    record MeetsPredicate(PredicateTable.Wait write) implements Round {}

    /// Evaluate again, after a pause when nothing else has changed.
    record Again(boolean pauses) implements Round {}
  }

  BatchResult run() {
    try {
      while (true) {
        switch (round()) {
          case Round.Finished finished -> {
            return finished.result();
          }
          case Round.Blocked met -> {
            if (begins) {
              return all(
                  new Answer.Refused(
                      Answer.Reason.LOCK_NOT_AVAILABLE,
                      "another transaction blocks the first read"));
            }
            if (isStarvedPrepare()) {
              return all(
                  new Answer.Refused(
                      Answer.Reason.CONFLICT, "other transactions keep changing what was read"));
            }
            Answer.Refused refused = await(met.obstacle(), deadline);
            if (refused != null) {
              return all(refused);
            }
          }
          case Round.GivesWay way -> {
            if (!giveWay(way)) {
              return all(SPECULATED_ON);
            }
          }
          case Round.MeetsPredicate(PredicateTable.Wait write) -> {
            if (!giveWay(write)) {
              return all(SPECULATED_ON);
            }
          }
          case Round.Again again -> {
            if (deadline.hasPassed()) {
              return new BatchResult.Unavailable(
                  "the deadline passed while the batch was being retried");
            }
            if (again.pauses()) {
              RETRY.pause(replica.services().clock());
            }
          }
        }
      }
    } catch (TimestampUnavailableException unavailable) {
      return new BatchResult.Unavailable("no timestamp: " + unavailable.getMessage());
    } catch (InterruptedException | CancellationException cancelled) {
      // A cancelled wait is a definite answer (scenario F3), unless a command is in flight.
      Thread.currentThread().interrupt();
      return inDoubt
          ? new BatchResult.Ambiguous("interrupted while the write was being replicated")
          : all(new Answer.Refused(Answer.Reason.CANCELLED, "cancelled while waiting"));
    } finally {
      releaseScopedLocks();
      attempt.settlePassed(replica.settler()::start);
    }
  }

  /// A prepared lock has no place in a queue, so new writers can pass it without end. Those that
  /// wait for the prepare's locks in other ranges lose a deadlock and return as retries (R15).
  private boolean isStarvedPrepare() {
    return waits >= PREPARE_WAITS_MAX
        && lockNanos >= PREPARE_PATIENCE.toNanos()
        && batch.requests().getFirst() instanceof Request.PrepareLock;
  }

  private void releaseScopedLocks() {
    for (Key key : scopedLocks) {
      replica.concurrency().releaseScoped(header().id(), key);
    }
    scopedLocks.clear();
  }

  /// Returns the end of all waits that are only a courtesy. It leaves time for a regular wait.
  private Deadline givesWayUntil() {
    if (givesWayUntil == null) {
      Duration limit = deadline.remainingUpTo(GIVE_WAY_MAX.multipliedBy(2)).dividedBy(2);
      givesWayUntil = Deadline.in(deadline.clock(), limit);
    }
    return givesWayUntil;
  }

  /// Queues once like a speculative lock. Returns false if a tentative batch has run out of time,
  /// which is no reason to fail the lock's holder.
  private boolean giveWay(Round.GivesWay way) throws InterruptedException {
    gaveWay = true;
    Deadline until = givesWayUntil();
    Obstacle lock =
        Obstacle.lock(way.key(), LockStrength.SPECULATIVE, way.scoped(), WaitPolicy.WAIT);
    return await(lock, until) == null || !asSent().tentative() || !until.hasPassed();
  }

  /// Like the other form, for a predicate lock.
  private boolean giveWay(PredicateTable.Wait write) throws InterruptedException {
    Deadline until = givesWayUntil();
    releaseScopedLocks();
    long since = nanos();
    try (Span _ = Span.child("lock wait")) {
      new PredicateWait(replica, header(), isPartialWrite(), until).await(write);
    } finally {
      long waited = nanos() - since;
      lockNanos += waited;
      TransactionId holder = write.holder().transaction();
      note(new Contention(Contention.Kind.WAITED, write.key(), holder, true, false, waited));
    }
    return !asSent().tentative() || !until.hasPassed();
  }

  private BatchRequest asSent() {
    return packed == null ? batch : packed;
  }

  private Answer.@Nullable Refused await(Obstacle obstacle, Deadline until)
      throws InterruptedException {
    if (obstacle.access() == BatchEvaluation.AccessKind.DUPLICATE
        && duplicates.passes(obstacle.key())) {
      return null;
    }
    duplicates.forget();
    if (obstacle.access() != BatchEvaluation.AccessKind.READ) {
      attempt.awaits(obstacle.key());
    }
    // A waiting request releases its request-scoped locks, or two such requests could deadlock.
    releaseScopedLocks();
    if (obstacle.scoped()) {
      scopedLocks.add(obstacle.key());
    }
    Blocker holder = holder(obstacle);
    long since = nanos();
    Answer.Refused refused = null;
    try (Span _ = Span.child("lock wait")) {
      ObstacleWait wait =
          new ObstacleWait(
              replica.services(),
              replica.settings(),
              replica.concurrency(),
              replica.settler(),
              obstacle,
              header(),
              attempt,
              until);
      refused = (isPartialWrite() ? wait.ofPartialWrite() : wait).await();
      return refused;
    } finally {
      long waited = nanos() - since;
      waits++;
      lockNanos += waited;
      // In a deadlock, the current holder is the cause. Otherwise it may have only just arrived, so
      // the first one is reported.
      boolean inCycle = refused != null && refused.reason() == Answer.Reason.DEADLOCK;
      Blocker last = inCycle ? holder(obstacle) : null;
      Blocker other = last == null ? holder : last;
      boolean shared = !obstacle.strength().isExclusive();
      note(
          new Contention(
              ContentionNotes.kind(refused),
              obstacle.key(),
              other == null ? null : other.transaction(),
              other != null && other.speculative(),
              shared,
              waited));
    }
  }

  private boolean isPartialWrite() {
    return !writtenKeys.isEmpty()
        && !(batch.requests().getLast()
            instanceof Request.EndTransaction(Key _, CommitForm.OnePhase _));
  }

  private @Nullable Blocker holder(Obstacle obstacle) {
    var blockers =
        replica.concurrency().blockers(header().id(), obstacle.key(), obstacle.strength());
    return blockers.isEmpty() ? null : blockers.getFirst();
  }

  private void note(Contention met) {
    contention = ContentionNotes.with(contention, met);
  }

  private Round round() throws InterruptedException {
    LeaseState lease = replica.leaseStates().current(deadline.remaining());
    if (lease == null) {
      return new Round.Finished(replica.notLeaseholder());
    }
    mayHaveLostLocks =
        confirmsLocks
            && replica.services().statuses().mayHaveLostLocks(header().gateway(), header().id());
    latches = LatchSpans.of(asSent(), replica.intentIndex());
    Guard guard = replica.concurrency().acquire(latches, deadline.remaining());
    if (guard == null) {
      return new Round.Finished(
          all(
              new Answer.Refused(
                  Answer.Reason.DEADLINE, "the deadline passed while waiting for a latch")));
    }
    LatchHold hold = new LatchHold(guard);
    try {
      return underLatches(lease, hold);
    } finally {
      hold.release();
    }
  }

  /// Latches that outlive the request if its command is still in flight. While they are held, the
  /// thread does not yield to admission control, which would delay more urgent requests.
  private static final class LatchHold {
    private final Guard guard;
    private final Work.Scope critical = Work.critical();
    private boolean gone;

    LatchHold(Guard guard) {
      this.guard = guard;
    }

    void passTo(CompletableFuture<?> proposal) {
      gone = true;
      critical.close();
      var _ = proposal.whenComplete((_, _) -> guard.release());
    }

    void release() {
      if (!gone) {
        gone = true;
        critical.close();
        guard.release();
      }
    }
  }

  private Round underLatches(LeaseState lease, LatchHold hold) throws InterruptedException {
    BatchResult mismatch = replica.mismatch(batch);
    if (mismatch != null) {
      return new Round.Finished(mismatch);
    }
    if (replica.state().isFrozen()) {
      return new Round.Finished(new BatchResult.Unavailable("the range is being merged"));
    }
    if (!replica.leaseStates().holds(lease)) {
      return new Round.Again(false);
    }

    attempt.beginEvaluation();
    Round way = speculatedOn();
    if (way != null) {
      return way;
    }
    Obstacle locked = locks.lockedKey();
    if (locked != null) {
      return new Round.Blocked(locked);
    }
    recordRowOutcomes(lease);
    ClosingTracker.Hold closing =
        writtenKeys.isEmpty() ? null : lease.closing().enter(header().readTimestamp());
    try {
      return evaluated(lease, newEvaluation(lease, hold, closing), hold, closing);
    } finally {
      if (closing != null) {
        closing.end();
      }
    }
  }

  private Round evaluated(
      LeaseState lease,
      BatchEvaluation evaluation,
      LatchHold hold,
      ClosingTracker.@Nullable Hold closing)
      throws InterruptedException {
    // This precedes the look at the timestamp cache, which a lock enters before it goes (R16).
    Obstacle prepared = locks.preparedLock(LockStrength.NO_KEY_EXCLUSIVE);
    Obstacle preparedBeforeDeletion = locks.preparedLock(LockStrength.EXCLUSIVE);
    List<Answer> evaluated;
    try {
      evaluation.preparedOf = replica.concurrency()::preparedOf;
      evaluation.heedsPredicates = givesWayUntil == null || !givesWayUntil.hasPassed();
      if (packed != null) {
        evaluation.beginRuns();
      }
      evaluated = replica.evaluator().evaluate(evaluation);
      evaluation.writer.finishRuns();
    } catch (TimestampUnavailableException unavailable) {
      return new Round.Finished(
          all(new Answer.Refused(Answer.Reason.DEADLINE, "no fresh timestamp in time")));
    } catch (GatewayEvicted _) {
      return new Round.Finished(
          all(new Answer.Refused(Answer.Reason.DESCRIPTOR_EXPIRED, "the gateway was evicted")));
    }
    if (evaluated == null) {
      return blocked(evaluation);
    }
    if (evaluation.changed != null) {
      note(evaluation.changed);
    }
    List<Answer> answers = new ArrayList<>(evaluated);
    Round unlocked = takeLocks(evaluation, answers);
    if (unlocked != null) {
      return unlocked;
    }
    if (evaluation.isDiscarded() || evaluation.writer.isEmpty()) {
      if (!replica.leaseStates().holds(lease)) {
        return new Round.Again(false);
      }
      CompletableFuture<Boolean> leads = replica.group().confirmLeadership(lease.term());
      // A read that ran past its deadline still gets one round trip, so that its work is not
      // wasted.
      Duration limit =
          deadline.hasPassed() ? replica.settings().proposalWait() : deadline.remaining();
      boolean answered = leads.isDone() || awaitQuorum(leads, nanos(), limit);
      return answered && leads.join() ? finished(answers) : new Round.Again(true);
    }
    Obstacle inTheWay = evaluation.deletedByProgram == null ? prepared : preparedBeforeDeletion;
    if (inTheWay != null) {
      return new Round.Blocked(inTheWay);
    }
    if (!evaluation.preparedLocks.isEmpty()) {
      replica.concurrency().addPrepared(evaluation.preparedLocks);
    }
    return propose(lease, evaluation, answers, hold, closing);
  }

  private void recordRowOutcomes(LeaseState lease) {
    for (Request request : batch.requests()) {
      RowOutcome outcome =
          request instanceof Request.Put put
              ? put.outcome()
              : request instanceof Request.Delete delete ? delete.outcome() : null;
      if (outcome == null) {
        continue;
      }
      Key key = request.span().start();
      attempt.rowOutcomes().note(key, header().id(), outcome);
      // Waiters have no entry in the timestamp cache yet, and must not see the key's next row in
      // their snapshots.
      if ((request instanceof Request.Put || outcome != RowOutcome.Gone.DELETED)
          && replica.concurrency().hasWaiters(key)) {
        lease.cache().add(request.span(), header().readTimestamp(), null);
      }
    }
  }

  private @Nullable Round speculatedOn() {
    if (batch.transaction() == null || gaveWay) {
      return null;
    }
    for (Request request : batch.requests()) {
      Round way =
          request instanceof Request.Get get
              ? speculatedOn(get.key(), get.lock(), get.waitPolicy())
              : null;
      if (way != null) {
        return way;
      }
    }
    Key key = writtenKeys.isEmpty() ? null : firstSpeculatedOn(writtenKeys);
    return key == null ? null : new Round.GivesWay(key, true);
  }

  private @Nullable Round speculatedOn(Key key, LockStrength lock, WaitPolicy waitPolicy) {
    if (gaveWay
        || !lock.isExclusive()
        || waitPolicy != WaitPolicy.WAIT
        || firstSpeculatedOn(List.of(key)) == null) {
      return null;
    }
    return begins
        ? new Round.Blocked(Obstacle.lock(key, lock, false, waitPolicy))
        : new Round.GivesWay(key, locks.hasUndecided());
  }

  private @Nullable Key firstSpeculatedOn(List<Key> keys) {
    return replica.concurrency().firstSpeculatedOn(header().id(), keys);
  }

  /// Ends an evaluation whose transaction may get no fresh timestamp (R13).
  private static final class GatewayEvicted extends RuntimeException {
    private static final long serialVersionUID = 1;

    GatewayEvicted() {
      super(null, null, false, false);
    }
  }

  private BatchEvaluation newEvaluation(
      LeaseState lease, LatchHold hold, ClosingTracker.@Nullable Hold closing) {
    Deadline oracleDeadline =
        Deadline.in(replica.services().clock(), replica.settings().freshTimestampBudget());
    FreshTimestamp fresh =
        new FreshTimestamp() {
          private @Nullable Timestamp allocated;

          @Override
          public Timestamp get() {
            Timestamp present = allocated;
            if (present == null) {
              long since = nanos();
              present = replica.services().timestamps().allocate(oracleDeadline.remaining());
              oracleNanos += nanos() - since;
              // The decision of a prepared transaction relies on no gateway, and has no header.
              if (batch.transaction() != null
                  && replica.services().timestamps().evictions().forbid(header(), present)) {
                throw new GatewayEvicted();
              }
              allocated = present;
            }
            return present;
          }
        };
    TransactionHeader header = batch.transaction();
    return new BatchEvaluation(
        batch,
        attempt,
        lease,
        replica.reader(),
        replica::state,
        fresh,
        (key, strength) -> header != null && isSurelyLocked(key, strength),
        (key, since) ->
            !mayHaveLostLocks && replica.concurrency().isHeldSince(header().id(), key, since),
        replica.concurrency().predicates(),
        new BatchEvaluation.LongRead() {
          @Override
          public Engine.Snapshot snapshot() {
            return replica.services().engine().snapshot();
          }

          @Override
          public void releaseLatches() {
            hold.release();
          }
        },
        closing == null ? Timestamp.ZERO : closing.bound(),
        latches);
  }

  private boolean isSurelyLocked(Key key, LockStrength wanted) {
    boolean doubts = wanted == LockStrength.EXCLUSIVE && attempt.doubtsKeyShares();
    return locks.firstBlocked(List.of(key), doubts ? LockStrength.NO_KEY_EXCLUSIVE : wanted)
        != null;
  }

  private Round blocked(BatchEvaluation evaluation) {
    if (evaluation.predicateWait != null) {
      return new Round.MeetsPredicate(evaluation.predicateWait);
    }
    BatchEvaluation.Conflict conflict = evaluation.conflict();
    if (conflict == null) {
      throw new AssertionError("evaluation without answers and without a conflict");
    }
    if (conflict.intents().isEmpty()) {
      return new Round.Blocked(
          Obstacle.lock(writtenKeys.getFirst(), conflict.claim(), true, WaitPolicy.WAIT));
    }
    Map.Entry<Key, Intent> first = conflict.intents().entrySet().iterator().next();
    replica.concurrency().intentFound(first.getKey(), first.getValue());
    if (attempt.hasMissedAnnouncement(first.getValue())) {
      replica.concurrency().intentGone(first.getKey());
      return new Round.Again(false);
    }
    return new Round.Blocked(Obstacle.intents(conflict, locks.hasUndecided()));
  }

  /// Locks the rows that locking reads have found. Returns null on success, or else what to wait
  /// for.
  private @Nullable Round takeLocks(BatchEvaluation evaluation, List<Answer> answers) {
    if (evaluation.isDiscarded()) {
      return null;
    }
    Key deleted = evaluation.deletedByProgram;
    Obstacle beforeDeletion =
        deleted == null ? null : locks.lockedAmong(List.of(deleted), LockStrength.EXCLUSIVE);
    if (beforeDeletion != null) {
      return new Round.Blocked(beforeDeletion);
    }
    for (BatchEvaluation.WantedLock wanted : evaluation.wantedLocks) {
      TransactionHeader header = header();
      Round way = speculatedOn(wanted.key(), wanted.strength(), wanted.waitPolicy());
      if (way != null) {
        return way;
      }
      if (wanted.onlyWaits()) {
        Obstacle writer = duplicates.at(wanted.key(), wanted.waitPolicy());
        if (writer != null) {
          return new Round.Blocked(writer);
        }
      } else if (!replica.concurrency().tryLock(header, wanted.key(), wanted.strength())) {
        return new Round.Blocked(
            Obstacle.lock(
                wanted.key(), wanted.strength(), locks.hasUndecided(), wanted.waitPolicy()));
      }
      if (wanted.newerWriter() != null) {
        note(Contention.changed(wanted.key(), wanted.newerWriter()));
        answers.set(wanted.index(), BatchEvaluation.WantedLock.ON_NEWER_VERSION);
      }
    }
    return null;
  }

  private Round propose(
      LeaseState lease,
      BatchEvaluation evaluation,
      List<Answer> answers,
      LatchHold hold,
      ClosingTracker.@Nullable Hold closing)
      throws InterruptedException {
    Supplier<CompletableFuture<ProposalOutcome>> command =
        () ->
            replica
                .proposer()
                .propose(
                    lease,
                    evaluation.state().descriptor().epoch(),
                    evaluation.writer,
                    Command.Effects.NONE,
                    closing);
    // The command may commit before this thread begins to wait, so its time counts from here.
    long proposedNanos = nanos();
    CompletableFuture<ProposalOutcome> proposal =
        writtenKeys.isEmpty()
            ? command.get()
            : replica.piggybackedCleanup().attachAndPropose(evaluation, command);
    boolean done = false;
    inDoubt = true;
    try {
      done =
          awaitQuorum(
              proposal,
              proposedNanos,
              deadline.remainingAtLeast(replica.settings().proposalWait()));
    } finally {
      if (!done) {
        hold.passTo(proposal);
      }
    }
    if (!done) {
      return new Round.Finished(new BatchResult.Ambiguous("the command was not applied in time"));
    }
    ProposalOutcome outcome = proposal.join();
    inDoubt = outcome instanceof ProposalOutcome.Applied written && written.result() == null;
    return switch (outcome) {
      case ProposalOutcome.Applied applied when applied.result() != null -> new Round.Again(true);
      case ProposalOutcome.Applied _ -> {
        if (!writtenKeys.isEmpty() && evaluation.writer.touchesIntents()) {
          replica.concurrency().intentsWritten(header().id(), writtenKeys);
        }
        if (!evaluation.releasedLocks.isEmpty()) {
          replica.concurrency().removePrepared(evaluation.releasedLocks);
        }
        yield finished(answers);
      }
      case ProposalOutcome.Dropped _ -> new Round.Again(true);
      case ProposalOutcome.Superseded _ -> new Round.Again(true);
      case ProposalOutcome.Ambiguous ambiguous ->
          new Round.Finished(new BatchResult.Ambiguous(ambiguous.reason()));
    };
  }

  private Round finished(List<Answer> answers) {
    for (int i = 0; i < answers.size(); i++) {
      dropLocks(batch.requests().get(i), answers.get(i));
    }
    return new Round.Finished(result(answers));
  }

  private void dropLocks(Request request, Answer answer) {
    switch (request) {
      case Request.ResolveIntent resolve ->
          replica.concurrency().release(resolve.transaction(), resolve.span());
      case Request.ReleaseLocks release -> {
        TransactionHeader header = batch.transaction();
        if (header != null && release.goesOn()) {
          replica.concurrency().downgrade(header.id(), release.span(), release.kept());
        } else if (header != null) {
          replica.concurrency().release(header.id(), release.span());
        }
      }
      case Request.EndTransaction _ -> {
        if (answer instanceof Answer.Committed
            || answer instanceof Answer.Aborted
            || answer instanceof Answer.AlreadyCommitted) {
          TransactionId own = header().id();
          replica.concurrency().release(own, KeySpan.ALL);
        }
      }
      case Request.Get _,
          Request.Scan _,
          Request.Refresh _,
          Request.PrepareLock _,
          Request.LockPredicate _,
          Request.Put _,
          Request.ConditionalPut _,
          Request.Delete _,
          Request.Lock _,
          Request.WriteRun _,
          Request.PointWrite _,
          Request.PushTransaction _,
          Request.QueryIntent _,
          Request.RecoverTransaction _ -> {}
      case Request.HeartbeatTransaction _,
          Request.TrimIntents _,
          Request.RemoveRecord _,
          Request.DecidePrepared _,
          Request.ReopenTransaction _,
          Request.MetaGet _,
          Request.MetaScan _,
          Request.MetaPut _,
          Request.Split _,
          Request.Merge _,
          Request.TransferLease _,
          Request.Upkeep _ -> {}
    }
  }

  private TransactionHeader header() {
    TransactionHeader header = batch.transaction();
    if (header == null) {
      throw new AssertionError("request without a transaction");
    }
    return header;
  }

  private BatchResult all(Answer answer) {
    return result(Collections.nCopies(batch.requests().size(), answer));
  }

  private BatchResult result(List<Answer> answers) {
    return new BatchResult.Answers(
        answers, null, new Waits(lockNanos, consensusNanos, oracleNanos), contention);
  }

  private boolean awaitQuorum(CompletableFuture<?> answer, long sinceNanos, Duration limit)
      throws InterruptedException {
    boolean done = answer.isDone() || replica.services().clock().await(answer, limit);
    consensusNanos += nanos() - sinceNanos;
    return done;
  }

  private long nanos() {
    return replica.services().clock().monotonicNanos();
  }
}
