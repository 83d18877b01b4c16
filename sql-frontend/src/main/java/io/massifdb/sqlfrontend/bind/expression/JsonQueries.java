package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.function.sqljson.Dependence;
import io.massifdb.expression.function.sqljson.JsonQuery;
import io.massifdb.expression.function.sqljson.PathVariables;
import io.massifdb.expression.function.sqljson.SqlJsonFunctions;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.json.JsonPathMutability;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.LetCalls;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Format;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.rex.RexNode;

/// Binds one call of JSON_EXISTS, JSON_VALUE or JSON_QUERY, or the parts that a JSON_TABLE has in
/// common with them.
final class JsonQueries {
  private static final SqlType PATH = SqlType.of(TypeKind.JSONPATH);

  private final ExpressionBinder expressions;
  private final Binding binding;
  private final JsonOperands operands;
  private final Map<String, TypeKind> variables = new HashMap<>();

  /// Grows with each path and each type that is bound.
  private Dependence dependence = Dependence.NONE;

  JsonQueries(ExpressionBinder expressions) {
    this.expressions = expressions;
    this.binding = expressions.binding();
    this.operands = new JsonOperands(expressions.scope());
  }

  Dependence dependence() {
    return dependence;
  }

  RexNode function(Expr.Call call, JsonSyntax.Query syntax, List<Value> arguments) {
    JsonSyntax.Extraction clauses = syntax.extraction();
    JsonSyntax.Returning returning = clauses.returning();
    if (clauses.kind() == JsonQuery.Kind.VALUE
        && returning != null
        && returning.format().isWritten()) {
      throw Errors.at(
          returning.format().position(),
          SqlState.SYNTAX_ERROR,
          "cannot specify FORMAT JSON in RETURNING clause of JSON_VALUE()");
    }
    SqlType type =
        returning != null
            ? type(returning)
            : switch (clauses.kind()) {
              case EXISTS -> SqlType.BOOLEAN;
              case VALUE -> SqlType.TEXT;
              case QUERY -> SqlType.JSONB;
            };
    JsonBehaviors behaviors = new JsonBehaviors(expressions, clauses, type, "", call.position());
    List<RexNode> all = new ArrayList<>();
    all.add(document(arguments.getFirst(), syntax.formats().getFirst()));
    List<RexNode> passed =
        passing(syntax.passing(), arguments.subList(2, arguments.size()), syntax.formats());
    all.add(path(arguments.get(1), call.arguments().get(1)));
    all.add(operands.constant(behaviors.query().text()));
    all.addAll(passed);
    if (!behaviors.query().hasDefault()) {
      return operands.call(SqlJsonFunctions.QUERY, dependence, type, all).rex();
    }
    SqlType pair =
        SqlType.row(
            RowType.of(
                List.of(
                    new RowType.Field("value", type), new RowType.Field("outcome", SqlType.INT4))));
    RexNode result = operands.call(SqlJsonFunctions.QUERY, dependence, pair, all).rex();
    List<Value> fields =
        new RowValues(binding)
            .fields(Value.of(binding.call(pair, true, new LetCalls.Bound(0), List.of())));
    RexNode choice = behaviors.withDefaults(fields.getFirst().rex(), fields.getLast().rex());
    return binding.call(type, true, LetCalls.LET, List.of(result, choice));
  }

  SqlType type(JsonSyntax.Returning returning) {
    SqlType type = operands.type(returning);
    dependence = dependence.and(Dependence.ofReading(type));
    if (type.domain() != null || type.hasDomainParts()) {
      binding.noteRoutine(); // a check of the domain may call one
    }
    return type;
  }

  RexNode document(Value value, Format format) {
    Value text = format.isWritten() ? operands.decoded(value, format) : operands.typed(value);
    return operands.cast(text, SqlType.JSONB, value.position()).rex();
  }

  /// Returns the names and the values in turn. Call it before binding a path.
  ///
  /// @param formats begins with that of the document
  List<RexNode> passing(List<String> names, List<Value> values, List<Format> formats) {
    List<RexNode> pairs = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      Value value = variable(operands.part(values.get(i), formats.get(i + 1)));
      variables.putIfAbsent(names.get(i), value.type().kind());
      pairs.add(operands.constant(names.get(i)));
      pairs.add(value.rex());
    }
    return pairs;
  }

  private Value variable(Value value) {
    if (PathVariables.takes(value.type())) {
      return value;
    }
    // PostgreSQL calls to_jsonb here, which is not immutable.
    return operands.call(
        SqlJsonFunctions.SCALAR, Dependence.MUTABLE, SqlType.JSONB, List.of(value.rex()));
  }

  private RexNode path(Value value, Expr written) {
    if (Casts.context(value.type(), PATH) == null) {
      throw Errors.at(
          value.position(),
          SqlState.DATATYPE_MISMATCH,
          "JSON path expression must be of type jsonpath, not of type "
              + value.type().displayName());
    }
    Expr bare = written;
    while (bare instanceof Expr.Cast cast
        && (cast.type().equals(PATH) || cast.type().equals(SqlType.TEXT))) {
      bare = cast.operand();
    }
    if (bare instanceof Expr.Literal literal && literal.kind() == Expr.Literal.Kind.STRING) {
      var _ = constantPath(literal);
    } else {
      dependence = Dependence.MUTABLE;
    }
    return expressions.coercion().implicit(value, PATH);
  }

  JsonPath constantPath(Expr.Literal text) {
    JsonPath path = Errors.withPosition(text.position(), () -> JsonPathParser.parse(text.text()));
    if (JsonPathMutability.isMutable(path, variables)) {
      dependence = Dependence.MUTABLE;
    }
    // JSON_VALUE converts a time by its text, which the session's zone and style decide.
    if (path.hasDateTime() || Each.any(variables.values(), it -> it.category() == 'D')) {
      dependence = dependence.and(Dependence.SESSION);
    }
    return path;
  }
}
