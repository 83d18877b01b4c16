package io.massifdb.execution.write;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.write.row.WaitingEntries.UniqueKeys;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PartitionTarget;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.Delete;
import io.massifdb.planner.plan.PhysicalPlan.Insert;
import io.massifdb.planner.plan.PhysicalPlan.Mutation;
import io.massifdb.planner.plan.PhysicalPlan.PartitionedWrite;
import io.massifdb.planner.plan.PhysicalPlan.Update;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// Decides from its plan which shortcuts a large write may take (ADR 0130).
public final class LargeWrites {
  private LargeWrites() {}

  /// Whether rows may be written while the input is still read. The input cannot see them, since
  /// their sequence numbers lie above the statement's position.
  static boolean mayStream(Mutation plan) {
    if (!Each.all(writers(plan), it -> it.duties().triggers().isEmpty())
        || (plan instanceof PartitionedWrite routed && routed.firesRowTriggers())
        || !mayPause(plan.input())) {
      return false;
    }
    return switch (statement(plan)) {
      case Insert _ -> true;
      case Update _ -> keepsKeys(plan) && scansTargetOnce(plan.input(), plan);
      case Delete _ -> scansTargetOnce(plan.input(), plan);
      case PartitionedWrite _ -> throw new AssertionError("routed twice");
    };
  }

  /// Flows keep reading at their timestamp when a write advances the snapshot. A step of the
  /// statement may be computed on demand, and write in the middle of its reader.
  private static boolean mayPause(PhysicalPlan input) {
    return !(input instanceof PhysicalPlan.Gather || input instanceof PhysicalPlan.StoredScan)
        && Each.all(input.children(), LargeWrites::mayPause);
  }

  /// Whether the rows come from a scan of the table's primary index, and so once each and mostly in
  /// key order. Rows in another order are better sorted first.
  private static boolean scansTargetOnce(PhysicalPlan input, Mutation plan) {
    return switch (input) {
      case PhysicalPlan.IndexScan scan ->
          scan.index().primary()
              && Each.any(writers(plan), it -> it.table().tableId() == scan.index().tableId());
      case PhysicalPlan.Append leaves -> Each.all(leaves.inputs(), it -> scansTargetOnce(it, plan));
      case PhysicalPlan.Compute it -> scansTargetOnce(it.input(), plan);
      case PhysicalPlan.LockRows it -> scansTargetOnce(it.input(), plan);
      case PhysicalPlan.WithCtes it -> scansTargetOnce(it.body(), plan);
      case PhysicalPlan.LookupJoin it -> filters(it.kind()) && scansTargetOnce(it.input(), plan);
      case PhysicalPlan.HashJoin it when it.kind().outputsRightOnly() ->
          scansTargetOnce(it.right(), plan);
      case PhysicalPlan.HashJoin it -> filters(it.kind()) && scansTargetOnce(it.left(), plan);
      case PhysicalPlan.MergeJoin it -> filters(it.kind()) && scansTargetOnce(it.left(), plan);
      case PhysicalPlan.NestedLoopJoin it -> filters(it.kind()) && scansTargetOnce(it.left(), plan);
      case PhysicalPlan.Apply it -> filters(it.kind()) && scansTargetOnce(it.left(), plan);
      default -> false;
    };
  }

  private static boolean filters(JoinKind kind) {
    return kind == JoinKind.SEMI || kind == JoinKind.ANTI;
  }

  /// Whether an UPDATE leaves all values under unique and exclusion constraints as they are. No row
  /// can then need a value that a later row gives up.
  static boolean keepsKeys(Mutation plan) {
    Update update = (Update) statement(plan);
    // A leaf numbers its columns differently, so they go by name.
    Set<String> assigned = new HashSet<>();
    for (int i = 0; i < update.row().size(); i++) {
      if (!(update.row().get(i) instanceof Expression.Column kept && kept.index() == i)) {
        assigned.add(update.table().columns().get(i).name());
      }
    }
    for (Mutation writer : writers(plan)) {
      if (writer instanceof Update each) {
        each.generated().forEach(it -> assigned.add(name(each.table(), it.ordinal())));
      }
    }
    return Each.all(writers(plan), it -> keepsKeys(it.table(), assigned));
  }

