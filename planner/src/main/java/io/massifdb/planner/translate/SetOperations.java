package io.massifdb.planner.translate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.algebra.EqualValues;
import io.massifdb.planner.algebra.RelTypes;
import io.massifdb.planner.algebra.Trees;
import io.massifdb.planner.algebra.Volatility;
import io.massifdb.planner.piece.FirstRows;
import io.massifdb.planner.piece.Piece;
import io.massifdb.planner.piece.RowGoals;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.planner.plan.OutputColumn;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.SetOperation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Minus;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Union;
import org.jspecify.annotations.Nullable;

/// Translates UNION, INTERSECT and EXCEPT. Conditions go into each input if they treat equal rows
/// alike. UNION ALL compares no rows, so it passes on all conditions, and an order and a limit too.
record SetOperations(RelTranslator translator, SetOp operation) {
  /// Limits the tree size, because each level of nested unions inspects everything below it, which
  /// is quadratic.
  private static final int NODES_MAX = 256;

  Piece translate(SortedSet<Integer> needed, List<Expression> conditions) {
    List<Expression> pushed = new ArrayList<>();
    List<Expression> above = new ArrayList<>();
    for (Expression condition : conditions) {
      (isUnionAll() || EqualValues.treatsAlike(condition) ? pushed : above).add(condition);
    }
    return combined(needed, pushed, null).filtered(above);
  }

  /// The first rows of a UNION ALL are among the first of each input.
  Piece first(SortedSet<Integer> needed, List<Expression> conditions, FirstRows first) {
    if (!first.isRepeatable()
        || Each.any(conditions, ExpressionTree::isVolatile)
        || !Each.all(operation.getInputs(), input -> ordersAlike(input, first))
        || !Trees.isSmall(operation, NODES_MAX)
        || Volatility.isVolatile(operation)
        || Trees.locks(operation)) {
      return first.of(translate(needed, conditions));
    }
    boolean merges =
        first.isOverPlainColumns() && operation.getInputs().size() <= RowGoals.MERGED_INPUTS_MAX;
    if (first.limit() != null || first.keys().isEmpty()) {
      Piece some = combined(needed, conditions, first.fromStart());
      return merges ? first.limited(merged(some, first)) : first.of(some);
    }
    RowGoals.Choice choice = translator.goals().choose(translate(needed, conditions), first);
    if (merges && choice.isOpen()) {
      choice.offer(merged(combined(needed, conditions, first), first), first.keys().size());
    }
    return choice.best();
  }

  private boolean isUnionAll() {
    return operation instanceof Union && operation.all;
  }

  private boolean ordersAlike(RelNode input, FirstRows first) {
    List<SqlType> own = RelTypes.types(input);
    List<SqlType> common = RelTypes.types(operation);
    return Each.all(
        first.columns(),
        it ->
            own.get(it).sameKind(common.get(it))
                && Objects.equals(own.get(it).collation(), common.get(it).collation()));
  }

  private static Piece merged(Piece union, FirstRows first) {
    PhysicalPlan plan =
        new SetOperation(
            union.plan().columns(),
            SetOperation.Kind.UNION,
            true,
            union.plan().children(),
            first.map(union::map).sortKeys());
    return new Piece(plan, union.positions(), union.rows());
  }

  /// @param ofEach the first rows wanted from each input; null = all rows
  private Piece combined(
      SortedSet<Integer> needed, List<Expression> conditions, @Nullable FirstRows ofEach) {
    SetOperation.Kind kind =
        switch (operation) {
          case Union _ -> SetOperation.Kind.UNION;
          case Intersect _ -> SetOperation.Kind.INTERSECT;
          case Minus _ -> SetOperation.Kind.EXCEPT;
          default ->
              throw new SqlException(
                  SqlState.FEATURE_NOT_SUPPORTED, "set operation " + operation.kind);
        };
    boolean narrow = isUnionAll() && !needed.isEmpty();
    List<Integer> carried = narrow ? List.copyOf(needed) : RelTranslator.all(operation);
    List<String> names = Each.map(carried, i -> operation.getRowType().getFieldNames().get(i));
    List<SqlType> all = RelTypes.types(operation);
    List<SqlType> types = Each.map(carried, all::get);
    List<PhysicalPlan> inputs = new ArrayList<>();
    double rows = 0;
    for (RelNode input : operation.getInputs()) {
      SortedSet<Integer> own = new TreeSet<>(carried);
      Piece some =
          ofEach == null
              ? translator.translate(input, own, conditions)
              : translator.exchanged(translator.first(input, own, conditions, ofEach));
      Piece piece = some.exactly(carried, names, types);
      inputs.add(piece.plan());
      rows += kind == SetOperation.Kind.EXCEPT && inputs.size() > 1 ? 0 : piece.rows();
    }
    PhysicalPlan plan = inputs.getFirst();
    List<OutputColumn> columns = inputs.getFirst().columns();
    if (kind == SetOperation.Kind.UNION) {
      plan = new SetOperation(columns, kind, operation.all, inputs);
    } else {
      for (PhysicalPlan other : inputs.subList(1, inputs.size())) {
        plan = new SetOperation(columns, kind, operation.all, List.of(plan, other));
      }
    }
    int[] positions = new int[all.size()];
    Arrays.fill(positions, Piece.ABSENT);
    for (int i = 0; i < carried.size(); i++) {
      positions[carried.get(i)] = i;
    }
    return new Piece(plan, positions, Math.max(1, rows));
  }
}
