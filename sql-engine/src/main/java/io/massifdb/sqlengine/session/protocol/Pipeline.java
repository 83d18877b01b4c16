package io.massifdb.sqlengine.session.protocol;

import io.massifdb.execution.write.fastpath.PipelinedPlans;
import io.massifdb.pgwire.MessageLookahead;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import org.jspecify.annotations.Nullable;

/// Lets pipelined statements share round trips: plain INSERTs through [PostponedInserts], and
/// key-based statements through [LookAhead].
final class Pipeline {
  private final BlockStatus status;
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final PlanExecutor executor;
  private final PostponedInserts inserts;
  private final LookAhead lookAhead;

  /// The last plan found postponable. A batch repeats one plan, so it is examined only once.
  private @Nullable PhysicalPlan postponable;

  Pipeline(
      BlockStatus status,
      KvTransaction kv,
      CatalogView catalogView,
      PlanExecutor executor,
      PostponedInserts inserts,
      LookAhead lookAhead) {
    this.status = status;
    this.kv = kv;
    this.catalogView = catalogView;
    this.executor = executor;
    this.inserts = inserts;
    this.lookAhead = lookAhead;
  }

  /// Whether the portal is a query or DML, without AS OF, that runs from start to end in one call.
  static boolean mayTakePart(Portal portal, ParsedStatement parsed, int maxRows) {
    return maxRows == 0
        && portal.cursor() == null
        && !portal.isFinished()
        && parsed.asOf() == null
        && parsed.statement() instanceof Statement.Planned;
  }

  /// Runs a portal for which [#mayTakePart] holds. `alone` runs it in the ordinary way.
  void run(Portal portal, ParsedStatement parsed, MessageLookahead upcoming, Runnable alone) {
    boolean followed = upcoming.isStatementNext();
    if (!lookAhead.coversNext() && (followed || !inserts.isEmpty())) {
      boolean begins = status.isIdle();
      status.ensure();
      // Plans are not cached after DDL: planning twice would cost more than round trips save.
      if (!catalogView.hasOwnSchemaChanges() && !kv.readsPast()) {
        PlannedStatement plan =
            executor.plans().generic(parsed, portal.statement().given(), portal.parameters());
        portal.statement().requireSameResult(plan.columns());
        if (!plan.writesRowByRow() && mayBePostponed(plan.plan())) {
          inserts.add(portal, plan, begins);
          return;
        }
        inserts.settleInStatement();
        lookAhead.begin(portal, plan, upcoming);
      }
    }
    executor.whileFollowed(followed, alone);
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean mayBePostponed(PhysicalPlan plan) {
    if (plan != postponable && !PipelinedPlans.mayBePostponed(plan)) {
      return false;
    }
    postponable = plan;
    return true;
  }
}
