package io.massifdb.sqlengine.execution.plan;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.state.plancache.PlainReads;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.settings.Derived;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.systemcatalog.state.LockTarget;
import io.massifdb.txnlayer.speculation.Speculation;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides which statements of a session may take speculative locks, and how long they wait for
/// them.
public final class Speculations {
  private static final long WAIT_MILLIS_MAX = 3_000;

  private final SessionContext session;
  private final PlanCache plans;
  private final Clock clock;
  private final BlockStatus status;

  private final Derived<Boolean> isEnabled;
  private final Derived<Duration> waitMax;

  /// What the session's latest statement has read without locks.
  private List<PlainReads.Index> latest = List.of();

  /// The form of the transaction's latest plain read; 0 before the first.
  private long latestForm;

  /// Whether the transaction has claimed work, and so takes predicate locks (ADR 0179).
  private boolean hasClaimed;

  public Speculations(SessionContext session, PlanCache plans, Clock clock, BlockStatus status) {
    this.session = session;
    this.plans = plans;
    this.clock = clock;
    this.status = status;
    this.isEnabled = Derived.isOn(session.settings(), "speculative_locks");
    this.waitMax =
        new Derived<>(
            session.settings(),
            _ ->
                Duration.ofMillis(
                    Math.min(waitWithin("lock_timeout"), waitWithin("statement_timeout"))));
    status.onEnd(_ -> {
      latestForm = 0;
      hasClaimed = false;
    });
  }

  /// Returns null if no write can follow the statement's reads, or none would fail.
  public @Nullable Speculation of(PlannedStatement plan, BooleanSupplier mayRestart) {
    latest = plan.plainReads().indexes();
    hasClaimed |= plan.plainReads().claims();
    if ((latest.isEmpty() && !hasClaimed) || !status.mayConflictLater() || !isEnabled.get()) {
      return null;
    }
    List<Speculation.Target> targets =
        plans
            .readProfiles()
            .of(plan.plainReads(), latestForm, session.user().current(), clock.monotonicNanos());
    if (!latest.isEmpty()) {
      latestForm = plan.plainReads().form();
    }
    return new Speculation(targets, waitMax.get(), mayRestart, hasClaimed);
  }

  /// Records that a client gets a conflict because the result of the latest statement has changed.
  ///
  /// @param row the row of the first conflict, if it is known. A failed commit gives up its locks,
  ///   so the repeat may have found another row changed before it came to this one.
  public void resultChanged(@Nullable Key row) {
    long now = clock.monotonicNanos();
    String user = session.user().current();
    latest.forEach(index -> plans.readProfiles().failedClient(index.tableId(), user, now));
    if (row != null) {
      plans.readProfiles().failedClient(new LockTarget.OnRow(row).tableId(), user, now);
    }
  }

  /// Leaves most of a timeout to the read itself.
  private long waitWithin(String timeout) {
    long millis = Long.parseLong(session.settings().get(timeout));
    return millis == 0 ? WAIT_MILLIS_MAX : Math.min(millis / 4, WAIT_MILLIS_MAX);
  }
}
