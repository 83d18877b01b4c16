package io.massifdb.sqlfrontend.bind.query;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.call.Function;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.TableFunctionOperator;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalTableFunctionScan;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Turns set-returning functions into scans that run for each row. Calls at the same nesting depth
/// run in lockstep, the shorter ones padded with NULL. Calls in the arguments of others run first.
final class SetExpansion {
  private SetExpansion() {}

  static Rows apply(Rows input, Map<Column, QueryLevel.SetUse> sets, Scope scope) {
    Map<Integer, List<Column>> levels = new TreeMap<>();
    sets.forEach(
        (column, set) -> levels.computeIfAbsent(set.nesting(), _ -> new ArrayList<>()).add(column));
    Rows rows = input;
    for (List<Column> columns : levels.values()) {
      QueryLevel.SetUse first = requireNonNull(sets.get(columns.getFirst()));
      if (columns.size() == 1 && first.function().result().row() == null) {
        rows = scan(rows, first, columns, false, scope);
        continue;
      }
      List<RexNode> arrays =
          new ArrayList<>(
              columns.stream().map(it -> asArray(requireNonNull(sets.get(it)), scope)).toList());
      if (columns.size() == 1) {
        // A scan of a single function would split its rows into columns.
        arrays.add(scope.binding().nullOf(SqlType.array(SqlType.INT4)));
        columns.add(scope.column("none", scope.binding().types().type(SqlType.INT4, true)));
      }
      rows = scan(rows, sideBySide(arrays), columns, false, scope);
    }
    return rows;
  }

  static RexNode asArray(QueryLevel.SetUse set, Scope scope) {
    String name = set.function().function().name();
    if (name.equals("unnest") && set.arguments().size() == 1) {
      return set.arguments().getFirst();
    }
    Function function = set.function().function();
    Function rows =
        RoutineFunctions.idOf(function) != 0
            ? FunctionLibrary.asArray(function)
            : FunctionLibrary.resolveOrThrow(
                    FunctionLibrary.asArray(name), set.function().arguments())
                .function();
    return scope
        .binding()
        .call(SqlType.array(set.type()), true, new ResolvedOperator(rows), set.arguments());
  }

  /// `unnest` of several arrays.
  static QueryLevel.SetUse sideBySide(List<RexNode> all) {
    ResolvedFunction unnest =
        FunctionLibrary.resolveOrThrow(
            "unnest", all.stream().map(it -> TypeFactory.sqlType(it.getType())).toList());
    return new QueryLevel.SetUse(unnest, all, unnest.result(), 0);
  }

  /// @param input null for a function of FROM
  /// @param columns of the scan; with `ordinality` the last one counts the rows
  static Rows scan(
      @Nullable Rows input,
      QueryLevel.SetUse set,
      List<Column> columns,
      boolean ordinality,
      Scope scope) {
    Binding binding = scope.binding();
    // A scan cannot contain sub-queries, so they are computed in its input row.
    Map<Column, RexNode> queried = new LinkedHashMap<>();
    List<RexNode> arguments = new ArrayList<>();
    for (RexNode argument : set.arguments()) {
      if (ExpressionSummary.of(argument).hasSubQuery()) {
        Column column = scope.column("argument", argument.getType());
        queried.put(column, argument);
        arguments.add(column.read());
      } else {
        arguments.add(argument);
      }
    }
    RelDataTypeFactory.Builder row = binding.types().builder();
    columns.forEach(column -> row.add(column.name(), column.type()));
    RelOptCluster cluster = binding.cluster();
    RexNode call =
        binding.call(
            set.type(), true, new TableFunctionOperator(set.function(), ordinality), arguments);
    Rows scan =
        new Rows(
            new LogicalTableFunctionScan(
                cluster, cluster.traitSet(), List.of(), call, null, row.uniquify().build(), null),
            columns);
    if (input == null && queried.isEmpty()) {
      return scan;
    }
    return (input == null ? Rows.one(scope) : input)
        .extend(queried)
        .lateral(scan, JoinRelType.INNER, input != null && ExpressionSummary.of(call).isVolatile());
  }
}
