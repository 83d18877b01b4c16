package io.massifdb.planner;

import io.massifdb.expression.TypeKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlSingleValueAggFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.OperandTypes;
import org.apache.calcite.sql.type.ReturnTypes;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Correlated sub-queries with one row each, such as `(SELECT max(b.y) FROM b WHERE b.x = a.x)`, as
/// one join with all rows that they need, grouped by the outer row:
///
/// ```
/// SELECT a.*, max(b.y) FILTER (WHERE b.x IS NOT NULL)
/// FROM (SELECT *, massif_row_number() AS r FROM a) a LEFT JOIN b ON b.x = a.x GROUP BY a.*, r
/// ```
///
/// So the rows of `b` are looked up for many outer rows in one request, or read once for all. Done
/// where an equality ties the two together; the rest is computed row by row.
final class GroupedCorrelations extends RelHomogeneousShuttle {
  private static final SqlFunction ROW_NUMBER =
      new SqlFunction(
          "massif_row_number",
          SqlKind.OTHER_FUNCTION,
          ReturnTypes.BIGINT,
          null,
          OperandTypes.NILADIC,
          SqlFunctionCategory.SYSTEM) {
        @Override
        public boolean isDeterministic() {
          return false;
        }
      };

  private GroupedCorrelations() {}

  static RelNode rewrite(RelNode root) {
    return new GroupedCorrelations().visit(root);
  }

  @Override
  public RelNode visit(RelNode other) {
    RelNode node = super.visit(other);
    if (node instanceof LogicalCorrelate correlate
        && (correlate.getJoinType() == JoinRelType.LEFT
            || correlate.getJoinType() == JoinRelType.INNER)) {
      RelNode grouped = new Grouping(correlate).rewrite();
      return grouped == null ? node : grouped;
    }
    return node;
  }

  /// One correlation.
  private static final class Grouping {
    private final LogicalCorrelate correlate;
    private final RelNode left;
    private final int width;
    private final RexBuilder builder;

    Grouping(LogicalCorrelate correlate) {
      this.correlate = correlate;
      this.left = correlate.getLeft();
      this.width = left.getRowType().getFieldCount();
      this.builder = correlate.getCluster().getRexBuilder();
    }

    @Nullable RelNode rewrite() {
      Deque<LogicalProject> above = new ArrayDeque<>();
      RelNode right = correlate.getRight();
      while (right instanceof LogicalProject project
          && !RexOver.containsOver(project.getProjects(), null)) {
        above.push(project);
        right = project.getInput();
      }
      if (!(right instanceof Aggregate aggregate)
          || !aggregate.getGroupSet().isEmpty()
          || aggregate.getGroupType() != Aggregate.Group.SIMPLE
          || aggregate.getAggCallList().isEmpty()
          || !areGroupable(left.getRowType())) {
        return null;
      }
      Uncorrelated inner =
          new Lifting(correlate.getCorrelationId(), builder).of(aggregate.getInput());
      RexNode mark = inner == null ? null : mark(inner);
      if (inner == null || mark == null) {
        return null;
      }
      RelNode joined = join(inner);
      return results(above, grouped(aggregate, joined, mark));
    }

    private static boolean areGroupable(RelDataType row) {
      return row.getFieldList().stream()
          .noneMatch(field -> RelTypes.toSqlType(field.getType()).kind() == TypeKind.JSON);
    }

    /// A column that is not NULL in rows that were found.
    private @Nullable RexNode mark(Uncorrelated inner) {
      for (RexNode condition : inner.conditions()) {
        if (condition.getKind() == SqlKind.EQUALS) {
          for (RexNode side : ((org.apache.calcite.rex.RexCall) condition).getOperands()) {
            if (side instanceof RexInputRef ref) {
              return ref;
            }
          }
        }
      }
      return null;
    }

    private RelNode join(Uncorrelated inner) {
      List<RexNode> columns = new ArrayList<>(builder.identityProjects(left.getRowType()));
      columns.add(builder.makeCall(ROW_NUMBER));
      List<String> names = new ArrayList<>(left.getRowType().getFieldNames());
      names.add("outer_row");
      RelNode numbered = LogicalProject.create(left, List.of(), columns, names, Set.of());
      List<RelDataTypeField> fields = new ArrayList<>(numbered.getRowType().getFieldList());
      fields.addAll(inner.node().getRowType().getFieldList());
      List<RexNode> conditions =
          inner.conditions().stream().map(condition -> onPairs(condition, fields)).toList();
      return LogicalJoin.create(
          numbered,
          inner.node(),
          List.of(JoinTranslator.MAY_REPEAT),
          RexUtil.composeConjunction(builder, conditions),
          Set.of(),
          JoinRelType.LEFT);
    }

