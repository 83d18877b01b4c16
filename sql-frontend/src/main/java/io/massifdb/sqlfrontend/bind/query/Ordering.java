package io.massifdb.sqlfrontend.bind.query;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.Coercion;
import io.massifdb.sqlfrontend.bind.expression.Comparisons;
import io.massifdb.sqlfrontend.bind.expression.DatabaseOrder;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.SortKeys;
import io.massifdb.sqlfrontend.bind.expression.Windows;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.SortItem;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// DISTINCT, ORDER BY, OFFSET and LIMIT of one query. The constructor binds them; [#apply] builds
/// their nodes once the rows are there.
final class Ordering {
  private final Scope scope;
  private final Binding binding;
  private final TargetList targets;
  private final boolean distinct;
  private final boolean withTies;

  /// Keyed by position in the target list.
  private final Map<Integer, SortItem> order = new LinkedHashMap<>();

  /// The keys of `order` that sort by another collation than their type has.
  private final Map<Integer, SqlType> sortTypes = new LinkedHashMap<>();

  private final Set<Integer> distinctOn = new LinkedHashSet<>();
  private final @Nullable RexNode offset;
  private final @Nullable RexNode limit;

  Ordering(
      QueryExpr query, boolean distinct, List<Expr> distinctKeys, TargetList targets, Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
    this.targets = targets;
    this.distinct = distinct;
    this.withTies = query.withTies();
    for (SortItem item : query.order()) {
      int place = key(item.key(), "ORDER BY");
      if (distinct && place >= targets.shown()) {
        throw Errors.at(
            Trees.start(item.key()),
            SqlState.INVALID_COLUMN_REFERENCE,
            "for SELECT DISTINCT, ORDER BY expressions must appear in select list");
      }
      order.putIfAbsent(place, item);
      Output output = targets.all().get(place);
      DatabaseOrder locale = new DatabaseOrder(binding);
      if (output.value().fields() != null) {
        targets.all().set(place, output.with(locale.sortKey(output.value())));
      } else {
        SqlType type = locale.sortType(output.value());
        if (type != null) {
          sortTypes.put(place, type);
        }
      }
    }
    distinctKeys.forEach(key -> distinctOn.add(key(key, "DISTINCT ON")));
    requireKeysFirst(distinctKeys);
    for (int i = 0; distinct && i < targets.shown(); i++) {
      SortKeys.requireEquality(TypeFactory.sqlType(targets.settle(i).getType()));
    }
    this.offset = count(query.offset(), Clause.OFFSET);
    this.limit = count(query.limit(), Clause.LIMIT);
    if (withTies && limit == null) {
      throw new SqlException(
          new SqlState("2201W"), "row count cannot be null in FETCH FIRST ... WITH TIES clause");
    }
  }

  private int key(Expr key, String clause) {
    int place = targets.place(key, scope, clause);
    var _ = targets.settle(place);
    return place;
  }

  /// Nothing else may come before a key of DISTINCT ON in the order.
  private void requireKeysFirst(List<Expr> keys) {
    Set<Integer> open = new HashSet<>(distinctOn);
    for (int place : order.keySet()) {
      if (!open.remove(place) && !open.isEmpty() && !binding.isLenient()) {
        throw Errors.at(
            Trees.start(keys.getFirst()),
            SqlState.INVALID_COLUMN_REFERENCE,
            "SELECT DISTINCT ON expressions must match initial ORDER BY expressions");
      }
    }
  }

  /// Null for no limit.
  private @Nullable RexNode count(@Nullable Expr written, Clause clause) {
    if (written == null) {
      return null;
    }
    Value value = new ExpressionBinder(scope.in(clause)).bind(written);
    for (Column.Reference reference : ColumnRewriter.references(value.rex())) {
      if (reference.column().depth() == scope.level().depth()) {
        throw Errors.at(
            reference.position(),
            SqlState.INVALID_COLUMN_REFERENCE,
            "argument of " + clause + " must not contain variables");
      }
    }
    if (RexLiteral.isNullLiteral(value.rex())) {
      return null;
    }
    // Calcite reads a literal or a parameter as it is; a negative number is the executor's error.
    boolean plain =
        value.rex() instanceof RexLiteral literal
            ? value.type().equals(SqlType.INT4) && RexLiteral.intValue(literal) >= 0
            : value.rex() instanceof RexDynamicParam && value.type().kind().category() == 'N';
    return plain
        ? value.rex()
        : new Coercion(binding).argument(value, SqlType.INT8, clause.toString());
  }

