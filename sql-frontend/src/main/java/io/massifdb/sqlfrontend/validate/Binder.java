package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.validate.BoundStatement.RowExpressions;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlShuttle;

/// Binds statements that read or change rows. A change becomes a query that gives the rows to
/// write, so that it runs through the same validator, converter and planner as every query.
public final class Binder {
  private Binder() {}

  /// Binds SELECT, INSERT, UPDATE, DELETE and MERGE; other statements are not for it.
  public static BoundStatement bind(Statement statement, ValidationContext context) {
    return bind(statement, context, new Parameters(context.parameterTypes()));
  }

  static BoundStatement bind(Statement given, ValidationContext asGiven, Parameters parameters) {
    // First, since the steps of WITH must not get the rights of a view's owner.
    if (StatementSteps.changes(given)) {
      return new StatementSteps(asGiven, parameters).bind(given);
    }
    ViewChanges.OnTables changed = ViewChanges.onTables(given, asGiven);
    Statement statement = changed.statement();
    ValidationContext context = changed.context();
    if (StatementSteps.areNeeded(statement)) {
      return new StatementSteps(context, parameters).bind(statement);
    }
    return switch (statement) {
      case Statement.Query query ->
          new BoundStatement.Select(Validator.validate(query.node(), context, parameters));
      case Statement.Insert insert -> new InsertBinder(insert, context, parameters).bind();
      case Statement.Update update -> new UpdateBinder(context, parameters).bind(update);
      case Statement.Delete delete -> new UpdateBinder(context, parameters).bind(delete);
      case Statement.Merge merge -> new MergeBinder(merge, context, parameters).bind();
      default -> throw new AssertionError("not a statement over rows: " + statement.getClass());
    };
  }

  /// Binds expressions over a row of a table: checks, defaults, predicates of indexes.
  public static RowExpressions rowExpressions(
      TableDescriptor table, List<String> expressions, ValidationContext context) {
    List<SqlNode> items = new ArrayList<>();
    for (String expression : expressions) {
      items.add(SqlParser.parseExpression(expression).node());
    }
    return rowExpressions(table, null, items, context, new Parameters(context.parameterTypes()));
  }

  /// The values of generated columns over the new row, each of its column's type.
  public static RowExpressions generatedValues(
      TableDescriptor table, List<ColumnDescriptor> columns, ValidationContext context) {
    List<SqlNode> items = new ArrayList<>();
    for (ColumnDescriptor column : columns) {
      items.add(
          QueryTrees.named(
              QueryTrees.assigned(
                  QueryTrees.defaultOf(column, org.apache.calcite.sql.parser.SqlParserPos.ZERO),
                  column),
              "g" + column.id()));
    }
    return rowExpressions(table, null, items, context, new Parameters(context.parameterTypes()));
  }

  /// A condition over a value that it calls VALUE, as domains have it. The algebra is a projection
  /// over one row; the value is its first parameter.
  public static RowExpressions valueCondition(String sql, SqlType type, ValidationContext context) {
    SqlNode condition =
        SqlParser.parseExpression(sql)
            .node()
            .accept(
                new SqlShuttle() {
                  @Override
                  public SqlNode visit(SqlIdentifier id) {
                    return id.isSimple() && id.getSimple().equals("value")
                        ? new SqlDynamicParam(0, id.getParserPosition())
                        : id;
                  }
                });
    SqlNode item = QueryTrees.named(java.util.Objects.requireNonNull(condition), "condition");
    ValidatedQuery query =
        Validator.validate(
            QueryTrees.select(List.of(item), null, null),
            context.withParameterTypes(List.of(type)));
    SqlType result = query.columns().getFirst().type();
    if (!result.equals(SqlType.BOOLEAN)) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "argument of CHECK must be type boolean, not type " + result.displayName());
    }
    return new RowExpressions(query);
  }

  static RowExpressions rowExpressions(
      TableDescriptor table,
      @org.jspecify.annotations.Nullable SqlIdentifier alias,
      List<SqlNode> items,
      ValidationContext context,
      Parameters parameters) {
    return rowExpressions(QueryTrees.table(table, alias, context), items, context, parameters);
  }

  static RowExpressions rowExpressions(
      SqlNode from, List<SqlNode> items, ValidationContext context, Parameters parameters) {
    items.forEach(item -> SetCalls.refuse(item, "RETURNING"));
    SqlSelect select = QueryTrees.select(items, from, null);
    return new RowExpressions(Validator.validate(select, context, parameters));
  }

  static List<BoundStatement.ViewCheck> viewChecks(
      TableDescriptor table,
      @org.jspecify.annotations.Nullable SqlIdentifier alias,
      List<Statement.ViewCheck> checks,
      ValidationContext context,
      Parameters parameters) {
    return checks.stream()
        .map(check ->
            new BoundStatement.ViewCheck(
                check.view(),
                rowExpressions(table, alias, List.of(check.condition()), context, parameters)))
        .toList();
  }
}
