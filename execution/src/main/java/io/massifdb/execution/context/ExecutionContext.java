package io.massifdb.execution.context;

import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.execution.profile.PlanProfile;
import io.massifdb.execution.reference.ReferenceEvents;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.execution.spill.Workspace;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.planner.effects.EvaluationOrder;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The services and state that a running plan uses.
///
/// @param evaluation session and parameters; its `checkCancelled` is called once per batch
/// @param spill takes the rows that do not fit in memory
/// @param rowIds keys for tables without a primary key
/// @param references collects changes to keys that take part in foreign keys
/// @param system the session's view for system tables; called only when a plan reads one
/// @param profile collects statistics per plan node; null if not profiling
/// @param order says which plan nodes run row by row
/// @param partitions locks partitions when rows turn out to need them
/// @param parts caches what earlier runs derived from the plan
public record ExecutionContext(
    DataAccess data,
    EvaluationContext evaluation,
    MemoryBudget memory,
    SpillSpace spill,
    RowIdSource rowIds,
    SystemTables systemTables,
    Supplier<SystemContext> system,
    @Nullable PlanProfile profile,
    ReferenceEvents references,
    EvaluationOrder order,
    PartitionAccess partitions,
    PlanParts parts) {

  /// For a plan that runs in batches throughout.
  public ExecutionContext(
      DataAccess data,
      EvaluationContext evaluation,
      MemoryBudget memory,
      SpillSpace spill,
      RowIdSource rowIds,
      SystemTables systemTables,
      Supplier<SystemContext> system,
      @Nullable PlanProfile profile,
      ReferenceEvents references) {
    this(
        data,
        evaluation,
        memory,
        spill,
        rowIds,
        systemTables,
        system,
        profile,
        references,
        EvaluationOrder.BATCHES,
        PartitionAccess.LOCKED,
        PlanParts.NONE);
  }

  public Workspace workspace() {
    return new Workspace(memory, spill, evaluation);
  }

  public boolean isRowByRow(PhysicalPlan node) {
    return order.isRowByRow(node);
  }

  /// Records in the profile, if there is one, that a plan node spilled to disk.
  public void noteSpill(PhysicalPlan node, long bytes) {
    if (profile != null) {
      profile.measure(node).spilledBytes += bytes;
    }
  }

  /// For plans that do nothing but read tables.
  public static ExecutionContext withoutSession(
      DataAccess data, EvaluationContext evaluation, MemoryBudget memory, SpillSpace spill) {
    return new ExecutionContext(
        data,
        evaluation,
        memory,
        spill,
        () -> {
          throw new AssertionError("nothing is inserted without a session");
        },
        SystemTables.standard(),
        () -> {
          throw new AssertionError("no system table is read without a session");
        },
        null,
        new ReferenceEvents());
  }

  public ExecutionContext withData(DataAccess other) {
    return with(other, evaluation, profile, references, parts);
  }

  public ExecutionContext withEvaluation(EvaluationContext other) {
    return with(data, other, profile, references, parts);
  }

  public ExecutionContext withReferences(ReferenceEvents other) {
    return with(data, evaluation, profile, other, parts);
  }

  public ExecutionContext withProfile(@Nullable PlanProfile other) {
    return with(data, evaluation, other, references, parts);
  }

  /// Returns a context for a plan that runs only once, so that its parts do not evict cached ones.
  public ExecutionContext withoutParts() {
    return with(data, evaluation, profile, references, PlanParts.NONE);
  }

  private ExecutionContext with(
      DataAccess data,
      EvaluationContext evaluation,
      @Nullable PlanProfile profile,
      ReferenceEvents references,
      PlanParts parts) {
    return new ExecutionContext(
        data,
        evaluation,
        memory,
        spill,
        rowIds,
        systemTables,
        system,
        profile,
        references,
        order,
        partitions,
        parts);
  }
}