  /// As in PostgreSQL, DISTINCT ON with ORDER BY chooses its rows before set-returning functions
  /// multiply them, unless a key reads such a function.
  Rows beforeSets(Rows input) {
    if (distinctOn.isEmpty() || order.isEmpty()) {
      return input;
    }
    Set<Integer> places = new LinkedHashSet<>(order.keySet());
    places.addAll(distinctOn);
    Map<RexNode, Column> keys = new LinkedHashMap<>();
    for (int place : places) {
      RexNode key = targets.settle(place);
      if (Each.any(ColumnRewriter.references(key), it -> it.column().kind() == Column.Kind.SET)) {
        return input;
      }
      keys.computeIfAbsent(key, _ -> scope.column("key", key.getType()));
    }
    Map<Column, RexNode> computed = new LinkedHashMap<>();
    keys.forEach((key, column) -> computed.put(column, key));
    targets.replaceAll((_, it) -> keys.containsKey(it) ? keys.get(it).read() : it);
    Rows chosen = firstOfEach(input.extend(computed), targets.values());
    distinctOn.clear();
    return chosen;
  }

  /// @param values of the targets, over the rows
  private Rows firstOfEach(Rows rows, List<RexNode> values) {
    return ranked(
        rows,
        values,
        SqlStdOperatorTable.ROW_NUMBER,
        Each.map(distinctOn, values::get),
        "=",
        binding.integer(1, SqlType.INT4));
  }

  OpenQuery apply(Rows input) {
    List<Output> all = targets.all();
    if (!distinct && distinctOn.isEmpty() && order.isEmpty() && offset == null && limit == null) {
      return new OpenQuery(scope, input, all);
    }
    List<RexNode> values = targets.values();
    Rows rows = scope.rows(input.project(values, Each.map(all, Output::name)));
    List<Column> columns = rows.columns();
    if (distinct) {
      ImmutableBitSet keys = ImmutableBitSet.range(columns.size());
      rows = rows.over(LogicalAggregate.create(rows.node(), List.of(), keys, null, List.of()));
    }
    if (!distinctOn.isEmpty()) {
      rows = firstOfEach(rows, rows.readAll());
    }
    List<Output> results = new ArrayList<>();
    for (Output output : all.subList(0, targets.shown())) {
      // An untyped constant that is not a key may still get its type from the query's consumer.
      Value column = output.value().as(columns.get(results.size()).read());
      results.add(output.value().isUntypedConstant() ? output : output.with(column));
    }
    return new OpenQuery(scope, sorted(rows), results);
  }

  private List<RexFieldCollation> keys(List<RexNode> values) {
    List<RexFieldCollation> keys = new ArrayList<>();
    order.forEach((place, item) -> keys.add(SortKeys.of(sortKey(place, values.get(place)), item)));
    return keys;
  }

  private RexNode sortKey(int place, RexNode value) {
    SqlType type = sortTypes.get(place);
    return type == null ? value : new Coercion(binding).implicit(Value.of(value), type);
  }

  /// Keeps the rows whose rank within their partition satisfies `comparison` with `last`.
  private Rows ranked(
      Rows rows,
      List<RexNode> values,
      SqlAggFunction numbering,
      List<RexNode> partition,
      String comparison,
      RexNode last) {
    Column number = scope.column("number", binding.types().type(SqlType.INT8, false));
    RexNode over =
        new Windows(scope).over(numbering, List.of(), number.type(), partition, keys(values));
    return rows.extend(Map.of(number, over))
        .filter(
            new Comparisons(binding)
                .binary(comparison, Value.of(number.read()), Value.of(last), 0));
  }

  private Rows sorted(Rows input) {
    if (order.isEmpty() && offset == null && limit == null) {
      return input;
    }
    // A sort takes no sub-query: those are computed in a row for which it runs.
    Map<Column, RexNode> queried = new LinkedHashMap<>();
    RexNode skipped = withoutQuery(offset, queried);
    RexNode taken = withoutQuery(limit, queried);
    Rows rows = input;
    if (withTies) {
      RexNode last = requireNonNull(taken);
      if (skipped != null) {
        last = new Comparisons(binding).binary("+", Value.of(last), Value.of(skipped), 0);
      }
      rows = ranked(rows, rows.readAll(), SqlStdOperatorTable.RANK, List.of(), "<=", last);
      taken = null;
    }
    List<RelFieldCollation> collation = new ArrayList<>();
    for (Map.Entry<Integer, SortItem> key : order.entrySet()) {
      int place = key.getKey();
      RexNode column = sortKey(place, rows.columns().get(place).read());
      if (sortTypes.containsKey(place)) {
        place = rows.columns().size();
        rows = rows.extend(Map.of(scope.column("key", column.getType()), column));
      }
      collation.add(SortKeys.at(place, SortKeys.of(column, key.getValue())));
    }
    rows = rows.over(LogicalSort.create(rows.node(), RelCollations.of(collation), skipped, taken));
    return queried.isEmpty()
        ? rows
        : Rows.one(scope).extend(queried).lateral(rows, JoinRelType.INNER);
  }

  private @Nullable RexNode withoutQuery(@Nullable RexNode count, Map<Column, RexNode> queried) {
    if (count == null || !ExpressionSummary.of(count).hasSubQuery()) {
      return count;
    }
    Column column = scope.column("count", count.getType());
    queried.put(column, count);
    return column.read();
  }
}
