package io.massifdb.planner.metadata;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Collect;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.metadata.BuiltInMetadata;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Decides whether some columns are unique; for no columns, whether there is at most one row. NULLs
/// count as equal, unless the caller ignores rows that have one. Rules remove work when the answer
/// is true, so it is true only for known forms.
final class Keys implements BuiltInMetadata.ColumnUniqueness.Handler {
  @Override
  public Boolean areColumnsUnique(
      RelNode node, RelMetadataQuery query, ImmutableBitSet columns, boolean ignoreNulls) {
    return isKey(node, columns, ignoreNulls);
  }

  private static boolean isKey(RelNode node, ImmutableBitSet columns, boolean ignoreNulls) {
    Work.checkpoint();
    return switch (node.stripped()) {
      case TableScan scan ->
          isKey(scan.getTable().unwrap(TableDescriptor.class), columns, ignoreNulls);
      case Filter filter ->
          isKey(filter.getInput(), columns.union(fixed(filter.getCondition())), ignoreNulls);
      case SecurityBarrier barrier -> isKey(barrier.getInput(), columns, ignoreNulls);
      case Project project -> isKey(project.getInput(), sources(project, columns), ignoreNulls);
      case Aggregate aggregate ->
          aggregate.getGroupSets().size() == 1
              && columns.contains(ImmutableBitSet.range(aggregate.getGroupCount()));
      case Sort sort ->
          Trees.count(sort.fetch) == 1 || isKey(sort.getInput(), columns, ignoreNulls);
      case Values values -> values.getTuples().size() <= 1;
      case Join join ->
          !join.getJoinType().projectsRight() && isKey(join.getLeft(), columns, ignoreNulls);
      case SetOp operation ->
          !operation.all && columns.cardinality() == operation.getRowType().getFieldCount();
      case Collect _ -> true;
      default -> false;
    };
  }

  private static boolean isKey(
      @Nullable TableDescriptor table, ImmutableBitSet columns, boolean ignoreNulls) {
    if (table == null || columns.isEmpty() || (table.hasLeaves() && table.hasImplicitKey())) {
      return false;
    }
    List<ColumnDescriptor> all = table.publicColumns();
    Set<Integer> ids = new HashSet<>();
    for (int column : columns) {
      if (ignoreNulls || !all.get(column).nullable()) {
        ids.add(all.get(column).id());
      }
    }
    return ids.containsAll(table.primary().columnIds())
        // An index of a partitioned table may still be missing in some partition.
        || (!table.isPartitioned()
            && Each.any(
                table.publicIndexes(),
                index ->
                    index.unique()
                        && index.conditionColumnId() == 0
                        && ids.containsAll(index.columnIds())));
  }

  /// The columns that have one value in all rows that pass.
  private static ImmutableBitSet fixed(RexNode condition) {
    ImmutableBitSet.Builder fixed = ImmutableBitSet.builder();
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      for (int side = 0; side < 2 && conjunct.isA(SqlKind.EQUALS); side++) {
        RexNode value = ((RexCall) conjunct).operands.get(1 - side);
        if (((RexCall) conjunct).operands.get(side) instanceof RexInputRef column
            && !Trees.anyPart(value, it -> it instanceof RexInputRef || it instanceof RexSubQuery)
            && !Volatility.isVolatile(value)
            && RelTypes.equalsOneValue(column, value)) {
          fixed.set(column.getIndex());
        }
      }
    }
    return fixed.build();
  }

  private static ImmutableBitSet sources(Project project, ImmutableBitSet columns) {
    ImmutableBitSet.Builder sources = ImmutableBitSet.builder();
    for (int column : columns) {
      if (project.getProjects().get(column) instanceof RexInputRef source) {
        sources.set(source.getIndex());
      }
    }
    return sources.build();
  }
}
