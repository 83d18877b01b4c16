package io.massifdb.planner.algebra;

import com.google.common.collect.ImmutableSet;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.schema.TransientTable;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/// Walks and builds algebra. While a phase runs, the inputs of a node are vertices of Calcite's
/// graph, at which Calcite's own visitors stop; these methods look through them.
public final class Trees {
  private Trees() {}

  /// The first input, behind projections that only rename.
  public static RelNode input(RelNode node) {
    return unrenamed(node.getInput(0));
  }

  /// Skips projections that only rename.
  public static RelNode unrenamed(RelNode node) {
    RelNode rows = node.stripped();
    while (rows instanceof Project project
        && RexUtil.isIdentity(project.getProjects(), project.getInput().getRowType())) {
      rows = project.getInput().stripped();
    }
    return rows;
  }

  /// The same tree without vertices.
  public static RelNode detached(RelNode node) {
    return withInputs(node.stripped(), Trees::detached);
  }

  /// The same object if no input changes.
  public static RelNode withInputs(RelNode node, UnaryOperator<RelNode> change) {
    Work.checkpoint();
    List<RelNode> inputs = node.getInputs();
    List<RelNode> changed = null;
    for (int i = 0; i < inputs.size(); i++) {
      RelNode input = change.apply(inputs.get(i));
      if (!input.equals(inputs.get(i))) {
        changed = changed == null ? new ArrayList<>(inputs) : changed;
        changed.set(i, input);
      }
    }
    return changed == null ? node : node.copy(node.getTraitSet(), changed);
  }

  /// Whether a node of the tree passes the test; sub-queries are not entered.
  public static boolean anyNode(RelNode root, Predicate<RelNode> test) {
    Work.checkpoint();
    RelNode node = root.stripped();
    if (test.test(node)) {
      return true;
    }
    for (RelNode input : node.getInputs()) {
      if (anyNode(input, test)) {
        return true;
      }
    }
    return false;
  }

  /// Whether the tree has at most `nodesMax` nodes. It stops counting there.
  public static boolean isSmall(RelNode root, int nodesMax) {
    int[] nodes = {0};
    return !anyNode(root, _ -> ++nodes[0] > nodesMax);
  }

  public static List<RexNode> expressions(RelNode node) {
    return switch (node) {
      case Project project -> project.getProjects();
      case Filter filter -> List.of(filter.getCondition());
      case Join join -> List.of(join.getCondition());
      case TableFunctionScan scan -> List.of(scan.getCall());
      case Sort sort -> Stream.of(sort.offset, sort.fetch).filter(Objects::nonNull).toList();
      default -> List.of();
    };
  }

  /// Whether a part of one of the expressions passes the test; sub-queries are not entered.
  public static boolean anyPart(List<? extends RexNode> expressions, Predicate<RexNode> test) {
    for (RexNode expression : expressions) {
      if (anyPart(expression, test)) {
        return true;
      }
    }
    return false;
  }

  public static boolean anyPart(RexNode expression, Predicate<RexNode> test) {
    return test.test(expression)
        || switch (expression) {
          case RexOver over ->
              anyPart(over.operands, test)
                  || anyPart(over.getWindow().partitionKeys, test)
                  || Each.any(over.getWindow().orderKeys, key -> anyPart(key.left, test));
          case RexCall call -> anyPart(call.operands, test);
          case RexFieldAccess access -> anyPart(access.getReferenceExpr(), test);
          default -> false;
        };
  }

  public static boolean hasSubQuery(RelNode node, Predicate<RexSubQuery> test) {
    return anyPart(expressions(node), it -> it instanceof RexSubQuery query && test.test(query));
  }

  public static boolean hasSubQuery(RelNode node) {
    return hasSubQuery(node, _ -> true);
  }

  public static boolean hasSubQuery(RexNode expression) {
    return anyPart(expression, RexSubQuery.class::isInstance);
  }

  /// The outer rows that an expression reads, those of its sub-queries included.
  public static Set<CorrelationId> variables(RexNode expression) {
    Set<CorrelationId> found = new HashSet<>();
    anyPart(
        expression,
        part -> {
          if (part instanceof RexCorrelVariable variable) {
            found.add(variable.id);
          } else if (part instanceof RexSubQuery query) {
            found.addAll(variables(query.rel));
          }
          return false;
        });
    return found;
  }

  public static Set<CorrelationId> variables(RelNode root) {
    Work.checkpoint();
    RelNode node = root.stripped();
    Set<CorrelationId> found = new HashSet<>();
    node.getInputs().forEach(input -> found.addAll(variables(input)));
    expressions(node).forEach(expression -> found.addAll(variables(expression)));
    found.removeAll(node.getVariablesSet());
    return found;
  }

