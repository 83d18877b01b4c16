package io.massifdb.sqlfrontend.bind.expression;

import com.google.common.collect.ImmutableList;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.system.RowAddress;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.QuantifiedOperator;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.algebra.TableFunctionOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalTableFunctionScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Adds to conditions on `ctid` those that they imply for the storage key, by which the planner
/// finds rows without reading the whole table. The result only serves to filter rows.
final class CtidConditions {
  /// A `ctid`, with the key columns from which it is computed.
  private record Ctid(RowAddress address, List<RexNode> key) {
    static @Nullable Ctid of(RexNode node) {
      return node instanceof RexCall call
              && call.getOperator() instanceof ResolvedOperator operator
              && operator.function().implementation() instanceof RowAddress address
          ? new Ctid(address, call.getOperands().subList(0, address.types().size()))
          : null;
    }
  }

  private final Binding binding;
  private final Comparisons logic;

  CtidConditions(Binding binding) {
    this.binding = binding;
    this.logic = new Comparisons(binding);
  }

  static boolean isCtid(RexNode value) {
    return Ctid.of(value) != null;
  }

  RexNode byKey(RexNode condition) {
    if (condition instanceof RexSubQuery query) {
      return query.isA(SqlKind.IN) ? in(query.getOperands(), query.rel, query) : query;
    }
    if (!(condition instanceof RexCall call)) {
      return condition;
    }
    List<RexNode> operands = call.getOperands();
    if (call.isA(SqlKind.AND) || call.isA(SqlKind.OR)) {
      List<RexNode> parts = Each.map(operands, this::byKey);
      return call.isA(SqlKind.AND) ? logic.and(parts) : logic.or(parts);
    }
    if (call.isA(SqlKind.EQUALS)) {
      return Ctid.of(operands.getFirst()) != null
          ? equal(operands.getFirst(), operands.getLast(), call)
          : equal(operands.getLast(), operands.getFirst(), call);
    }
    Ctid ctid = operands.isEmpty() ? null : Ctid.of(operands.getFirst());
    if (ctid != null && call.getOperator().equals(Operators.IN_LIST)) {
      return inList(ctid, operands.subList(1, operands.size()), call);
    }
    return ctid != null
            && call.getOperator() instanceof QuantifiedOperator any
            && any.symbol().equals("=")
            && !any.all()
        ? any(ctid, operands.getLast(), call)
        : call;
  }

  private RexNode equal(RexNode first, RexNode tid, RexCall original) {
    Ctid ctid = Ctid.of(first);
    if (ctid != null && tid instanceof RexSubQuery query && query.isA(SqlKind.SCALAR_QUERY)) {
      return in(List.of(first), atMostOne(query.rel), original);
    }
    if (ctid == null || !isRepeatable(tid)) {
      return original;
    }
    List<RexNode> tests = new ArrayList<>();
    for (int i = 0; i < ctid.key.size(); i++) {
      tests.add(
          binding.call(
              SqlType.BOOLEAN,
              SqlStdOperatorTable.EQUALS,
              List.of(ctid.key.get(i), part(ctid, i, tid))));
    }
    return narrowed(tests, original);
  }

  /// Fails as a scalar sub-query does if the query has several rows.
  private static RelNode atMostOne(RelNode query) {
    return LogicalAggregate.create(
        query,
        List.of(),
        ImmutableBitSet.of(),
        null,
        List.of(
            AggregateCall.create(
                SqlStdOperatorTable.SINGLE_VALUE,
                false,
                false,
                false,
                List.of(),
                List.of(0),
                -1,
                null,
                RelCollations.EMPTY,
                /* hasEmptyGroup= */ true,
                query,
                null,
                null)));
  }

  private static boolean isRepeatable(RexNode value) {
    ExpressionSummary summary = ExpressionSummary.of(value);
    return !summary.isVolatile() && !summary.hasSubQuery();
  }

