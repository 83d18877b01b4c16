package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.BatchRequest;
import io.massifdb.kvapi.BatchResult;
import io.massifdb.kvapi.CommitForm;
import io.massifdb.kvapi.Contention;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Request.Upkeep.AnnounceCommit;
import io.massifdb.kvapi.Request.Upkeep.DelegatedCommit;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.Waits;
import io.massifdb.kvapi.admission.Bundle;
import io.massifdb.kvapi.port.RangeService;
import io.massifdb.txnlayer.cleanup.Cleanup;
import io.massifdb.txnlayer.cleanup.ResolutionQueue;
import io.massifdb.txnlayer.routing.Fanout;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the parallel commits that gateways hand to this node, and passes all other batches on to
/// its store. It tries each part once. If all writes are then in place at S, it has seen the commit
/// point, so it announces the commit and cleans up (R10). It never decides anything else: after any
/// trouble the gateway sends the parts itself, which changes nothing where they are done (R9).
/// Thread-safe.
final class CommitDelegate implements RangeService {
  /// Each part needs a thread of its own, since the parts wait for each other's evaluation.
  static final int WRITTEN_RANGES_MAX = 16;

  /// The gateway takes over longer waits, because only its own requests can be cancelled.
  private static final long WAIT_MILLIS_MAX = 200;

  private final RangeService store;
  private final Fanout fanout;
  private final Cleanup cleanup;

  CommitDelegate(RangeService store, Fanout fanout, Cleanup cleanup) {
    this.store = store;
    this.fanout = fanout;
    this.cleanup = cleanup;
  }

  @Override
  public BatchResult execute(BatchRequest batch) {
    TransactionHeader header = batch.transaction();
    return header != null
            && batch.requests().size() == 1
            && batch.requests().getFirst() instanceof DelegatedCommit commit
        ? commit(batch, header, commit)
        : store.execute(batch);
  }

  private BatchResult commit(BatchRequest batch, TransactionHeader header, DelegatedCommit commit) {
    List<BatchRequest> parts = new ArrayList<>(commit.parts().size());
    long budget = Math.min(batch.budgetMillis(), WAIT_MILLIS_MAX);
    CommitForm.Stage stage = null;
    for (DelegatedCommit.Batch part : commit.parts()) {
      if (!part.requests().isEmpty()) {
        parts.add(
            new BatchRequest(
                part.range(),
                part.epoch(),
                header,
                part.requests(),
                budget,
                /* tentative= */ true));
        if (part.requests().getLast() instanceof Request.EndTransaction end
            && end.form() instanceof CommitForm.Stage form) {
          stage = form;
        }
      }
    }
    Answer unfinished = new Answer.Partial(commit.anchor());
    if (stage == null || parts.size() > WRITTEN_RANGES_MAX) {
      return BatchResult.of(unfinished);
    }
    Round round = new Round(header.readTimestamp());
    executeTogether(parts).forEach(round::add);
    if (!round.hasPlaced(stage)) {
      // The gateway's own attempt will meet the conflicts again, and report them.
      return new BatchResult.Answers(List.of(unfinished), null, round.waits, List.of());
    }
    Answer answer =
        round.isCommitted()
            ? announce(batch, header, commit, stage)
            : new Answer.Pushed(round.highest);
    return new BatchResult.Answers(List.of(answer), null, round.waits, round.contention);
  }

  /// The parts form a [Bundle], so that their commands share a frame and a sync.
  private List<BatchResult> executeTogether(List<BatchRequest> parts) {
    Bundle bundle = new Bundle(parts.size());
    List<Supplier<BatchResult>> tasks = new ArrayList<>(parts.size());
    for (BatchRequest part : parts) {
      tasks.add(() -> {
        try (var _ = bundle.enter()) {
          return store.execute(part);
        }
      });
    }
    return fanout.run("commit", tasks);
  }

  /// If locks may have left this node meanwhile, the rest is left to the gateway, which knows their
  /// keys.
  private Answer announce(
      BatchRequest batch,
      TransactionHeader header,
      DelegatedCommit commit,
      CommitForm.Stage stage) {
    Timestamp at = header.readTimestamp();
    List<AnnounceCommit.Part> ranges = new ArrayList<>(commit.parts().size());
    for (DelegatedCommit.Batch part : commit.parts()) {
      ranges.add(new AnnounceCommit.Part(part.range(), part.epoch().span()));
    }
    List<Request> news = List.of(new AnnounceCommit(commit.anchor(), header.id(), at, ranges));
    if (!store
        .execute(new BatchRequest(batch.range(), batch.epoch(), null, news, batch.budgetMillis()))
        .isDone()) {
      return new Answer.Staged();
    }
    List<KeySpan> written = new ArrayList<>(stage.writes().size());
    stage.writes().forEach(write -> written.add(KeySpan.of(write.key())));
    cleanup.finish(
        new ResolutionQueue.Commit(header.id(), commit.anchor(), at, written, /* staged= */ true));
    return new Answer.Committed(at);
  }

  /// Sums up the results of the parts. Confined to one thread.
  private static final class Round {
    private final Timestamp wanted;
    private final List<Contention> contention = new ArrayList<>();
    private Timestamp highest;
    private int placed;
    private @Nullable Answer ofRecord;
    private Waits waits = Waits.NONE;

    Round(Timestamp wanted) {
      this.wanted = wanted;
      this.highest = wanted;
    }

    void add(BatchResult result) {
      if (!(result instanceof BatchResult.Answers part)) {
        return;
      }
      for (Answer answer : part.answers()) {
        if (answer instanceof Answer.Placed(Timestamp at)) {
          placed++;
          highest = Timestamp.max(highest, at);
        } else if (answer instanceof Answer.Pushed(Timestamp at)) {
          ofRecord = answer;
          highest = Timestamp.max(highest, at);
        } else if (answer instanceof Answer.Staged) {
          ofRecord = answer;
        }
      }
      contention.addAll(part.contention());
      // The parts wait side by side, so their times do not add up.
      Waits other = part.waits();
      waits =
          new Waits(
              Math.max(waits.lockNanos(), other.lockNanos()),
              Math.max(waits.consensusNanos(), other.consensusNanos()),
              Math.max(waits.oracleNanos(), other.oracleNanos()));
    }

    /// Whether the record and every write are in place, at whatever timestamps.
    boolean hasPlaced(CommitForm.Stage stage) {
      return ofRecord != null && placed == stage.writes().size();
    }

    boolean isCommitted() {
      return ofRecord instanceof Answer.Staged && highest.equals(wanted);
    }
  }
}
