package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.query.FromBinder;
import io.massifdb.sqlfrontend.bind.query.Source;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.CurrentOf;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Binds UPDATE and DELETE as a query that returns the old row and the new values. It reads the
/// target and the tables of FROM or USING.
final class UpdateBinder {
  private final Scope scope;
  private final DmlTarget target;
  private final List<Column> old;
  private final Rows rows;
  private final Returning returning;

  private UpdateBinder(
      Statement.Change change, List<FromItem> others, @Nullable Expr where, Scope own) {
    this.target = new DmlTarget(change, own);
    boolean deletes = change instanceof Statement.Delete;
    DmlTarget.Row row = target.scan(deletes);
    Source from =
        new FromBinder(own)
            .bind(
                target.visible(row, deletes ? Policy.Command.DELETE : Policy.Command.UPDATE),
                others);
    this.old = row.stored();
    this.scope = own.seeing(from.names());
    this.rows = where == null ? from.rows() : from.rows().filter(condition(where));
    this.returning =
        new Returning(
            change.returning(),
            target,
            from.names()::withFirst,
            deletes ? RowVersion.WRITTEN : new RowVersion.Found(row, null),
            deletes ? RowVersion.MISSING : RowVersion.WRITTEN,
            deletes ? ReturnedXmax.OF_TRANSACTION : ReturnedXmax.ZERO,
            own);
  }

  private RexNode condition(Expr where) {
    Expr.ColumnRef cursor = CurrentOf.cursor(where);
    return cursor == null
        ? new ExpressionBinder(scope.in(Clause.WHERE)).condition(where, "WHERE")
        : CursorCondition.of(cursor, target, old, scope.in(Clause.WHERE));
  }

  static BoundStatement bind(Statement.Update update, Scope scope) {
    UpdateBinder binder = new UpdateBinder(update, update.from(), update.where(), scope);
    DmlTarget target = binder.target;
    Map<Column, RexNode> queried = new LinkedHashMap<>();
    Assignments assignments =
        new Assignments(
            update.assignments(), target, binder.scope, Assignments.into(queried, scope));
    BoundQuery query = binder.query(queried, assignments.values());
    return binder.returning.around(returning ->
        new BoundStatement.Update(
            target.table(),
            query,
            assignments.columnIds(),
            target.newRow(Policy.Command.UPDATE, false),
            returning));
  }

  static BoundStatement bind(Statement.Delete delete, Scope scope) {
    UpdateBinder binder = new UpdateBinder(delete, delete.using(), delete.where(), scope);
    binder.target.note("delete", 0);
    BoundQuery query = binder.query(Map.of(), List.of());
    return binder.returning.around(
        returning -> new BoundStatement.Delete(binder.target.table(), query, returning));
  }

  private BoundQuery query(Map<Column, RexNode> queried, List<RexNode> assigned) {
    target.policies().complete();
    List<RexNode> values = new ArrayList<>();
    old.forEach(column -> values.add(column.read()));
    values.addAll(assigned);
    returning.joined().forEach(column -> values.add(column.read()));
    return query(rows.extend(queried), values);
  }

  /// Columns keep their names, for EXPLAIN.
  static BoundQuery query(Rows rows, List<RexNode> values) {
    List<String> names = new ArrayList<>();
    for (RexNode value : values) {
      Column.Reference plain = Column.referenceIn(value);
      names.add(plain == null ? "new" + names.size() : plain.column().name());
    }
    return InsertBinder.query(rows, values, names);
  }
}
