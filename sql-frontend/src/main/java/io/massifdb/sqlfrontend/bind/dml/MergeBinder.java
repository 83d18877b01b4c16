package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.MergeChoice;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.query.FromBinder;
import io.massifdb.sqlfrontend.bind.query.Joins;
import io.massifdb.sqlfrontend.bind.query.Source;
import io.massifdb.sqlfrontend.bind.query.TablePolicies;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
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
import java.util.stream.Stream;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// Binds MERGE. Its first step is the join of source and target, with the number of the clause that
/// each row goes to and the values that the clause gives; then each clause is an ordinary INSERT,
/// UPDATE or DELETE over the rows with its number.
///
/// ```
/// rows   SELECT old row, action, values of clause 1, values of clause 2 ...
///        FROM source LEFT JOIN target ON condition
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
  private List<Column> oldRow = List.of();

  MergeBinder(Statement.Merge merge, Scope scope) {
    this.merge = merge;
    this.scope = scope;
    this.binding = scope.binding();
    this.target = new DmlTarget(merge.table(), merge.alias(), "merge into", scope);
    this.table = target.table();
    target.policies().noteMerge();
    this.action = scope.column("action", binding.types().type(SqlType.INT4, false));
    if (target.named().isView()) {
      throw Errors.at(
          merge.table(),
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot execute MERGE on relation \"" + target.named().name() + "\"");
    }
  }

  BoundStatement bind() {
    boolean deletes =
        Each.any(merge.clauses(), it -> it.action() instanceof Statement.MergeAction.Delete);
    Source old = target.visible(target.scan(deletes), Policy.Command.SELECT);
    oldRow = old.rows().columns();
    Source source = new FromBinder(scope).bind(null, List.of(merge.source()));
    Namespace both = source.names().plus(old.names());
    Joins joins = new Joins(scope, Namespace.EMPTY);
    Rows joined =
        joins.rows(
            source.rows(), old.rows(), joins.condition(merge.condition(), both), JoinRelType.LEFT);
    List<Integer> keys =
        table.primary().columnIds().stream()
            .map(id -> table.publicColumns().indexOf(table.column(id)))
            .toList();
    RexNode isMatched =
        binding.test(
            SqlStdOperatorTable.IS_NOT_NULL, old.rows().columns().get(keys.getFirst()).read());
    RexNode choice =
        choose(
            List.of(
                isMatched,
                clauses(true, scope.seeing(both)),
                clauses(false, scope.seeing(source.names()))));
    actions.sort(Comparator.comparingInt(Action::rank));
    List<RexNode> values = old.rows().readAll();
    int width = values.size();
    values.add(action.read());
    actions.forEach(each -> each.values().forEach(it -> values.add(onlyFor(each.number(), it))));
    Rows chosen = joined.extend(Map.of(action, choice));
    BoundQuery rows =
        UpdateBinder.query(chosen.over(new MergeChoice(chosen.node())).extend(queried), values);
    String name = binding.stepName("merge");
    List<BoundStatement.Step> steps = new ArrayList<>();
    steps.add(
        new BoundStatement.Step(
            name,
            new BoundStatement.Select(rows),
            new BoundStatement.Once(
                width,
                table.isPartitioned()
                    ? PartitionTree.identity(
                        table, PartitionTree.leaves(binding.context().catalog(), table))
                    : keys)));
    List<BoundStatement> changes = changes(name, rows.columns(), width);
    BoundStatement last = changes.removeLast();
    changes.forEach(it -> steps.add(new BoundStatement.Step(name + "." + steps.size(), it, null)));
    return new BoundStatement.WithSteps(steps, last, BoundStatement.Outcome.MERGE);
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
        type, SqlStdOperatorTable.CASE, List.of(is(action, number), value, binding.nullOf(type)));
  }

  private RexNode is(Column action, int number) {
    return binding.call(
        SqlType.BOOLEAN,
        SqlStdOperatorTable.EQUALS,
        List.of(action.read(), binding.integer(number, SqlType.INT4)));
  }

  /// The number of the first clause whose condition is true.
  private RexNode clauses(boolean matched, Scope inside) {
    List<RexNode> alternatives = new ArrayList<>();
    for (int i = 0; i < merge.clauses().size(); i++) {
      Statement.MergeClause clause = merge.clauses().get(i);
      if (clause.matched() == matched) {
        Expr condition = clause.condition();
        if (condition != null) {
          alternatives.add(
              new ExpressionBinder(inside.in(Clause.MERGE_WHEN)).condition(condition, "WHEN"));
        }
        int number = add(clause.action(), matched ? i + 1 : -i - 1, inside);
        alternatives.add(permitted(clause.action(), binding.integer(number, SqlType.INT4)));
        if (condition == null) {
          return choose(alternatives);
        }
      }
    }
    alternatives.add(binding.integer(0, SqlType.INT4));
    return choose(alternatives);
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

  /// @param width of the old row
  private List<BoundStatement> changes(String step, List<Heading> columns, int width) {
    Rows stored = scope.rows(StatementBinder.scan(step, columns, scope));
    List<RexNode> all = stored.readAll();
    List<RexNode> old = all.subList(0, width);
    List<BoundStatement> changes = new ArrayList<>();
    int start = width + 1;
    for (Action each : actions) {
      Rows rows = stored.filter(is(stored.columns().get(width), each.number()));
      List<RexNode> own = all.subList(start, start + each.values().size());
      start += own.size();
      changes.add(
          switch (each.kind()) {
            case Statement.MergeAction.Insert _ ->
                new BoundStatement.Insert(
                    table,
                    UpdateBinder.query(rows, own),
                    each.columnIds(),
                    target.newRow(Policy.Command.INSERT, false),
                    null,
                    null);
            case Statement.MergeAction.Update _ ->
                new BoundStatement.Update(
                    table,
                    UpdateBinder.query(rows, Stream.concat(old.stream(), own.stream()).toList()),
                    each.columnIds(),
                    target.newRow(Policy.Command.UPDATE, false),
                    null);
            default -> new BoundStatement.Delete(table, UpdateBinder.query(rows, old), null);
          });
    }
    if (changes.isEmpty()) {
      // The statement still reads the rows that it matches.
      target.note("select", Access.ANY_COLUMN);
      Rows none = stored.filter(binding.rex().makeLiteral(false));
      changes.add(
          new BoundStatement.Delete(
              table.withTriggers(TableTriggers.NONE), UpdateBinder.query(none, old), null));
    }
    return changes;
  }
}