  /// Whether the rows are the same wherever in the statement they are read.
  public static boolean isClosed(RelNode root) {
    return variables(root).isEmpty() && !readsWorkingTable(root);
  }

  private static boolean readsWorkingTable(RelNode root) {
    RelNode node = root.stripped();
    return node instanceof TableScan scan
        ? scan.getTable().unwrap(TransientTable.class) != null
        : !(node instanceof RepeatUnion) && Each.any(node.getInputs(), Trees::readsWorkingTable);
  }

  public static boolean locks(RelNode root) {
    return anyNode(root, LockingScan.class::isInstance);
  }

  /// A reference to each column, in a list that may be changed.
  public static List<RexNode> columns(RelNode node) {
    return new ArrayList<>(node.getCluster().getRexBuilder().identityProjects(node.getRowType()));
  }

  /// Columns that are passed on keep their names.
  public static RelNode project(RelNode input, List<? extends RexNode> columns) {
    return project(input, columns, Set.of());
  }

  public static RelNode project(
      RelNode input, List<? extends RexNode> columns, Set<CorrelationId> variables) {
    List<String> known = input.getRowType().getFieldNames();
    List<String> names =
        Each.map(
            columns,
            it -> it instanceof RexInputRef column ? known.get(column.getIndex()) : "value");
    return project(input, columns, names, variables);
  }

  /// Avoids Calcite's factory, which would derive a collation that is never used.
  public static RelNode project(
      RelNode input,
      List<? extends RexNode> columns,
      List<String> names,
      Set<CorrelationId> variables) {
    RelOptCluster cluster = input.getCluster();
    RelDataType row =
        RexUtil.createStructType(
            cluster.getTypeFactory(), columns, names, SqlValidatorUtil.F_SUGGESTER);
    return new LogicalProject(
        cluster, cluster.traitSet(), List.of(), input, columns, row, variables);
  }

  /// The first columns, with the names and types that nodes above know, nullability included.
  public static RelNode typed(RelNode node, List<RelDataTypeField> known) {
    RexBuilder builder = node.getCluster().getRexBuilder();
    List<RexNode> columns = new ArrayList<>();
    for (RelDataTypeField field : known) {
      columns.add(
          typed(builder, RexInputRef.of(columns.size(), node.getRowType()), field.getType()));
    }
    return project(node, columns, Each.map(known, RelDataTypeField::getName), Set.of());
  }

  public static RexNode typed(RexBuilder builder, RexNode value, RelDataType type) {
    return value.getType().equals(type) ? value : builder.makeAbstractCast(type, value, false);
  }

  /// Returns the input itself if there are no conditions. Duplicate conditions are kept, because
  /// they may be volatile.
  public static RelNode filter(
      RelNode input, List<RexNode> conditions, Set<CorrelationId> variables) {
    return conditions.isEmpty()
        ? input
        : LogicalFilter.create(
            input,
            flat(input.getCluster().getRexBuilder(), conditions),
            ImmutableSet.copyOf(variables));
  }

  /// Calcite requires that the AND or OR at the top of a filter has no operand of its own kind.
  private static RexNode flat(RexBuilder builder, List<RexNode> conditions) {
    RexNode all = and(builder, conditions);
    return RexUtil.isFlat(all) ? all : RexUtil.flatten(builder, all);
  }

  /// @param conditions at least one; they are tested in this order
  public static RexNode and(RexBuilder builder, List<RexNode> conditions) {
    return conditions.size() == 1
        ? conditions.getFirst()
        : builder.makeCall(SqlStdOperatorTable.AND, conditions);
  }

  /// Limits the rows to one.
  public static RelNode firstRow(RelNode rows) {
    RexNode one = rows.getCluster().getRexBuilder().makeBigintLiteral(BigDecimal.ONE);
    return LogicalSort.create(rows, RelCollations.EMPTY, null, one);
  }

  /// The value of a LIMIT or OFFSET; -1 unless it is written as a number.
  public static long count(@Nullable RexNode count) {
    return count instanceof RexLiteral literal
            && literal.getValue() instanceof BigDecimal number
            && number.signum() >= 0
        ? number.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue()
        : -1;
  }

  /// Whether it is `min` or `max`, without FILTER.
  public static boolean isExtreme(AggregateCall call) {
    String name = call.getAggregation().getName();
    return !call.hasFilter() && (name.equalsIgnoreCase("min") || name.equalsIgnoreCase("max"));
  }
}
