package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.MergeChoice;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.query.TablePolicies;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// Binds MERGE. Its first step is the join of source and target, with the number of the clause that
/// each row goes to and the values that the clause gives; then each clause is an ordinary INSERT,
/// UPDATE or DELETE over the rows with its number.
///
/// ```
/// rows   SELECT old row, action, values of clause 1, values of clause 2 ...
///        FROM source LEFT JOIN target ON condition   (RIGHT or FULL with BY SOURCE)
/// clause UPDATE target FROM rows WHERE action = 1; INSERT ... FROM rows WHERE action = -2; ...
/// ```
///
/// Clauses of rows of the target have positive numbers, the others negative ones: 0 is nothing.
final class MergeBinder {
  /// A clause that does something.
  ///
  /// @param columnIds that its values are for
  private record Action(
      int number, Statement.MergeAction kind, List<Integer> columnIds, List<RexNode> values) {
    /// The clauses that free unique keys run before those that take them.
    int rank() {
      return kind instanceof Statement.MergeAction.Delete ? 0 : number > 0 ? 1 : 2;
    }
  }

  private final Statement.Merge merge;
  private final Scope scope;
  private final Binding binding;
  private final DmlTarget target;
  private final TableDescriptor table;
  private final Column action;
  private final Map<Column, RexNode> queried = new LinkedHashMap<>();
  private final List<Action> actions = new ArrayList<>();
  private final MergeJoin join;
  private final List<Column> oldRow;
  private final @Nullable MergeReturning returning;

  MergeBinder(Statement.Merge merge, Scope scope) {
    this.merge = merge;
    this.scope = scope;
    this.binding = scope.binding();
    this.target = new DmlTarget(merge, scope);
    this.table = target.table();
    if (merge.returning().isEmpty()) {
      target.policies().noteInsertsUnread();
    }
    this.action = scope.column("action", binding.types().type(SqlType.INT4, false));
    this.join = new MergeJoin(merge, target, scope);
    this.oldRow = join.oldRow().row().stored();
    // RETURNING comes before the clauses, whose policies depend on whether it reads the target.
    this.returning =
        merge.returning().isEmpty() ? null : new MergeReturning(merge, target, join, action, scope);
  }

  BoundStatement bind() {
    Rows chosen = join.rows().extend(Map.of(action, join.choose(this::clauses)));
    target.policies().complete();
    actions.sort(Comparator.comparingInt(Action::rank));
    List<RexNode> values = new ArrayList<>(Each.map(oldRow, Column::read));
    values.add(action.read());
    actions.forEach(each -> each.values().forEach(it -> values.add(onlyFor(each.number(), it))));
    returned().forEach(it -> values.add(it.read()));
    // The triggers of a view lock what they change.
    Rows locked = table.isView() ? chosen : chosen.over(new MergeChoice(chosen.node()));
    BoundQuery rows = UpdateBinder.query(locked.extend(queried), values);
    String name = binding.stepName("merge");
    List<BoundStatement.Step> steps = new ArrayList<>();
    steps.add(new BoundStatement.Step(name, new BoundStatement.Select(rows), once()));
    for (BoundStatement change : changes(name, rows.columns())) {
      steps.add(new BoundStatement.Step(name + "." + steps.size(), change, null));
    }
    if (returning != null) {
      return returning.around(steps);
    }
    BoundStatement last = steps.removeLast().statement();
    return new BoundStatement.WithSteps(steps, last, BoundStatement.Outcome.MERGE);
  }

  /// The columns of the join that RETURNING reads.
  private List<Column> returned() {
    return returning == null ? List.of() : returning.joined();
  }

  /// As in PostgreSQL, the triggers of a view may get one row several times.
  private BoundStatement.@Nullable Once once() {
    if (table.isView()) {
      return null;
    }
    return new BoundStatement.Once(
        oldRow.size(),
        table.hasLeaves()
            ? PartitionTree.identity(
                table, PartitionTree.leaves(binding.context().catalog(), table))
            : target.keyPlaces());
  }

  /// The number of the clause at this place.
  static int number(Statement.Merge merge, int place) {
    boolean hasTarget = merge.clauses().get(place).match() != Statement.MergeMatch.SOURCE_ONLY;
    return hasTarget ? place + 1 : -place - 1;
  }

  private RexNode choose(List<RexNode> alternatives) {
    return alternatives.size() == 1
        ? alternatives.getFirst()
        : binding.call(SqlType.INT4, false, SqlStdOperatorTable.CASE, alternatives);
  }

  /// Evaluates the value only for the rows of the given clause.
  private RexNode onlyFor(int number, RexNode value) {
    SqlType type = TypeFactory.sqlType(value.getType());
    return binding.call(
        type,
        SqlStdOperatorTable.CASE,
        List.of(is(action, number, binding), value, binding.nullOf(type)));
  }

  static RexNode is(Column action, int number, Binding binding) {
    return binding.call(
        SqlType.BOOLEAN,
        SqlStdOperatorTable.EQUALS,
        List.of(action.read(), binding.integer(number, SqlType.INT4)));
  }

