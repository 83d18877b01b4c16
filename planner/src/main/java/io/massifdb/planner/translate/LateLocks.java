package io.massifdb.planner.translate;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.Expression;
import io.massifdb.expression.Expression.Column;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.partition.PartitionReads;
import io.massifdb.planner.plan.Locking;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexInputRef;

/// The locks of joined tables, taken above the joins: rows without a partner stay free, and the
/// tables are read by whatever way is best. A table whose primary key does not get up there, as in
/// a sub-query with a limit, is locked where it is read.
final class LateLocks {
  /// @param key columns of the top node
  private record Lock(TableLayout table, List<Expression> key, Locking locking) {}

  /// @param shown for a column of the table that of the top node
  private record PartitionsLock(
      TableDescriptor table,
      List<TableDescriptor> leaves,
      IntUnaryOperator shown,
      Locking locking) {
    List<Integer> key() {
      return Each.map(PartitionTree.identity(table, leaves), shown::applyAsInt);
    }
  }

  private final List<PartitionsLock> inPartitions = new ArrayList<>();
  private final Leaves leaves;
  private final List<Lock> locks = new ArrayList<>();
  private final RelNode rest;

  LateLocks(RelNode top, Leaves leaves) {
    this(top, top instanceof Join || top instanceof Correlate, leaves);
  }

  private LateLocks(RelNode top, boolean late, Leaves leaves) {
    this.leaves = leaves;
    this.rest = late ? without(top, column -> column) : top;
  }

  /// For conditions that are tested above the barrier, and before the locks are taken.
  static LateLocks below(SecurityBarrier barrier, Leaves leaves) {
    return new LateLocks(barrier.getInput(), true, leaves);
  }

  boolean isEmpty() {
    return locks.isEmpty() && inPartitions.isEmpty();
  }

  /// The top node, which no longer takes these locks.
  RelNode rest() {
    return rest;
  }

  SortedSet<Integer> withKeys(SortedSet<Integer> needed) {
    SortedSet<Integer> all = new TreeSet<>(needed);
    inPartitions.forEach(lock -> all.addAll(lock.key()));
    return RelTranslator.withColumns(
        all, locks.stream().flatMap(lock -> lock.key().stream()).toList());
  }

  Piece above(Piece rows) {
    PhysicalPlan plan = rows.plan();
    for (Lock lock : locks) {
      plan =
          new PhysicalPlan.LockRows(
              plan,
              lock.table().name(),
              lock.table().primary(),
              rows.map(lock.key()),
              lock.locking());
    }
    for (PartitionsLock lock : inPartitions) {
      plan =
          PartitionReads.locked(
              plan,
              lock.table(),
              lock.leaves(),
              column -> rows.position(lock.shown().applyAsInt(column)),
              lock.locking(),
              leaves.queries());
    }
    return new Piece(plan, rows.positions(), rows.rows());
  }

  /// @param shown for a column of the node that of the top node, or [Piece#ABSENT]
  private RelNode without(RelNode node, IntUnaryOperator shown) {
    Work.checkpoint();
    if (node instanceof LockingScan scan) {
      return scan.isDeferred() ? scan : deferred(scan, shown);
    }
    List<RelNode> inputs =
        switch (node) {
          case Join _, Correlate _, Filter _, SecurityBarrier _ -> sideBySide(node, shown);
          case Project project when !project.containsOver() ->
              List.of(without(project.getInput(), column -> through(project, column, shown)));
          default -> node.getInputs();
        };
    return inputs.equals(node.getInputs()) ? node : node.copy(node.getTraitSet(), inputs);
  }

  /// The right side of a semi join is not shown.
  private List<RelNode> sideBySide(RelNode node, IntUnaryOperator shown) {
    List<RelNode> inputs = new ArrayList<>();
    int width = 0;
    for (RelNode input : node.getInputs()) {
      int offset = width;
      boolean isShown = offset < node.getRowType().getFieldCount();
      inputs.add(isShown ? without(input, column -> shown.applyAsInt(offset + column)) : input);
      width += input.getRowType().getFieldCount();
    }
    return inputs;
  }

  private static int through(Project project, int column, IntUnaryOperator shown) {
    for (int i = 0; i < project.getProjects().size(); i++) {
      if (project.getProjects().get(i) instanceof RexInputRef input && input.getIndex() == column) {
        return shown.applyAsInt(i);
      }
    }
    return Piece.ABSENT;
  }

  private RelNode deferred(LockingScan scan, IntUnaryOperator shown) {
    TableDescriptor table = scan.getTable().unwrapOrThrow(TableDescriptor.class);
    if (table.isPartitioned()) {
      PartitionsLock lock =
          new PartitionsLock(
              table,
              PartitionTree.leaves(leaves.queries().catalog(), table),
              shown,
              Locking.of(scan.lock()));
      if (lock.key().contains(Piece.ABSENT)) {
        return scan;
      }
      inPartitions.add(lock);
      return scan.deferred();
    }
    List<Expression> key = new ArrayList<>();
    for (int id : table.primary().columnIds()) {
      int column = shown.applyAsInt(table.publicColumns().indexOf(table.column(id)));
      if (column == Piece.ABSENT) {
        return scan;
      }
      key.add(new Column(column, table.column(id).type()));
    }
    locks.add(new Lock(leaves.layout(table), key, Locking.of(scan.lock())));
    return scan.deferred();
  }
}