  private static boolean keepsKeys(TableLayout table, Set<String> assigned) {
    for (int i = 0; i < table.columns().size(); i++) {
      int ordinal = i;
      if (Each.any(table.indexes(), index -> constrains(index, ordinal))
          && mayChange(table, ordinal, assigned)) {
        return false;
      }
    }
    return true;
  }

  private static boolean constrains(IndexLayout index, int ordinal) {
    return (index.unique() || index.excludes())
        && (index.hasKeyFrom(ordinal) || index.condition() == ordinal);
  }

  /// The table of an UPDATE has only the index expressions that it may change.
  private static boolean mayChange(TableLayout table, int ordinal, Set<String> assigned) {
    return assigned.contains(name(table, ordinal))
        || Each.any(table.expressions(), it -> it.ordinal() == ordinal);
  }

  private static String name(TableLayout table, int ordinal) {
    return table.columns().get(ordinal).name();
  }

  /// Decides whether entries under unique keys wait for the end of the statement too.
  ///
  /// @param mayFlush whether an INSERT may end with a flush, instead of checking keys at once
  public static UniqueKeys uniqueKeys(Mutation plan, DataAccess data, boolean mayFlush) {
    List<Mutation> writers = writers(plan);
    boolean waits =
        Each.all(writers, it -> it.duties().triggers().isEmpty())
            && switch (statement(plan)) {
              case Insert _ ->
                  (data.writes().checksLate() || (mayFlush && mayCheckLate(plan, data)))
                      && Each.all(writers, it -> readsNoRows((Insert) it, writers));
              case Update _ ->
                  !(plan instanceof PartitionedWrite routed && routed.moves()) && keepsKeys(plan);
              // READ COMMITTED locks these entries, and only their deletions free the locks.
              case Delete _ -> !data.reads().isReadCommitted();
              case PartitionedWrite _ -> throw new AssertionError("routed twice");
            };
    if (!waits) {
      return UniqueKeys.AT_ONCE;
    }
    return statement(plan) instanceof Insert && !data.writes().checksLate()
        ? UniqueKeys.WAIT_WITH_CHECKS
        : UniqueKeys.WAIT;
  }

  private static boolean mayCheckLate(Mutation plan, DataAccess data) {
    List<TableLayout> tables = Each.map(writers(plan), Mutation::table);
    DataWrites.Buffer buffer = data.writes().buffer();
    return buffer != null
        && buffer.mayCheckLate(
            tables.stream().flatMap(it -> it.indexes().stream()).map(IndexLayout::span).toList(),
            Each.any(
                plan.input().tables(),
                read -> Each.any(tables, it -> it.tableId() == read.tableId())));
  }

  /// Whether no check of the INSERT looks for the rows of these writers.
  private static boolean readsNoRows(Insert insert, List<Mutation> writers) {
    return insert.conflict() == null
        && !Each.any(insert.table().secondaries(), IndexLayout::excludes)
        && Each.all(
            insert.references(),
            check ->
                check.partitions() == null
                    && !Each.any(writers, it -> it.table().tableId() == check.parent().tableId()));
  }

  private static Mutation statement(Mutation plan) {
    return plan instanceof PartitionedWrite routed ? routed.statement() : plan;
  }

  /// The statement, and for a partitioned table the plans of its leaves.
  private static List<Mutation> writers(Mutation plan) {
    List<Mutation> all = new ArrayList<>(List.of(statement(plan)));
    if (plan instanceof PartitionedWrite routed) {
      for (PartitionTarget leaf : routed.targets()) {
        Stream.of(leaf.insert(), leaf.update(), leaf.delete())
            .filter(Objects::nonNull)
            .forEach(all::add);
      }
    }
    return all;
  }
}
