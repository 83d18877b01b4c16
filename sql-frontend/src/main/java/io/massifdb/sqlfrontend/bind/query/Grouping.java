package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.expression.SortKeys;
import io.massifdb.sqlfrontend.bind.expression.SystemColumns;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.VirtualValue;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// The keys and aggregates of a grouped SELECT. Pass every expression over the groups through
/// [#above], which may add keys, before [#apply] builds the node.
final class Grouping {
  private final Scope scope;
  private final Binding binding;
  private final TargetList targets;

  /// A key that is a column keeps that column above the grouping.
  private final List<Aggregation.Key> keys = new ArrayList<>();

  /// The numbers of the keys that GROUP BY has named as results, by the places of those.
  private final Map<Integer, Integer> results = new HashMap<>();

  /// The keys that have a sub-query, by their [ComparableForm].
  private final Map<RexNode, RexNode> queries = new HashMap<>();

  /// The first key with each value.
  private final Map<RexNode, Integer> numbers = new HashMap<>();

  private final Set<Column> grouped = new HashSet<>();
  private final boolean hasSets;
  private List<ImmutableBitSet> sets;

  Grouping(QueryBody.Select select, TargetList targets, Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
    this.targets = targets;
    this.hasSets = GroupingSets.areIn(select.groupBy());
    List<ImmutableBitSet> all = new GroupingSets(this::key).expand(select.groupBy());
    this.sets = select.distinctSets() ? all.stream().distinct().toList() : all;
  }

  List<RexNode> keys() {
    return Each.map(keys, Aggregation.Key::value);
  }

  /// A bare name means a column of FROM rather than a result.
  private int key(Expr key) {
    boolean ofFrom =
        key instanceof Expr.ColumnRef name
            && (!scope.names().find(scope.names().columns(), name.parts().getLast()).isEmpty()
                || (scope.isNewText() && SystemColumns.isAmong(scope.names(), name)));
    int result = ofFrom ? -1 : targets.result(key, "GROUP BY");
    if (result < 0) {
      ExpressionBinder expressions = new ExpressionBinder(scope.in(Clause.GROUP_BY));
      RexNode value = expressions.coercion().resolveUnknown(expressions.bind(key));
      // An expression means the first result that repeats it.
      int place = hasSets ? targets.values().indexOf(value) : -1;
      return place < 0 ? add(value) : addResult(place, value);
    }
    RexNode value = targets.settle(result);
    for (Column.Reference reference : ColumnRewriter.references(value)) {
      if (isOwn(reference.column())) {
        Clause.GROUP_BY.require(reference.column().kind(), reference.position());
      }
    }
    return addResult(result, value);
  }

  /// Two results with equal values are two keys: a grouping set may have one without the other, and
  /// a volatile value is computed for each.
  private int addResult(int place, RexNode value) {
    return results.computeIfAbsent(
        place,
        _ -> {
          int number = add(value);
          return results.containsValue(number)
                  && (hasSets || ExpressionSummary.of(value).isVolatile())
              ? append(value, scope.column("$f" + keys.size(), value.getType()))
              : number;
        });
  }

  private boolean isOwn(Column column) {
    return column.depth() == scope.level().depth();
  }

  /// The column of the key that the expression repeats; null if it repeats none.
  private @Nullable Column keyColumn(RexNode expression) {
    Integer number = keyNumber(expression);
    return number == null ? null : keys.get(number).column();
  }

  private @Nullable Integer keyNumber(RexNode expression) {
    return numbers.get(
        queries.isEmpty()
            ? expression
            : queries.getOrDefault(ComparableForm.of(expression, binding), expression));
  }

  private int add(RexNode given) {
    RexNode key =
        ExpressionSummary.of(given).hasSubQuery()
            ? queries.computeIfAbsent(ComparableForm.of(given, binding), _ -> given)
            : given;
    SortKeys.requireEquality(TypeFactory.sqlType(key.getType()));
    return number(key);
  }

  private int number(RexNode key) {
    return numbers.computeIfAbsent(
        key,
        _ -> {
          Column.Reference plain = Column.referenceIn(key);
          Column column =
              plain != null && isOwn(plain.column())
                  ? plain.column()
                  : scope.column("$f" + keys.size(), key.getType());
          return append(key, column);
        });
  }

  private int append(RexNode key, Column column) {
    if (hasSets) {
      column.makeNullable();
    }
    keys.add(new Aggregation.Key(key, column));
    grouped.add(column);
    return keys.size() - 1;
  }

  /// Rewrites the results as expressions over the groups.
  void liftTargets() {
    targets.replaceAll((place, value) -> {
      Integer number = results.get(place);
      return number == null ? above(value) : keys.get(number).column().read();
    });
  }

  /// The expression over the groups.
  ///
  /// @throws SqlException 42803 when it reads a column that they lack
  RexNode above(RexNode expression) {
    Column whole = keyColumn(expression);
    return whole != null && !expression.isAlwaysTrue()
        ? whole.read()
        : expression.accept(new Above());
  }