  /// The number of the first clause whose condition is true.
  private RexNode clauses(Statement.MergeMatch match) {
    Scope inside = scope.seeing(join.names(match));
    List<RexNode> alternatives = new ArrayList<>();
    for (int i = 0; i < merge.clauses().size(); i++) {
      Statement.MergeClause clause = merge.clauses().get(i);
      if (clause.match() == match) {
        Expr condition = clause.condition();
        if (condition != null) {
          alternatives.add(
              new ExpressionBinder(inside.in(Clause.MERGE_WHEN)).condition(condition, "WHEN"));
        }
        int number = add(clause.action(), number(merge, i), inside);
        alternatives.add(permitted(clause.action(), binding.integer(number, SqlType.INT4)));
        if (condition == null) {
          requireLastOfKind(i);
          return choose(alternatives);
        }
      }
    }
    alternatives.add(binding.integer(0, SqlType.INT4));
    return choose(alternatives);
  }

  private void requireLastOfKind(int place) {
    List<Statement.MergeClause> rest = merge.clauses().subList(place, merge.clauses().size());
    Statement.MergeMatch match = rest.getFirst().match();
    if (Each.filter(rest, it -> it.match() == match).size() > 1) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "unreachable WHEN clause specified after unconditional WHEN clause");
    }
  }

  /// A row that MERGE sees but may not change is an error.
  private RexNode permitted(Statement.MergeAction kind, RexNode number) {
    boolean updates = kind instanceof Statement.MergeAction.Update;
    return updates || kind instanceof Statement.MergeAction.Delete
        ? target
            .policies()
            .guarded(
                number,
                updates ? Policy.Command.UPDATE : Policy.Command.DELETE,
                TablePolicies.Test.MERGED_ROW,
                oldRow)
        : number;
  }

  /// Registers the action and returns its clause number, or 0 for DO NOTHING.
  private int add(Statement.MergeAction kind, int number, Scope inside) {
    switch (kind) {
      case Statement.MergeAction.Nothing _ -> {
        target.policies().noteRead();
        return 0;
      }
      case Statement.MergeAction.Delete _ -> {
        target.note("delete", 0);
        actions.add(new Action(number, kind, List.of(), List.of()));
      }
      case Statement.MergeAction.Update update -> {
        Map<Column, RexNode> own = new LinkedHashMap<>();
        Assignments assignments =
            new Assignments(update.assignments(), target, inside, Assignments.into(own, scope));
        own.forEach((column, row) -> queried.put(column, onlyFor(number, row)));
        actions.add(new Action(number, kind, assignments.columnIds(), assignments.values()));
      }
      case Statement.MergeAction.Insert insert -> {
        InsertedRow row = new InsertedRow(target, insert.columns(), insert.overriding(), binding);
        List<@Nullable Value> given =
            InsertedRow.bind(insert.values(), new ExpressionBinder(inside.in(Clause.VALUES)));
        row.setWidth(given.size(), i -> InsertedRow.position(given.get(i)));
        binding.resolutions().noteInsertedColumns(insert, row.named());
        List<Integer> ids = InsertedRow.written(table).stream().map(ColumnDescriptor::id).toList();
        actions.add(new Action(number, kind, ids, row.complete(row.convert(given))));
      }
    }
    return number;
  }

  private List<BoundStatement> changes(String step, List<Heading> columns) {
    Rows stored = scope.rows(StatementBinder.scan(step, columns, scope));
    List<RexNode> all = stored.readAll();
    int width = oldRow.size();
    List<RexNode> old = all.subList(0, width);
    List<RexNode> extra = all.subList(all.size() - returned().size(), all.size());
    List<BoundStatement> changes = new ArrayList<>();
    int start = width + 1;
    for (Action each : actions) {
      Rows rows = stored.filter(is(stored.columns().get(width), each.number(), binding));
      List<RexNode> own = all.subList(start, start + each.values().size());
      start += own.size();
      changes.add(
          switch (each.kind()) {
            case Statement.MergeAction.Insert _ ->
                new BoundStatement.Insert(
                    table,
                    query(rows, List.of(own, extra)),
                    each.columnIds(),
                    target.newRow(Policy.Command.INSERT, false),
                    null,
                    returningOfClause());
            case Statement.MergeAction.Update _ ->
                new BoundStatement.Update(
                    table,
                    query(rows, List.of(old, own, extra)),
                    each.columnIds(),
                    target.newRow(Policy.Command.UPDATE, false),
                    returningOfClause());
            default ->
                new BoundStatement.Delete(
                    table, query(rows, List.of(old, extra)), returningOfClause());
          });
    }
    if (changes.isEmpty()) {
      // The statement still reads the rows that it matches.
      target.note("select", Access.ANY_COLUMN);
      Rows none = stored.filter(binding.rex().makeLiteral(false));
      changes.add(
          new BoundStatement.Delete(
              table.withTriggers(TableTriggers.NONE),
              query(none, List.of(old, extra)),
              returningOfClause()));
    }
    return changes;
  }

  private static BoundQuery query(Rows rows, List<List<RexNode>> parts) {
    return UpdateBinder.query(rows, parts.stream().flatMap(List::stream).toList());
  }

  private BoundStatement.@Nullable RowExpressions returningOfClause() {
    return returning == null ? null : returning.ofClause();
  }
}
