package io.massifdb.txnlayer.coordinator;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.DepartedRow;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.LockCondition;
import io.massifdb.kvapi.LockStrength;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.RowOutcome;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.WaitPolicy;
import io.massifdb.txnlayer.RowMovedException;
import io.massifdb.txnlayer.TransactionUnavailableException;
import io.massifdb.txnlayer.footprint.MoveTraces;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Follows the rows of one locking read across changes of their primary keys (ADR 0100). Confined
/// to the transaction's thread.
final class RowFollower {
  private final TransactionContext context;
  private final Statements statements;
  private final Timestamps timestamps;
  private final WriteSet writes;
  private final LockingGets gets;
  private final Refresher refresher;
  private final SnapshotMover mover;
  private final LockStrength lock;
  private final WaitPolicy policy;
  private final boolean searched;
  private final Timestamp foundAt;
  private final List<Stay> stays = new ArrayList<>();

  /// An interval in which, by the leaseholder's notes, the row did not move from the key. A null
  /// `to` means until now.
  private record Stay(Key key, Timestamp from, @Nullable Timestamp to) {}

  /// Creates the followers of one transaction.
  interface Source {
    /// @param searched whether the rows were found by other columns, so that a moved row may still
    ///   match and must not be missed
    RowFollower of(LockStrength lock, WaitPolicy policy, boolean searched);
  }

  RowFollower(
      TransactionContext context,
      Statements statements,
      Timestamps timestamps,
      WriteSet writes,
      LockingGets gets,
      Refresher refresher,
      SnapshotMover mover,
      LockStrength lock,
      WaitPolicy policy,
      boolean searched) {
    this.context = context;
    this.statements = statements;
    this.timestamps = timestamps;
    this.writes = writes;
    this.gets = gets;
    this.refresher = refresher;
    this.mover = mover;
    this.lock = lock;
    this.policy = policy;
    this.searched = searched && policy != WaitPolicy.SKIP_LOCKED;
    this.foundAt = timestamps.read();
  }

  /// Locks the row and returns its current key, or null if it is gone or was skipped. The result is
  /// valid only after [#finish].
  ///
  /// @param first how the row left `found`; null if the read has locked that key
  @Nullable Key follow(Key found, @Nullable DepartedRow first) {
    Key key = found;
    Timestamp since = foundAt;
    DepartedRow departure = first;
    while (departure != null) {
      if (departure.outcome() == RowOutcome.Gone.TO_OTHER_PARTITION) {
        throw new RowMovedException();
      }
      if (!(departure.outcome() instanceof RowOutcome.Moved(Key to))) {
        if (departure.outcome() == RowOutcome.Gone.UNKNOWN) {
          vanished();
        }
        stays.add(new Stay(key, since, departure.at()));
        return null;
      }
      stays.add(new Stay(key, since, new Timestamp(departure.at().value() - 1)));
      key = to;
      since = departure.at();
      Answer answer = lock(new Request.Get(to, lock, policy, LockCondition.IF_SAME_ROW), since);
      departure =
          answer instanceof Answer.Outdated outdated ? outdated.departures().getFirst() : null;
      if (departure == null && !isLocked(answer)) {
        return null;
      }
    }
    stays.add(new Stay(key, since, null));
    return key;
  }

  /// Handles a row that is gone without a note. A statement that can run again does so; any other
  /// relies on the traces that [#finish] looks for.
  void vanished() {
    if (searched && statements.view().mayRestart().getAsBoolean()) {
      throw mover.conflict();
    }
  }

  /// Advances the present timestamp past the locks and looks for move traces. If a row has moved
  /// without a note, the statement is retried or fails.
  ///
  /// @param drawn a timestamp that a range has drawn after the last lock was granted, if any
  void finish(@Nullable Timestamp drawn) {
    if (stays.stream().noneMatch(it -> searched || it.to == null)) {
      return;
    }
    timestamps.advancePresent(drawn);
    Timestamp present = timestamps.atPresent(timestamps::read);
    List<Request> traces = new ArrayList<>();
    for (Stay stay : stays) {
      Timestamp to = Objects.requireNonNullElse(stay.to, present);
      if (searched && stay.from.isBefore(to) && ReadSet.isOfTable(stay.key)) {
        traces.add(
            new Request.Refresh(
                KeySpan.of(MoveTraces.of(stay.key)),
                stay.from,
                to,
                /* ofLock= */ false,
                /* patient= */ true));
      }
    }
    if (!refresher.pass(traces, present)) {
      throw mover.conflict();
    }
  }

  /// Reads at the timestamp at which the row got this key, so that the range reports any later
  /// move.
  private Answer lock(Request.Get get, Timestamp arrival) {
    context.watcher().locks(get.span());
    timestamps.advancePresent();
    return timestamps
        .atPresent(() -> gets.send(writes.header().at(arrival), List.of(get)))
        .getFirst()
        .answer();
  }

  private boolean isLocked(Answer answer) {
    context.failIfCancelled();
    if (answer instanceof Answer.Unknown(String message)) {
      throw new TransactionUnavailableException(message);
    }
    if (answer instanceof Answer.Refused refused
        && refused.reason() != Answer.Reason.NEWER_VERSION) {
      throw Refusals.exception(refused);
    }
    return !(answer instanceof Answer.Value row) || row.value() != null;
  }
}
