package io.massifdb.sqlfrontend.bind.scope;

import com.google.common.collect.ImmutableList;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/// Algebra under construction, with the column that each of its fields carries. Expressions that
/// the methods take are over columns. Nodes are made by their constructors, since Calcite's
/// factories would ask for metadata that nobody reads.
public record Rows(RelNode node, List<Column> columns) {
  /// The single row that a query without FROM reads.
  public static Rows one(Scope scope) {
    Binding binding = scope.binding();
    RexLiteral zero = (RexLiteral) binding.integer(0, SqlType.INT4);
    return scope.rows(
        values(
            binding,
            binding.types().builder().add("ZERO", zero.getType()).build(),
            ImmutableList.of(ImmutableList.of(zero))));
  }

  public static RelNode values(
      Binding binding, RelDataType type, ImmutableList<ImmutableList<RexLiteral>> tuples) {
    return new LogicalValues(
        binding.cluster(), binding.cluster().traitSet(), List.of(), type, tuples);
  }

  Map<Column, Integer> places() {
    Map<Column, Integer> places = HashMap.newHashMap(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      places.put(columns.get(i), i);
    }
    return places;
  }

  public List<RexNode> readAll() {
    List<RexNode> all = new ArrayList<>(columns.size());
    columns.forEach(column -> all.add(column.read()));
    return all;
  }

  /// Replaces the node and keeps the columns.
  public Rows over(RelNode other) {
    return new Rows(other, columns);
  }

  public Rows filter(RexNode condition) {
    if (condition.isAlwaysTrue() && condition instanceof RexLiteral) {
      return this;
    }
    Lowering lowering = new Lowering(this);
    RexNode lowered = condition.accept(lowering);
    RelOptCluster cluster = node.getCluster();
    return over(
        new LogicalFilter(cluster, cluster.traitSet(), node, lowered, lowering.variables()));
  }

  /// Calcite requires at least one field, and unique field names.
  public Project project(List<RexNode> values, List<String> names) {
    RelOptCluster cluster = node.getCluster();
    if (values.isEmpty()) {
      return project(List.of(cluster.getRexBuilder().makeLiteral(true)), List.of("present"));
    }
    Lowering lowering = new Lowering(this);
    List<RexNode> lowered = lowering.apply(values);
    RelDataType type =
        RexUtil.createStructType(
            cluster.getTypeFactory(), lowered, names, SqlValidatorUtil.F_SUGGESTER);
    return new LogicalProject(
        cluster, cluster.traitSet(), List.of(), node, lowered, type, lowering.variables());
  }

  /// Projects the values as the given columns; `values` must not be empty.
  public Rows compute(List<RexNode> values, List<Column> results) {
    return new Rows(project(values, results.stream().map(Column::name).toList()), results);
  }

  /// Appends computed columns.
  public Rows extend(Map<Column, RexNode> more) {
    if (more.isEmpty()) {
      return this;
    }
    List<RexNode> values = readAll();
    values.addAll(more.values());
    return compute(values, concat(columns, more.keySet()));
  }

  /// @param condition has no sub-query
  public Rows join(Rows right, RexNode condition, JoinRelType type) {
    List<Column> both = concat(columns, right.columns);
    RexNode lowered = condition;
    if (!(condition instanceof RexLiteral)) {
      List<RelDataTypeField> fields =
          concat(node.getRowType().getFieldList(), right.node.getRowType().getFieldList());
      lowered = condition.accept(new Lowering(new Rows(node, both), fields));
    }
    return new Rows(LogicalJoin.create(node, right.node, List.of(), lowered, Set.of(), type), both);
  }

  /// Joins each row with `right`, which may refer to it.
  public Rows lateral(Rows right, JoinRelType type) {
    return lateral(right, type, false);
  }

  /// @param repeats whether the right side runs for each row even if it does not read it
  public Rows lateral(Rows right, JoinRelType type, boolean repeats) {
    Lowering lowering = new Lowering(this);
    RelNode bound = lowering.rewrite(right.node);
    RelNode joined =
        lowering.correlated().isEmpty() && !repeats
            ? join(right, node.getCluster().getRexBuilder().makeLiteral(true), type).node
            : LogicalCorrelate.create(
                node, bound, List.of(), lowering.variable(), lowering.correlated(), type);
    return new Rows(joined, type.projectsRight() ? concat(columns, right.columns) : columns);
  }

  /// The first reference of the other rows to a column of these; null when there is none.
  public Column.@Nullable Reference readBy(Rows other) {
    List<Column.Reference> found = new ArrayList<>();
    new ColumnRewriter() {
      @Override
      protected RexNode replace(RexCall call, Column.Reference reference) {
        if (found.isEmpty() && columns.contains(reference.column())) {
          found.add(reference);
        }
        return call;
      }
    }.rewrite(other.node);
    return found.isEmpty() ? null : found.getFirst();
  }

  static <T> List<T> concat(List<T> first, Collection<T> second) {
    List<T> both = new ArrayList<>(first.size() + second.size());
    both.addAll(first);
    both.addAll(second);
    return both;
  }
}
