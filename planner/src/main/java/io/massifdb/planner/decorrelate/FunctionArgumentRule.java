package io.massifdb.planner.decorrelate;

import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.rule.RewriteRule;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/// Sub-queries in the arguments of a function in FROM are computed in a row to its left, which the
/// function reads as a LATERAL one does.
public final class FunctionArgumentRule extends RewriteRule<TableFunctionScan> {
  public FunctionArgumentRule() {
    super(TableFunctionScan.class, Trees::hasSubQuery);
  }

  @Override
  protected RelNode rewrite(TableFunctionScan scan) {
    RelOptCluster cluster = scan.getCluster();
    RexBuilder builder = cluster.getRexBuilder();
    RexCall call = (RexCall) scan.getCall();
    RelNode arguments = Trees.project(LogicalValues.createOneRow(cluster), call.operands);
    CorrelationId variable = cluster.createCorrel();
    RexNode row = builder.makeCorrel(arguments.getRowType(), variable);
    int count = call.operands.size();
    List<RexNode> fields =
        IntStream.range(0, count).mapToObj(it -> builder.makeFieldAccess(row, it)).toList();
    RelNode rows =
        scan.copy(
            scan.getTraitSet(),
            scan.getInputs(),
            call.clone(call.getType(), fields),
            scan.getElementType(),
            scan.getRowType(),
            scan.getColumnMappings());
    RelNode pairs =
        LogicalCorrelate.create(
            arguments, rows, List.of(), variable, ImmutableBitSet.range(count), JoinRelType.INNER);
    List<RexNode> columns = Trees.columns(pairs);
    return Trees.project(pairs, columns.subList(count, columns.size()));
  }
}
