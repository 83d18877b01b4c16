package io.massifdb.sqlfrontend.bind.expression;

import com.google.common.collect.ImmutableList;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.system.RowAddress;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.QuantifiedOperator;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// Turns conditions on `ctid` into conditions on the storage key, by which the planner finds rows
/// without reading the whole table. The result may be NULL where the original is false, so it only
/// serves to filter rows.
final class CtidConditions {
  /// A `ctid`, with the key columns from which it is computed.
  private record Ctid(RowAddress address, List<RexNode> key) {
    static @Nullable Ctid of(RexNode node) {
      return node instanceof RexCall call
              && call.getOperator() instanceof ResolvedOperator operator
              && operator.function().implementation() instanceof RowAddress address
          ? new Ctid(address, call.getOperands())
          : null;
    }
  }

  private final Binding binding;
  private final Comparisons logic;

  CtidConditions(Binding binding) {
    this.binding = binding;
    this.logic = new Comparisons(binding);
  }

  /// Refuses `ctid < '(1000,0)'`. Programs divide a table by such bounds, which they compute from
  /// its number of pages, and would miss rows here.
  static void refuseBound(Value left, Value right) {
    if (isBound(left, right) || isBound(right, left)) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "a range of ctid with given bounds is not supported")
          .withHint(
              "ctid is derived from the row's key, not from a page. Divide the table by its"
                  + " primary key, or use ctid IN (SELECT ctid ... LIMIT n).");
    }
  }

  private static boolean isBound(Value column, Value other) {
    ExpressionSummary bound = ExpressionSummary.of(other.rex());
    return column.type().kind() == TypeKind.TID
        && !ExpressionSummary.of(column.rex()).isClosed()
        && ((bound.isClosed() && !bound.hasSubQuery()) || other.source() instanceof Expr.Cast);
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
      RexNode equal = equal(operands.getFirst(), operands.getLast());
      equal = equal != null ? equal : equal(operands.getLast(), operands.getFirst());
      return equal != null ? equal : call;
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

  /// Returns null unless the first operand is a `ctid` and the second may be read for each column.
  private @Nullable RexNode equal(RexNode first, RexNode tid) {
    Ctid ctid = Ctid.of(first);
    if (ctid == null || (ctid.key.size() > 1 && !isRepeatable(tid))) {
      return null;
    }
    List<RexNode> tests = new ArrayList<>();
    for (int i = 0; i < ctid.key.size(); i++) {
      tests.add(
          binding.call(
              SqlType.BOOLEAN,
              SqlStdOperatorTable.EQUALS,
              List.of(ctid.key.get(i), part(ctid, i, tid))));
    }
    return logic.and(tests);
  }

  private static boolean isRepeatable(RexNode value) {
    ExpressionSummary summary = ExpressionSummary.of(value);
    return !summary.isVolatile() && !summary.hasSubQuery();
  }

  private RexNode part(Ctid ctid, int place, RexNode tid) {
    if (tid instanceof RexSubQuery query && query.isA(SqlKind.SCALAR_QUERY)) {
      // The planner looks a row up by the result of a sub-query, but not by a function of it.
      RexNode found = binding.rex().makeInputRef(query.rel, 0);
      return RexSubQuery.scalar(project(query.rel, List.of(part(ctid, place, found))));
    }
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
    if (ctid.key.size() > 1 && !isRepeatable(array)) {
      return original;
    }
    List<RexNode> tests = new ArrayList<>();
    for (int i = 0; i < ctid.key.size(); i++) {
      RexNode values = call(ctid.address.parts(i), array);
      tests.add(original.clone(original.getType(), List.of(ctid.key.get(i), values)));
    }
    return narrowed(tests, original);
  }

  /// Lists for several columns also admit mixtures of keys, which the original then excludes.
  private RexNode narrowed(List<RexNode> columns, RexNode original) {
    return columns.size() == 1
        ? columns.getFirst()
        : logic.and(List.of(logic.and(columns), original));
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
      keys.addAll(ctid == null ? List.of(operands.get(i)) : ctid.key);
      for (int place = 0; place < (ctid == null ? 1 : ctid.key.size()); place++) {
        wanted.add(ctid == null ? found : part(ctid, place, found));
      }
    }
    return RexSubQuery.in(project(query, wanted), keys.build());
  }

  private static RelNode project(RelNode query, List<RexNode> values) {
    return LogicalProject.create(query, List.of(), values, (List<String>) null, Set.of());
  }
}
