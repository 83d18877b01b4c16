package io.massifdb.sqlfrontend.validate;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalUnion;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/// A join with sub-queries in ON, as nodes whose sub-queries stand in a filter. Calcite would
/// compute them beside one side alone, though they may read both.
///
/// For each row of the side that is kept, the rows of the other are widened by its columns and
/// filtered. A full join adds the right rows for which that leaves nothing.
final class QueriedJoins {
  private final LogicalJoin join;
  private final RexBuilder builder;
  private final int leftWidth;
  private final int rightWidth;

  QueriedJoins(LogicalJoin join) {
    this.join = join;
    this.builder = join.getCluster().getRexBuilder();
    this.leftWidth = join.getLeft().getRowType().getFieldCount();
    this.rightWidth = join.getRight().getRowType().getFieldCount();
  }

  RelNode apart() {
    return switch (join.getJoinType()) {
      case RIGHT -> {
        RelNode turned = byRightRow(JoinRelType.LEFT);
        List<RexNode> columns = columns(turned);
        Collections.rotate(columns, leftWidth);
        yield project(turned, columns);
      }
      case FULL ->
          LogicalUnion.create(List.of(byLeftRow(JoinRelType.LEFT), lonelyRightRows()), true);
      default -> byLeftRow(join.getJoinType());
    };
  }

  private RelNode byLeftRow(JoinRelType type) {
    CorrelationId row =
        join.getVariablesSet().stream().findAny().orElseGet(join.getCluster()::createCorrel);
    List<RexNode> both = fields(join.getLeft(), row);
    both.addAll(columns(join.getRight()));
    RelNode pairs = LogicalFilter.create(project(join.getRight(), both), join.getCondition());
    return LogicalCorrelate.create(
        join.getLeft(),
        project(pairs, columns(pairs).subList(leftWidth, both.size())),
        List.of(),
        row,
        ImmutableBitSet.range(leftWidth),
        type);
  }

  private RelNode byRightRow(JoinRelType type) {
    CorrelationId row = join.getCluster().createCorrel();
    List<RexNode> both = columns(join.getLeft());
    both.addAll(fields(join.getRight(), row));
    RelNode pairs = LogicalFilter.create(project(join.getLeft(), both), join.getCondition());
    return LogicalCorrelate.create(
        join.getRight(),
        project(pairs, columns(pairs).subList(0, leftWidth)),
        List.of(),
        row,
        ImmutableBitSet.range(rightWidth),
        type);
  }

  private RelNode lonelyRightRows() {
    RelNode lonely = byRightRow(JoinRelType.ANTI);
    List<RexNode> padded = new ArrayList<>();
    join.getLeft()
        .getRowType()
        .getFieldList()
        .forEach(field -> padded.add(builder.makeNullLiteral(field.getType())));
    padded.addAll(columns(lonely));
    return project(lonely, padded);
  }

  private List<RexNode> columns(RelNode node) {
    return new ArrayList<>(builder.identityProjects(node.getRowType()));
  }

  private List<RexNode> fields(RelNode node, CorrelationId row) {
    RexNode variable = builder.makeCorrel(node.getRowType(), row);
    List<RexNode> fields = new ArrayList<>();
    for (int i = 0; i < node.getRowType().getFieldCount(); i++) {
      fields.add(builder.makeFieldAccess(variable, i));
    }
    return fields;
  }

  private static RelNode project(RelNode input, List<RexNode> columns) {
    return LogicalProject.create(input, List.of(), columns, (List<String>) null, Set.of());
  }
}