    /// The outer row's columns are the first ones, those of the other side lie behind.
    private RexNode onPairs(RexNode node, List<RelDataTypeField> fields) {
      return node.accept(
          new RexShuttle() {
            @Override
            public RexNode visitInputRef(RexInputRef ref) {
              return RexInputRef.of(ref.getIndex() + width + 1, fields);
            }

            @Override
            public RexNode visitFieldAccess(RexFieldAccess access) {
              return outer(access, fields);
            }
          });
    }

    private RexNode outer(RexFieldAccess access, List<RelDataTypeField> fields) {
      return access.getReferenceExpr() instanceof RexCorrelVariable variable
              && variable.id.equals(correlate.getCorrelationId())
          ? RexInputRef.of(access.getField().getIndex(), fields)
          : access;
    }

    private RelNode grouped(Aggregate aggregate, RelNode joined, RexNode mark) {
      List<RexNode> columns = new ArrayList<>(builder.identityProjects(joined.getRowType()));
      RexNode found =
          builder.makeCall(
              SqlStdOperatorTable.IS_NOT_NULL, onPairs(mark, joined.getRowType().getFieldList()));
      List<String> names = new ArrayList<>(joined.getRowType().getFieldNames());
      List<AggregateCall> calls = new ArrayList<>();
      for (AggregateCall call : aggregate.getAggCallList()) {
        if (call.getAggregation().getKind() == SqlKind.LITERAL_AGG) {
          // A constant by which Calcite tells that there is a group.
          calls.add(call);
          continue;
        }
        RexNode filter = found;
        if (call.filterArg >= 0) {
          RexNode own = columns.get(width + 1 + call.filterArg);
          filter =
              builder.makeCall(
                  SqlStdOperatorTable.AND,
                  found,
                  builder.makeCall(SqlStdOperatorTable.IS_TRUE, own));
        }
        columns.add(filter);
        names.add("found");
        List<Integer> arguments = call.getArgList().stream().map(it -> it + width + 1).toList();
        calls.add(
            filterable(call)
                .withArgList(arguments)
                .withFilter(columns.size() - 1)
                .withCollation(RelCollations.shift(call.getCollation(), width + 1)));
      }
      RelNode input = LogicalProject.create(joined, List.of(), columns, names, Set.of());
      return LogicalAggregate.create(
          input,
          List.of(AggregateTranslator.LAST_KEY_DECIDES),
          ImmutableBitSet.range(width + 1),
          null,
          calls);
    }

    /// Calcite's SINGLE_VALUE takes no filter.
    private static AggregateCall filterable(AggregateCall call) {
      if (call.getAggregation().getKind() != SqlKind.SINGLE_VALUE) {
        return call;
      }
      SqlAggFunction single =
          new SqlSingleValueAggFunction(call.getType()) {
            @Override
            public boolean allowsFilter() {
              return true;
            }
          };
      return AggregateCall.create(
          call.getParserPosition(),
          single,
          false,
          false,
          false,
          List.of(),
          call.getArgList(),
          -1,
          null,
          RelCollations.EMPTY,
          call.getType(),
          call.getName());
    }

    /// The outer row and what the sub-query makes of its aggregates.
    private RelNode results(Deque<LogicalProject> above, RelNode grouped) {
      List<RexNode> all = builder.identityProjects(grouped.getRowType());
      List<RexNode> values = all.subList(width + 1, all.size());
      for (LogicalProject project : above) {
        List<RexNode> below = values;
        RexShuttle onGroups =
            new RexShuttle() {
              @Override
              public RexNode visitInputRef(RexInputRef ref) {
                return below.get(ref.getIndex());
              }

              @Override
              public RexNode visitFieldAccess(RexFieldAccess access) {
                return outer(access, grouped.getRowType().getFieldList());
              }
            };
        values = onGroups.apply(project.getProjects());
      }
      List<RexNode> columns = new ArrayList<>(all.subList(0, width));
      columns.addAll(values);
      // Nodes above know the types as they were, with what may be NULL.
      List<RelDataTypeField> known = correlate.getRowType().getFieldList();
      for (int i = 0; i < columns.size(); i++) {
        RexNode column = columns.get(i);
        if (!column.getType().equals(known.get(i).getType())) {
          columns.set(i, builder.makeAbstractCast(known.get(i).getType(), column, false));
        }
      }
      return LogicalProject.create(
          grouped, List.of(), columns, correlate.getRowType().getFieldNames(), Set.of());
    }
  }

  /// A relation without its correlated conditions, which are over its columns. Those that it had
  /// come first.
  record Uncorrelated(RelNode node, List<RexNode> conditions) {}

  static boolean reads(RelNode node, org.apache.calcite.rel.core.CorrelationId outer) {
    return RelOptUtil.getVariablesUsed(node).contains(outer);
  }
}
