package io.massifdb.planner.dml;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.planner.partition.PartitionKeys;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.PartitionTarget;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Mutation;
import io.massifdb.planner.plan.Routing;
import io.massifdb.planner.translate.QueryPlanner;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Plans a change of a table with partitions or heirs: beside the plan that an ordinary table would
/// get, one for each leaf ([LeafWrites]).
public final class PartitionWrites {
  private PartitionWrites() {}

  /// @param whole the plan made as if the statement's table were not partitioned
  public static PhysicalPlan of(
      BoundStatement.Change statement, PhysicalPlan whole, QueryPlanner queries) {
    TableDescriptor table = statement.table();
    if (!table.hasLeaves()) {
      return whole;
    }
    List<TableDescriptor> leaves = new ArrayList<>();
    Routing routing = routing(statement, leaves, queries);
    List<Integer> assigned = assigned(statement);
    boolean moves =
        assignsKey(routing, table, assigned)
            || (table.isPartitioned()
                && !assigned.isEmpty()
                && Each.any(leaves, PartitionWrites::hasBeforeUpdate));
    Map<Long, Integer> numbers = new HashMap<>();
    leaves.forEach(leaf -> numbers.put(leaf.id(), numbers.size()));
    List<PartitionTarget> targets =
        Each.map(
            leaves,
            leaf -> new LeafWrites(table, leaf, assigned, queries).target((Mutation) whole, moves));
    return new PhysicalPlan.PartitionedWrite(
        (Mutation) whole,
        routing,
        moves,
        Each.any(targets, PartitionTarget::hasTriggers),
        targets,
        numbers,
        identityErrors(statement, leaves, queries.definitions().catalog()));
  }

  /// Among tables that inherit, no row moves, and MERGE inserts into the table that it names.
  private static Routing routing(
      BoundStatement.Change statement, List<TableDescriptor> leaves, QueryPlanner queries) {
    TableDescriptor table = statement.table();
    if (table.isPartitioned()) {
      return PartitionKeys.routing(
          table, PartitionKeys.columnsOf(table.columns()), leaves, queries.definitions());
    }
    if (Each.any(table.triggers().list(), it -> it.forEachRow() && it.hasTransitionTables())) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot change the children of table \"%s\", which has a ROW trigger with transition tables"
                  .formatted(table.name()))
          .withHint("Use ONLY, or make the trigger FOR EACH STATEMENT.");
    }
    List<TableDescriptor> all = PartitionTree.leaves(queries.definitions().catalog(), table);
    leaves.addAll(statement instanceof BoundStatement.Insert ? all.subList(0, 1) : all);
    return new Routing.Target(0);
  }

  private static Map<Long, Supplier<SqlException>> identityErrors(
      BoundStatement.Change statement, List<TableDescriptor> leaves, CatalogSnapshot catalog) {
    TableDescriptor table = statement.table();
    boolean deletes = statement instanceof BoundStatement.Delete;
    boolean updates = Each.any(assigned(statement), id -> !table.column(id).hidden());
    if (!(deletes || updates)
        || PublishedTable.publications(table.databaseId(), catalog).isEmpty()) {
      return Map.of();
    }
    Publication.Action action = deletes ? Publication.Action.DELETE : Publication.Action.UPDATE;
    Map<Long, Supplier<SqlException>> errors = new LinkedHashMap<>();
    for (TableDescriptor leaf : leaves) {
      ReplicaIdentity.refusal(action, leaf, catalog).ifPresent(it -> errors.put(leaf.id(), it));
    }
    return Collections.unmodifiableMap(errors);
  }

  private static List<Integer> assigned(BoundStatement.Change statement) {
    return switch (statement) {
      case BoundStatement.Update update -> update.assignedColumnIds();
      case BoundStatement.Insert insert
          when insert.onConflict() != null && insert.onConflict().update() != null ->
          insert.onConflict().update().assignedColumnIds();
      default -> List.of();
    };
  }

  private static boolean assignsKey(
      Routing routing, TableDescriptor table, List<Integer> assigned) {
    return routing instanceof Routing.Level level
        && (level.keys().stream()
                .flatMap(it -> ExpressionTree.columns(it).stream())
                .anyMatch(it -> assigned.contains(table.columns().get(it).id()))
            || Each.any(level.partitions(), it -> assignsKey(it, table, assigned)));
  }

  static boolean hasBeforeUpdate(TableDescriptor leaf) {
    return Each.any(
        leaf.triggers().list(),
        it ->
            it.forEachRow()
                && it.time() == Trigger.Time.BEFORE
                && it.events().contains(Trigger.Event.UPDATE));
  }
}