  private final class Above extends ColumnRewriter {
    @Override
    @SuppressWarnings("ReferenceEquality") // an unchanged call is the same object
    public RexNode visitCall(RexCall call) {
      VirtualValue virtual = call.getOperator() instanceof VirtualValue it ? it : null;
      Column key = isInSubQuery() && virtual == null ? null : keyColumn(call);
      if (key != null) {
        return key.read();
      }
      if (virtual != null && isOwn(virtual.anchor())) {
        requireDependent(virtual, isInSubQuery());
      }
      RexNode visited = super.visitCall(call);
      return visited == call ? call : widened(visited);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // an unchanged call is the same object
    public RexNode visitSubQuery(RexSubQuery query) {
      Column key = isInSubQuery() ? null : keyColumn(query);
      if (key != null) {
        return key.read();
      }
      RexNode visited = super.visitSubQuery(query);
      return visited == query || query.getOperands().isEmpty() ? visited : widened(visited);
    }

    /// Makes the expression nullable: a key is NULL in the grouping sets that omit it.
    private RexNode widened(RexNode node) {
      return hasSets && node instanceof RexCall call && !isInSubQuery()
          ? call.clone(
              binding.types().createTypeWithNullability(call.getType(), true), call.operands)
          : node;
    }

    @Override
    protected RexNode replace(RexCall node, Column.Reference reference) {
      Column column = reference.column();
      if (isOwn(column) && column.kind() == Column.Kind.PLAIN && !grouped.contains(column)) {
        addDependent(reference, isInSubQuery());
      }
      QueryLevel.DirectArguments direct = scope.level().directArguments().get(column);
      return direct == null || !hasSets
          ? node
          : new DirectKeys(scope, keys, Grouping.this::keyNumber).bySet(column, direct, sets);
    }
  }

  /// Columns that depend on a grouped primary key may be selected; they join the keys.
  private void addDependent(Column.Reference reference, boolean inSubQuery) {
    Column column = reference.column();
    RangeEntry entry = entryOf(column);
    if (entry != null && isGroupedByKey(entry)) {
      // A group has one value of the column, so its type needs no equality.
      int number = number(column.read());
      sets = sets.stream().map(set -> set.set(number)).toList();
      return;
    }
    String name = entry == null ? column.name() : entry.name() + "." + nameIn(entry, column);
    throw ungrouped(name, reference.position(), inSubQuery);
  }

  /// A virtual column does not count as grouped just because its inputs are.
  private void requireDependent(VirtualValue value, boolean inSubQuery) {
    RangeEntry entry = entryOf(value.anchor());
    if (entry == null || !isGroupedByKey(entry)) {
      String qualifier = entry == null ? "" : entry.name() + ".";
      throw ungrouped(qualifier + value.column(), value.position(), inSubQuery);
    }
  }

  private @Nullable RangeEntry entryOf(Column column) {
    return scope.level().entries().stream()
        .filter(it -> it.columns().contains(column))
        .findFirst()
        .orElse(null);
  }

  private static SqlException ungrouped(String name, int position, boolean inSubQuery) {
    return Errors.at(
        position,
        SqlState.GROUPING_ERROR,
        inSubQuery
            ? "subquery uses ungrouped column \"" + name + "\" from outer query"
            : "column \"%s\" must appear in the GROUP BY clause or be used in an aggregate function"
                .formatted(name));
  }

  private static String nameIn(RangeEntry entry, Column column) {
    return entry.attributes().stream()
        .filter(it -> it.read(0).equals(column.read()))
        .map(Attribute::name)
        .findFirst()
        .orElse(column.name());
  }

  private boolean isGroupedByKey(RangeEntry entry) {
    TableDescriptor table = entry.table();
    if (table == null) {
      return areGrouped(systemKey(entry));
    }
    IndexDescriptor key = table.primaryKey().filter(it -> !it.isDeferrableKey()).orElse(null);
    if (key == null
        || !areGrouped(
            Each.map(
                key.columnIds(),
                id -> entry.columns().get(table.publicColumns().indexOf(table.column(id)))))) {
      return false;
    }
    scope.binding().resolutions().noteRequiredKey(key.oid());
    return true;
  }

  /// Empty unless the entry is a system table with a primary key.
  private List<Column> systemKey(RangeEntry entry) {
    RangeEntry.Stored stored = entry.relation();
    SystemRelation table = stored == null ? null : stored.system();
    if (table == null) {
      return List.of();
    }
    return Each.map(table.key(), name -> entry.columns().get(table.rowType().indexOf(name)));
  }

  /// Whether there are such columns, and every grouping set has them all.
  private boolean areGrouped(List<Column> key) {
    return !key.isEmpty()
        && Each.all(
            key,
            column -> {
              Integer number = numbers.get(column.read());
              return number != null && Each.all(sets, set -> set.get(number));
            });
  }

  Rows apply(Rows input) {
    return new Aggregation(scope, keys, sets).apply(input);
  }
}
