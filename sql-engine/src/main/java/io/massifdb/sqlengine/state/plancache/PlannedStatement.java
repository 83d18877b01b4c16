package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogDependencies;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.execution.operator.PlanParts;
import io.massifdb.execution.write.fastpath.PointWrite;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.ResultSink.Column;
import io.massifdb.planner.effects.EvaluationOrder;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.bind.result.Access;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A plan that any session can run repeatedly, under the catalog version that it was made for or a
/// later one in which its dependencies are unchanged.
///
/// @param types the types of the result columns
/// @param declaredTypes the same types as a table would declare them, with COLLATE "C"
/// @param columns names, types and origins of the result, in text format; empty if it returns no
///   rows
/// @param pointWrite the statement as a write program, if it can be one
/// @param tables the tables that it may read or write
/// @param accesses the privileges needed to run it
/// @param plainReads where it may take speculative locks
/// @param order which nodes work row by row
/// @param parts the state that its runs share
/// @param statistics the statistics that it was planned with
/// @param variants its assumptions about values, and the plans for other values
public record PlannedStatement(
    PhysicalPlan plan,
    List<Column> columns,
    List<SqlType> parameterTypes,
    boolean readOnly,
    long catalogVersion,
    CatalogDependencies dependencies,
    @Nullable PointWrite pointWrite,
    List<SqlType> types,
    List<SqlType> declaredTypes,
    Set<Long> tables,
    PlanLocks locks,
    List<Access> accesses,
    PlainReads plainReads,
    EvaluationOrder order,
    PlanParts parts,
    UsedStatistics statistics,
    PlanVariants variants) {
  public PlannedStatement {
    accesses = List.copyOf(accesses);
    tables = Collections.unmodifiableSet(tables); // A run that prunes must not copy them all.
    types = List.copyOf(types);
    columns = List.copyOf(columns);
    parameterTypes = List.copyOf(parameterTypes);
  }

  /// Returns this plan moved to the catalog's version, or null if it is stale there.
  public @Nullable PlannedStatement in(CatalogSnapshot catalog) {
    if (!statistics.areCurrent()) {
      return null;
    }
    if (catalogVersion == catalog.version()) {
      return this;
    }
    return dependencies.areValidIn(catalog) ? with(catalog.version(), order, locks) : null;
  }

  public PlannedStatement withBatchedWrites() {
    return with(catalogVersion, order.withBatchedWrites(), locks);
  }

  /// For a load whose rows pass a function that may look for the earlier ones.
  public PlannedStatement withRowByRowWrites() {
    return with(catalogVersion, order.withRowByRow(plan), locks);
  }

  /// Plans with partitions share nothing between runs, since some of their nodes are created at run
  /// time.
  public PlanParts partsForRun() {
    return locks.hasPartitions() ? PlanParts.NONE : parts.forRun();
  }

  /// Such a statement must not use the fast paths that bypass the write operators.
  public boolean writesRowByRow() {
    return plan instanceof PhysicalPlan.Mutation && order.isRowByRow(plan);
  }

  public PlannedStatement with(PlanLocks others) {
    return others.equals(locks) ? this : with(catalogVersion, order, others);
  }

  private PlannedStatement with(long version, EvaluationOrder newOrder, PlanLocks newLocks) {
    return new PlannedStatement(
        plan,
        columns,
        parameterTypes,
        readOnly,
        version,
        dependencies,
        pointWrite,
        types,
        declaredTypes,
        tables,
        newLocks,
        accesses,
        plainReads,
        newOrder,
        parts,
        statistics,
        variants);
  }

  /// Whether row-level security applies, so that the plan is valid only for the role that it was
  /// made for.
  public boolean isRoleSpecific() {
    return Each.any(accesses, Access.OnPolicies.class::isInstance);
  }

  /// Whether it reads a table AS OF SYSTEM TIME. It then holds a moment and a role, and no other
  /// statement may use it.
  public boolean isForOneStatement() {
    return Each.any(accesses, Access.InPast.class::isInstance);
  }

  /// A query returns rows even if it has no columns. DML does so only with RETURNING.
  public boolean givesRows() {
    return !columns.isEmpty() || isQuery(plan);
  }

  private static boolean isQuery(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.WithSteps with
        ? with.outcome() == PhysicalPlan.Outcome.BODY && isQuery(with.body())
        : !(plan instanceof PhysicalPlan.Mutation);
  }
}
