package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Handles the keys in the direct arguments of one aggregate, as in `rank(k) WITHIN GROUP (...)`
/// under `ROLLUP (k)`. An aggregate sees its rows, in which no key is NULL for being omitted. So it
/// is computed for each combination of omitted keys, and GROUPING chooses among the results.
final class DirectKeys {
  private final Scope scope;
  private final Binding binding;
  private final List<Aggregation.Key> keys;
  private final Function<RexNode, @Nullable Integer> numbers;

  /// @param numbers gives the number of the key that an expression repeats
  DirectKeys(
      Scope scope, List<Aggregation.Key> keys, Function<RexNode, @Nullable Integer> numbers) {
    this.scope = scope;
    this.binding = scope.binding();
    this.keys = keys;
    this.numbers = numbers;
  }

  /// Returns the aggregate's value over the groups.
  RexNode bySet(Column aggregate, QueryLevel.DirectArguments direct, List<ImmutableBitSet> sets) {
    Omitting none = new Omitting(ImmutableBitSet.of());
    direct.values().forEach(it -> it.accept(none));
    ImmutableBitSet read = none.seen.build();
    List<RexNode> branches = new ArrayList<>();
    for (ImmutableBitSet omitted : sets.stream().map(read::except).distinct().toList()) {
      if (!omitted.isEmpty()) {
        List<RexNode> values = Each.map(direct.values(), it -> it.accept(new Omitting(omitted)));
        branches.add(omits(read, omitted));
        branches.add(register(direct.use().apply(values), aggregate.name(), aggregate.type()));
      }
    }
    if (branches.isEmpty()) {
      return aggregate.read();
    }
    branches.add(aggregate.read());
    return binding.rex().makeCall(aggregate.type(), SqlStdOperatorTable.CASE, branches);
  }

  /// The condition that a row's grouping set omits just these of the keys that are read.
  private RexNode omits(ImmutableBitSet read, ImmutableBitSet omitted) {
    List<RexNode> tests = new ArrayList<>();
    for (int key : read) {
      RexNode grouping =
          register(
              new QueryLevel.AggregateUse(
                  Operators.GROUPING, false, List.of(keys.get(key).value()), List.of(), null),
              "grouping",
              binding.types().type(SqlType.INT4, false));
      RexNode wanted = binding.integer(omitted.get(key) ? 1 : 0, SqlType.INT4);
      tests.add(
          binding.call(SqlType.BOOLEAN, SqlStdOperatorTable.EQUALS, List.of(grouping, wanted)));
    }
    return tests.size() == 1
        ? tests.getFirst()
        : binding.call(SqlType.BOOLEAN, SqlStdOperatorTable.AND, tests);
  }

  private RexNode register(QueryLevel.AggregateUse use, String name, RelDataType type) {
    return scope
        .level()
        .aggregates()
        .computeIfAbsent(use, _ -> scope.column(Column.Kind.AGGREGATE, name, type))
        .read();
  }

  /// Replaces the omitted keys with NULL, and notes all keys that it meets.
  private final class Omitting extends ColumnRewriter {
    private final ImmutableBitSet omitted;
    private final ImmutableBitSet.Builder seen = ImmutableBitSet.builder();

    Omitting(ImmutableBitSet omitted) {
      this.omitted = omitted;
    }

    @Override
    public RexNode visitCall(RexCall call) {
      RexNode key = isInSubQuery() && Column.referenceIn(call) == null ? null : asKey(call);
      return key == null ? super.visitCall(call) : key;
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery query) {
      RexNode key = isInSubQuery() ? null : asKey(query);
      return key == null ? super.visitSubQuery(query) : key;
    }

    private @Nullable RexNode asKey(RexNode node) {
      Integer number = numbers.apply(node);
      if (number == null) {
        return null;
      }
      seen.set(number);
      return omitted.get(number) ? binding.rex().makeNullLiteral(node.getType()) : node;
    }

    @Override
    protected RexNode replace(RexCall node, Column.Reference reference) {
      return node;
    }
  }
}