  private RexNode part(Ctid ctid, int place, RexNode tid) {
    Ctid other = Ctid.of(tid);
    return other != null && other.address.equals(ctid.address)
        ? other.key.get(place)
        : call(ctid.address.part(place), tid);
  }

  private RexNode call(Function function, RexNode argument) {
    return binding.call(function.result(), true, new ResolvedOperator(function), List.of(argument));
  }

  private RexNode inList(Ctid ctid, List<RexNode> tids, RexCall original) {
    if (!Each.all(tids, CtidConditions::isRepeatable)) {
      return original;
    }
    if (isJoined(ctid, tids)) {
      SqlType type = SqlType.array(RowAddress.TYPE);
      RexNode array = binding.call(type, false, SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR, tids);
      return in(original.getOperands().subList(0, 1), elements(array), original);
    }
    List<RexNode> tests = new ArrayList<>();
    for (int i = 0; i < ctid.key.size(); i++) {
      List<RexNode> operands = new ArrayList<>(List.of(ctid.key.get(i)));
      for (RexNode tid : tids) {
        operands.add(part(ctid, i, tid));
      }
      tests.add(binding.call(SqlType.BOOLEAN, Operators.IN_LIST, operands));
    }
    return narrowed(tests, original);
  }

  private RexNode any(Ctid ctid, RexNode array, RexCall original) {
    if (array instanceof RexSubQuery query && query.isA(SqlKind.ARRAY_QUERY_CONSTRUCTOR)) {
      return in(original.getOperands().subList(0, 1), query.rel, original);
    }
    if (!isRepeatable(array)) {
      return original;
    }
    if (isJoined(ctid, List.of(array))) {
      return in(original.getOperands().subList(0, 1), elements(array), original);
    }
    List<RexNode> tests = new ArrayList<>();
    for (int i = 0; i < ctid.key.size(); i++) {
      RexNode values = call(ctid.address.parts(i), array);
      tests.add(original.clone(original.getType(), List.of(ctid.key.get(i), values)));
    }
    return narrowed(tests, original);
  }

  /// Whether a list is joined as rows. A list for each of several key columns would stand for all
  /// their combinations.
  private static boolean isJoined(Ctid ctid, List<RexNode> values) {
    return ctid.key.size() > 1 && Each.all(values, it -> ExpressionSummary.of(it).isClosed());
  }

  private RelNode elements(RexNode array) {
    ResolvedFunction unnest =
        FunctionLibrary.resolveOrThrow("unnest", List.of(SqlType.array(RowAddress.TYPE)));
    RexNode call =
        binding.call(
            RowAddress.TYPE, true, new TableFunctionOperator(unnest, false), List.of(array));
    RelDataType row = binding.types().builder().add("tid", call.getType()).build();
    RelOptCluster cluster = binding.cluster();
    return new LogicalTableFunctionScan(
        cluster, cluster.traitSet(), List.of(), call, null, row, null);
  }

  /// The original still compares the stamp, and excludes mixtures of the listed keys.
  private RexNode narrowed(List<RexNode> columns, RexNode original) {
    return logic.and(List.of(logic.and(columns), original));
  }

  private RexNode in(List<RexNode> operands, RelNode query, RexNode original) {
    if (!Each.any(operands, it -> Ctid.of(it) != null)) {
      return original;
    }
    ImmutableList.Builder<RexNode> keys = ImmutableList.builder();
    List<RexNode> wanted = new ArrayList<>();
    for (int i = 0; i < operands.size(); i++) {
      Ctid ctid = Ctid.of(operands.get(i));
      RexNode found = binding.rex().makeInputRef(query, i);
      keys.add(operands.get(i));
      wanted.add(found);
      for (int place = 0; ctid != null && place < ctid.key.size(); place++) {
        keys.add(ctid.key.get(place));
        wanted.add(part(ctid, place, found));
      }
    }
    return RexSubQuery.in(project(query, wanted), keys.build());
  }

  static RelNode project(RelNode query, List<RexNode> values) {
    return LogicalProject.create(query, List.of(), values, (List<String>) null, Set.of());
  }
}
