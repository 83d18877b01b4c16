package io.massifdb.sqlfrontend.bind.expression;

import static java.util.Objects.requireNonNullElse;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.function.sqljson.Dependence;
import io.massifdb.expression.function.sqljson.JsonQuery;
import io.massifdb.expression.function.sqljson.JsonQuery.Behavior;
import io.massifdb.expression.function.sqljson.SqlJsonFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// Checks and binds the wrapper, the quotes, ON EMPTY and ON ERROR of one query function or one
/// column of JSON_TABLE.
final class JsonBehaviors {
  private final ExpressionBinder expressions;
  private final Binding binding;
  private final JsonSyntax.Extraction clauses;
  private final SqlType type;
  private final String column;
  private final JsonQuery query;

  /// @param column empty for a query function
  JsonBehaviors(
      ExpressionBinder expressions,
      JsonSyntax.Extraction clauses,
      SqlType type,
      String column,
      int position) {
    this.expressions = expressions;
    this.binding = expressions.binding();
    this.clauses = clauses;
    this.type = type;
    this.column = column;
    this.query =
        new JsonQuery(
            clauses.kind(),
            requireNonNullElse(clauses.wrapper(), JsonQuery.Wrapper.NONE),
            requireNonNullElse(clauses.omitsQuotes(), false),
            checked(clauses.onEmpty(), "ON EMPTY"),
            checked(clauses.onError(), "ON ERROR"),
            column);
    if (query.omitsQuotes() && query.wrapper() != JsonQuery.Wrapper.NONE) {
      throw Errors.at(
          position,
          SqlState.SYNTAX_ERROR,
          "SQL/JSON QUOTES behavior must not be specified when WITH WRAPPER is used");
    }
  }

  JsonQuery query() {
    return query;
  }

  private Behavior checked(JsonSyntax.@Nullable Behavior written, String clause) {
    JsonQuery.Kind kind = clauses.kind();
    if (written == null) {
      return kind.implied();
    }
    boolean allowed =
        switch (written.kind()) {
          case ERROR -> true;
          case TRUE, FALSE, UNKNOWN -> kind == JsonQuery.Kind.EXISTS;
          case NULL, DEFAULT -> kind != JsonQuery.Kind.EXISTS;
          case EMPTY_ARRAY, EMPTY_OBJECT -> kind == JsonQuery.Kind.QUERY;
        };
    if (allowed) {
      return written.kind();
    }
    String choices =
        switch (kind) {
          case EXISTS -> "ERROR, TRUE, FALSE, or UNKNOWN";
          case VALUE -> "ERROR, NULL, or DEFAULT expression";
          case QUERY -> "ERROR, NULL, EMPTY ARRAY, EMPTY OBJECT, or DEFAULT expression";
        };
    String columns =
        switch (kind) {
          case EXISTS -> "EXISTS columns";
          case VALUE -> "scalar columns";
          case QUERY -> "formatted columns";
        };
    String owner = column.isEmpty() ? "" : " for column \"" + column + "\"";
    throw Errors.at(
        written.position(),
        new SqlException(SqlState.SYNTAX_ERROR, "invalid " + clause + " behavior" + owner)
            .withDetail(
                "Only %s is allowed in %s for %s."
                    .formatted(
                        choices, clause, column.isEmpty() ? "JSON_" + kind + "()" : columns)));
  }

  /// Chooses between the query's result and its defaults; see [JsonQuery#hasDefault].
  RexNode withDefaults(RexNode result, RexNode outcome) {
    List<RexNode> branches = new ArrayList<>();
    addBranch(branches, clauses.onEmpty(), outcome, JsonQuery.EMPTY);
    addBranch(branches, clauses.onError(), outcome, JsonQuery.FAILED);
    branches.add(result);
    return binding.call(type, true, SqlStdOperatorTable.CASE, branches);
  }

  private void addBranch(
      List<RexNode> branches, JsonSyntax.@Nullable Behavior behavior, RexNode outcome, long code) {
    Expr written = behavior == null ? null : behavior.value();
    if (written != null) {
      Value wanted = Value.of(binding.integer(code, SqlType.INT4));
      branches.add(new Comparisons(binding).binary("=", Value.of(outcome), wanted, 0));
      branches.add(converted(bound(written)));
    }
  }

  private Value bound(Expr written) {
    Value value = expressions.bind(written);
    List<Column.Kind> read =
        Each.map(ColumnRewriter.references(value.rex()), it -> it.column().kind());
    if (isAllowed(written) && read.isEmpty()) {
      return value;
    }
    throw Errors.at(
        Trees.start(written),
        SqlState.DATATYPE_MISMATCH,
        isAllowed(written) && read.contains(Column.Kind.PLAIN)
            ? "DEFAULT expression must not contain column references"
            : read.contains(Column.Kind.SET)
                ? "DEFAULT expression must not return a set"
                : "can only specify a constant, non-aggregate function, or operator expression for"
                    + " DEFAULT");
  }

  /// Unlike in PostgreSQL a parameter is allowed, because the plan cache makes one of a literal.
  private static boolean isAllowed(Expr written) {
    return switch (written) {
      case Expr.Literal _, Expr.Parameter _, Expr.Call _, Expr.Operator _ -> true;
      case Expr.Cast cast -> isAllowed(cast.operand());
      case Expr.Collate collate -> isAllowed(collate.operand());
      default -> false;
    };
  }

  private RexNode converted(Value value) {
    Coercion coercion = expressions.coercion();
    if (value.type().equals(SqlType.JSONB) && !type.equals(SqlType.JSONB)) {
      return asItem(value);
    }
    boolean keepsLength = "SV".indexOf(type.kind().category()) >= 0;
    if (value.isUnknown() || (keepsLength && Coercion.isAssignable(value, type))) {
      return coercion.assign(value, type);
    }
    if (keepsLength || Casts.context(value.type(), type) == null) {
      throw Errors.at(
          value.position(),
          new SqlException(
                  SqlState.CANNOT_COERCE,
                  "cannot cast behavior expression of type %s to %s"
                      .formatted(value.type().displayName(), type.displayName()))
              .withHint(
                  "You will need to explicitly cast the expression to type %s."
                      .formatted(type.displayName())));
    }
    return coercion.explicit(value, type, value.position());
  }

  /// A default of the type jsonb is converted as JSON_QUERY converts an item.
  private RexNode asItem(Value value) {
    JsonOperands operands = new JsonOperands(expressions.scope());
    JsonQuery whole =
        new JsonQuery(
            JsonQuery.Kind.QUERY,
            JsonQuery.Wrapper.NONE,
            query.omitsQuotes() || query.kind() == JsonQuery.Kind.VALUE,
            Behavior.ERROR,
            Behavior.ERROR,
            column);
    RexNode root =
        expressions
            .coercion()
            .implicit(Constants.string("$", binding), SqlType.of(TypeKind.JSONPATH));
    return operands
        .call(
            SqlJsonFunctions.QUERY,
            Dependence.ofReading(type),
            type,
            List.of(value.rex(), root, operands.constant(whole.text())))
        .rex();
  }
}
