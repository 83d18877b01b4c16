package io.massifdb.sqlfrontend.bind.dml;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.expression.ExpressionBinder;
import io.massifdb.sqlfrontend.bind.query.Ctes;
import io.massifdb.sqlfrontend.bind.query.OpenQuery;
import io.massifdb.sqlfrontend.bind.query.QueryBinder;
import io.massifdb.sqlfrontend.bind.query.ValuesBinder;
import io.massifdb.sqlfrontend.bind.query.WindowsAndSets;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Clause;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ExpressionSummary;
import io.massifdb.sqlfrontend.bind.scope.Namespace;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Binds INSERT: a query with one column for each column that is written.
final class InsertBinder {
  private final Statement.Insert insert;
  private final Scope outer;
  private final DmlTarget target;
  private final InsertedParts parts;
  private final InsertedRow row;

  InsertBinder(Statement.Insert insert, Scope outer) {
    this.insert = insert;
    this.outer = outer;
    this.target = new DmlTarget(insert, outer.child());
    this.parts = new InsertedParts(insert.columns(), target);
    this.row = new InsertedRow(target, parts.columns(), insert.overriding(), outer.binding());
  }

  BoundStatement bind() {
    List<ColumnDescriptor> written = InsertedRow.written(target.table());
    BoundQuery source = source(written.stream().map(ColumnDescriptor::name).toList());
    if (target.isDefinition()) {
      parts.requireNone("in a stored definition");
      outer.binding().resolutions().noteInsertedColumns(insert, row.named());
      // The printer needs the target's entry even if no clause reads it.
      var _ = target.input(outer.child());
    }
    Statement.OnConflict conflict = insert.onConflict();
    BoundStatement.ConflictClause clause =
        conflict == null ? null : new ConflictBinder(conflict, target, outer.child()).bind();
    return returning()
        .around(returning ->
            new BoundStatement.Insert(
                target.table(),
                source,
                written.stream().map(ColumnDescriptor::id).toList(),
                target.newRow(Policy.Command.INSERT, clause != null && clause.update() != null),
                clause,
                returning));
  }

  private Returning returning() {
    Scope scope = outer.child();
    TableDescriptor table = target.table();
    if (insert.onConflict() == null || insert.returning().isEmpty() || table.isView()) {
      return returning(RowVersion.MISSING, ReturnedXmax.ZERO, scope);
    }
    DmlTarget.Row replaced = target.input(scope);
    List<Column> columns = replaced.rows().columns();
    columns.forEach(Column::pad);
    Column key = columns.get(target.keyPlaces().getFirst());
    Returning returning =
        returning(new RowVersion.Found(replaced, key), ReturnedXmax.ZERO_IF_INSERTED, scope);
    returning.followedBy(columns);
    return returning;
  }

  private Returning returning(RowVersion before, ReturnedXmax xmax, Scope scope) {
    return new Returning(
        insert.returning(), target, Namespace::of, before, RowVersion.WRITTEN, xmax, scope);
  }

  private BoundQuery source(List<String> names) {
    QueryExpr source = insert.source();
    if (source == null) {
      row.setWidth(0, _ -> 0);
      return query(Rows.one(outer), row.complete(List.of()), names);
    }
    // Each value of a plain VALUES takes the type of its column, whatever the other rows have.
    if (source.body() instanceof QueryBody.Values values
        && source.order().isEmpty()
        && source.limit() == null
        && source.offset() == null) {
      OpenQuery rows =
          values(
              values, Ctes.define(source.with(), List.of(source), outer, Ctes.Steps.NONE).child());
      return query(
          rows.rows(), row.complete(rows.values().stream().map(Value::rex).toList()), names);
    }
    OpenQuery query = QueryBinder.bind(source, outer);
    List<Value> values = parts.ofQuery(query.values(), outer.child());
    row.setWidth(values.size(), i -> values.get(i).position());
    // The volatile calls of the query come before those of the defaults.
    Map<Column, RexNode> first = new LinkedHashMap<>();
    List<Value> given =
        Each.map(
            values,
            it ->
                ExpressionSummary.of(it.rex()).isVolatile()
                    ? it.as(Assignments.into(first, outer).apply(it.rex()))
                    : it);
    return query(query.rows().extend(first), row.complete(row.convert(given)), names);
  }

  private OpenQuery values(QueryBody.Values values, Scope scope) {
    boolean single = values.rows().size() == 1;
    ExpressionBinder expressions =
        new ExpressionBinder(scope.in(single ? Clause.SINGLE_VALUES : Clause.VALUES));
    List<List<RexNode>> rows = new ArrayList<>(values.rows().size());
    for (List<Expr> cells : values.rows()) {
      List<@Nullable Value> bound = InsertedRow.bind(parts.values(cells), expressions);
      if (rows.isEmpty()) {
        row.setWidth(bound.size(), i -> InsertedRow.position(bound.get(i)));
      } else {
        ValuesBinder.requireWidth(bound.size(), rows.getFirst().size(), cells);
      }
      rows.add(row.convert(bound));
    }
    OpenQuery query = ValuesBinder.of(rows, scope);
    return new OpenQuery(
        scope,
        new WindowsAndSets(scope.level()).apply(query.rows(), List.of(), scope),
        query.outputs());
  }

  static BoundQuery query(Rows rows, List<RexNode> values, List<String> names) {
    List<Heading> headings = new ArrayList<>(values.size());
    for (RexNode value : values) {
      headings.add(
          new Heading(names.get(headings.size()), TypeFactory.sqlType(value.getType()), null));
    }
    return new BoundQuery(rows.project(values, names), headings);
  }
}
