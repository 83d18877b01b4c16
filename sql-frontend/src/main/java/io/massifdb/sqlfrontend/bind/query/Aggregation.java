package io.massifdb.sqlfrontend.bind.query;

import com.google.common.collect.ImmutableList;
import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.bind.expression.SortKeys;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// Builds the node of a grouping, over a projection of its keys and of its aggregates' arguments.
final class Aggregation {
  /// @param column holds the value above the grouping
  record Key(RexNode value, Column column) {}

  private final Scope scope;
  private final Binding binding;
  private final List<Key> keys;
  private final Map<ImmutableBitSet, Integer> counts = new TreeMap<>(ImmutableBitSet.ORDERING);
  private final List<RexNode> inputs = new ArrayList<>();
  private final Map<RexNode, Integer> places = new HashMap<>();

  private final Set<String> taken = new HashSet<>();
  private int duplicates;

  /// @param sets of the keys' numbers; one may come several times
  Aggregation(Scope scope, List<Key> keys, List<ImmutableBitSet> sets) {
    this.scope = scope;
    this.binding = scope.binding();
    this.keys = keys;
    sets.forEach(set -> counts.merge(set, 1, Integer::sum));
    for (Key key : keys) {
      // Equal keys each have a field, because a set may omit one and keep the other.
      places.putIfAbsent(key.value(), inputs.size());
      inputs.add(key.value());
    }
  }

  private int place(RexNode input) {
    return places.computeIfAbsent(
        input,
        _ -> {
          inputs.add(input);
          return inputs.size() - 1;
        });
  }

  Rows apply(Rows input) {
    Map<QueryLevel.AggregateUse, Column> uses = scope.level().aggregates();
    Column mark = counts.size() > 1 && repeats() > 1 ? mark() : null;
    if (keys.isEmpty() && uses.isEmpty()) {
      // Calcite requires at least one field.
      var _ = use(SqlStdOperatorTable.COUNT, List.of(), SqlType.INT8);
    }
    List<Column> columns = new ArrayList<>(Each.map(keys, Key::column));
    List<AggregateCall> calls = new ArrayList<>();
    uses.forEach((use, column) -> {
      int before = inputs.size();
      calls.add(call(use, column));
      // The next aggregate computes a volatile argument again.
      inputs.subList(before, inputs.size()).stream()
          .filter(it -> ExpressionSummary.of(it).isVolatile())
          .forEach(places::remove);
      columns.add(column);
    });
    List<String> names = new ArrayList<>();
    for (RexNode value : inputs) {
      Column.Reference plain = Column.referenceIn(value);
      names.add(plain == null ? "$f" + names.size() : plain.column().name());
    }
    RelNode groups =
        LogicalAggregate.create(
            inputs.isEmpty() ? input.node() : input.project(inputs, names),
            List.of(),
            ImmutableBitSet.range(keys.size()),
            List.copyOf(counts.keySet()),
            calls);
    Rows rows = new Rows(groups, columns);
    return repeats() > 1 ? repeated(rows, mark) : rows;
  }

  /// The number of the first key whose column or value an argument of GROUPING repeats.
  private int key(RexNode argument) {
    RexNode wanted = ComparableForm.of(argument, binding);
    return IntStream.range(0, keys.size())
        .filter(it ->
            keys.get(it).column().read().equals(argument)
                || ComparableForm.of(keys.get(it).value(), binding).equals(wanted))
        .findFirst()
        .orElseThrow(() ->
            new SqlException(
                SqlState.GROUPING_ERROR,
                "arguments to GROUPING must be grouping expressions of the associated query"
                    + " level"));
  }

  private AggregateCall call(QueryLevel.AggregateUse use, Column column) {
    List<Integer> arguments =
        Each.map(
            use.arguments(), it -> use.function().equals(Operators.GROUPING) ? key(it) : place(it));
    Map<Integer, RelFieldCollation> order = new LinkedHashMap<>();
    use.order()
        .forEach(key -> order.putIfAbsent(place(key.left), SortKeys.at(place(key.left), key)));
    RexNode filter = use.filter();
    return AggregateCall.create(
        use.function(),
        use.distinct(),
        /* approximate= */ false,
        /* ignoreNulls= */ false,
        List.of(),
        arguments,
        filter == null ? -1 : place(binding.test(SqlStdOperatorTable.IS_TRUE, filter)),
        null,
        RelCollations.of(List.copyOf(order.values())),
        column.type(),
        name(column));
  }

  /// Calcite would make equal names differ by counting up from 1 for each.
  private String name(Column column) {
    return taken.add(column.name()) ? column.name() : column.name() + "_" + duplicates++;
  }

  private int repeats() {
    return Collections.max(counts.values());
  }

  private Column use(SqlAggFunction function, List<RexNode> arguments, SqlType type) {
    return scope
        .level()
        .aggregates()
        .computeIfAbsent(
            new QueryLevel.AggregateUse(function, false, arguments, List.of(), null),
            _ -> scope.column(Column.Kind.AGGREGATE, "mark", binding.types().type(type, false)));
  }

  /// Adds a GROUPING column that identifies each row's grouping set.
  private Column mark() {
    if (keys.size() > Limits.GROUPING_ARGUMENTS) {
      throw new SqlException(
          SqlState.STATEMENT_TOO_COMPLEX,
          "repeated grouping sets can have at most " + Limits.GROUPING_ARGUMENTS + " keys");
    }
    return use(Operators.GROUPING, Each.map(keys, it -> it.column().read()), SqlType.INT4);
  }

  /// Calcite takes each set once. The groups of one that is written several times are joined with
  /// as many copies of its mark.
  private Rows repeated(Rows groups, @Nullable Column mark) {
    ImmutableList.Builder<ImmutableList<RexLiteral>> copies = ImmutableList.builder();
    counts.forEach((set, count) -> {
      int absent = 0;
      for (int key = 0; key < keys.size(); key++) {
        absent = absent << 1 | (set.get(key) ? 0 : 1);
      }
      RexLiteral value = (RexLiteral) binding.integer(absent, SqlType.INT4);
      copies.addAll(Collections.nCopies(count, ImmutableList.of(value)));
    });
    RelDataType row = binding.types().row(List.of("copy"), List.of(SqlType.INT4));
    Rows marks = scope.rows(Rows.values(binding, row, copies.build()));
    RexNode same =
        mark == null
            ? binding.rex().makeLiteral(true)
            : binding.call(
                SqlType.BOOLEAN,
                SqlStdOperatorTable.EQUALS,
                List.of(mark.read(), marks.columns().getFirst().read()));
    return groups.join(marks, same, JoinRelType.INNER);
  }
}
