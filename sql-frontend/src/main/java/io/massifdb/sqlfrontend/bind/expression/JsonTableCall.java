package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.sqljson.JsonTableLevel;
import io.massifdb.expression.function.sqljson.SqlJsonFunctions;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/// Binds one JSON_TABLE as a set-returning function, over whose fields the defaults are computed.
public final class JsonTableCall {
  /// @param fields of the function's rows
  /// @param values one for each of the `columns`, over the fields
  public record Bound(
      QueryLevel.SetUse set, List<Column> fields, List<RexNode> values, List<Column> columns) {}

  private final Scope scope;
  private final Binding binding;
  private final ExpressionBinder expressions;
  private final JsonQueries queries;
  private final List<Column> fields = new ArrayList<>();
  private final List<RexNode> values = new ArrayList<>();
  private final List<Column> columns = new ArrayList<>();

  public JsonTableCall(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
    this.expressions = new ExpressionBinder(scope);
    this.queries = new JsonQueries(expressions);
  }

  public Bound bind(Expr.Call call, JsonSyntax.Table table) {
    JsonOperands operands = new JsonOperands(scope);
    List<Value> given = expressions.bind(call.arguments());
    List<RexNode> arguments = new ArrayList<>();
    arguments.add(queries.document(given.getFirst(), table.formats().getFirst()));
    List<RexNode> passed =
        queries.passing(table.passing(), given.subList(1, given.size()), table.formats());
    arguments.add(operands.constant(level(table.root()).text()));
    arguments.add(operands.constant(table.raises()));
    arguments.addAll(passed);

    binding.resolutions().noteType(call, rowOf(columns));
    ResolvedFunction function =
        new ResolvedFunction(
            JsonOperands.function(SqlJsonFunctions.TABLE, queries.dependence()),
            Each.map(arguments, it -> TypeFactory.sqlType(it.getType())),
            rowOf(fields));
    return new Bound(
        new QueryLevel.SetUse(function, arguments, function.result(), 0), fields, values, columns);
  }

  private static SqlType rowOf(List<Column> parts) {
    return SqlType.row(
        RowType.of(
            Each.map(parts, it -> new RowType.Field(it.name(), TypeFactory.sqlType(it.type())))));
  }

  private JsonTableLevel level(JsonSyntax.Level level) {
    return new JsonTableLevel(
        queries.constantPath(level.path()),
        Each.map(level.columns(), this::column),
        Each.map(level.nested(), this::level));
  }

  private JsonTableLevel.Column column(JsonSyntax.Column column) {
    JsonSyntax.Extraction clauses = column.extraction();
    SqlType type =
        clauses == null ? SqlType.INT4 : queries.type(requireNonNull(clauses.returning()));
    columns.add(scope.column(column.name(), binding.types().type(type, true)));
    RexNode value = field(column.name(), type);
    if (clauses == null) {
      values.add(value);
      return new JsonTableLevel.Ordinality();
    }
    JsonBehaviors behaviors =
        new JsonBehaviors(
            expressions, clauses.ofColumn(type), type, column.name(), column.path().position());
    values.add(
        behaviors.query().hasDefault()
            ? behaviors.withDefaults(value, field(column.name() + " outcome", SqlType.INT4))
            : value);
    return new JsonTableLevel.Queried(behaviors.query(), queries.constantPath(column.path()));
  }

  private RexNode field(String name, SqlType type) {
    fields.add(scope.column(name, binding.types().type(type, true)));
    return fields.getLast().read();
  }
}
