package io.massifdb.sqlengine.execution.plan;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.txnlayer.speculation.Speculation;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decides which statements of a session may take speculative locks, and how long they wait for
/// them.
public final class Speculations {
  private static final long WAIT_MILLIS_MAX = 2_000;

  private final SessionContext session;
  private final PlanCache plans;
  private final Clock clock;
  private final BlockStatus status;

  public Speculations(SessionContext session, PlanCache plans, Clock clock, BlockStatus status) {
    this.session = session;
    this.plans = plans;
    this.clock = clock;
    this.status = status;
  }

  /// Returns null if no write can follow the statement's reads, or none would fail.
  public @Nullable Speculation of(PlannedStatement plan, BooleanSupplier mayRestart) {
    if (plan.plainReads().indexes().isEmpty()
        || !status.mayConflictLater()
        || !session.settings().get("speculative_locks").equals("on")) {
      return null;
    }
    long waitMillis = Math.min(waitWithin("lock_timeout"), waitWithin("statement_timeout"));
    return new Speculation(
        plans
            .readProfiles()
            .of(plan.plainReads(), session.user().current(), clock.monotonicNanos()),
        Duration.ofMillis(waitMillis),
        mayRestart);
  }

  /// Leaves most of a timeout to the read itself.
  private long waitWithin(String timeout) {
    long millis = Long.parseLong(session.settings().get(timeout));
    return millis == 0 ? WAIT_MILLIS_MAX : Math.min(millis / 4, WAIT_MILLIS_MAX);
  }
}
