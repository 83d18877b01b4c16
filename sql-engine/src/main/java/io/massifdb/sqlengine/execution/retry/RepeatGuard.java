package io.massifdb.sqlengine.execution.retry;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.planner.effects.PlanEffects;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.plancache.RoutineEffects;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.Repetition;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.Set;

/// Decides which commands and plans a [Repetition] may run.
///
/// Outside a transaction block the first run may have committed, so the statement is judged by what
/// it could do, and not by what it does now: a function that claims a job finds none the second
/// time. In a block the first run was rolled back, and only the effects that outlast a rollback
/// count. Their own code refuses those.
public final class RepeatGuard {
  /// The functions with [Effect#SESSION] whose effects end with their session. Every other one
  /// counts as harmful, and so does one that is added later.
  private static final Set<String> HARMLESS =
      Set.of(
          "massif_cluster_time",
          "massif_row_versions",
          "massif_table_changes",
          "pg_blocking_pids",
          "pg_current_wal_flush_lsn",
          "pg_current_wal_insert_lsn",
          "pg_current_wal_lsn",
          "pg_sleep",
          "pg_sleep_for",
          "pg_sleep_until",
          "set_config");

  private final SessionContext session;
  private final BlockStatus status;
  private final TransactionSchema schema;
  private final Repetition repetition;

  public RepeatGuard(SessionContext session, BlockStatus status, TransactionSchema schema) {
    this.session = session;
    this.status = status;
    this.schema = schema;
    this.repetition = status.repetition();
  }

  /// Call it before a statement that is neither a query nor DML.
  public void admit(Statement command) {
    if (!repetition.isOn()) {
      return;
    }
    boolean harmless =
        switch (command) {
          case Utility.Commit _, Utility.PrepareTransaction _, Utility.FinishPrepared _ -> false;
          case Utility.TransactionControl _,
              Utility.SetTransaction _,
              Utility.SetVariable _,
              Utility.Reset _,
              Utility.Show _ ->
              true;
          case Utility.Explain it when it.statement() instanceof Statement.Planned -> true;
          default -> isInBlock();
        };
    if (!harmless) {
      repetition.refuse();
    }
  }

  /// Call it before each plan, also those of routines.
  public void admit(PlannedStatement plan) {
    if (repetition.isOn() && !isInBlock() && !isHarmless(plan)) {
      repetition.refuse();
    }
  }

  private boolean isInBlock() {
    return status.protocolStatus() != 'I';
  }

  private boolean isHarmless(PlannedStatement plan) {
    CatalogSnapshot catalog = schema.catalog();
    var routines = new RoutineEffects(catalog, session.databaseId(), session.searchPath().all());
    // The privileges also name the routines that aggregates and the spans of scans call.
    return plan.plan().isReadOnly()
        && PlanEffects.functions(plan.plan()).allMatch(it -> isHarmless(it, routines))
        && !Each.any(
            plan.accesses(),
            access ->
                access instanceof Access.OnRelation on
                    && catalog.routine(on.relationId()).isPresent()
                    && routines.apply(on.relationId()).isAtLeast(Effect.DRAWS));
  }

  private static boolean isHarmless(Function function, RoutineEffects routines) {
    long id = RoutineFunctions.idOf(function);
    return id != 0
        ? !routines.apply(id).isAtLeast(Effect.DRAWS)
        : !function.effect().isAtLeast(Effect.DRAWS) || HARMLESS.contains(function.name());
  }
}
