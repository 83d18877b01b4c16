package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.function.sqljson.Dependence;
import io.massifdb.expression.function.sqljson.SqlJsonFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Constructor;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Constructor.Form;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Format;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/// Binds one construct of SQL/JSON in an expression: `IS JSON` and the constructors here, the query
/// functions by [JsonQueries].
final class JsonCalls {
  private final ExpressionBinder expressions;
  private final Binding binding;
  private final JsonOperands operands;
  private final Expr.Call call;

  JsonCalls(ExpressionBinder expressions, Expr.Call call) {
    this.expressions = expressions;
    this.binding = expressions.binding();
    this.operands = new JsonOperands(expressions.scope());
    this.call = call;
  }

  RexNode bind(JsonSyntax syntax, List<Value> arguments) {
    if (!(syntax instanceof Constructor it && it.form().isAggregate())) {
      FunctionCalls.requirePlain(call);
    }
    if (syntax instanceof Constructor it && isCast(it, arguments)) {
      Value value = arguments.getFirst();
      binding.resolutions().noteConversion(value.isUnknown() ? value.source() : null, SqlType.JSON);
      return operands.cast(value, SqlType.JSON, value.position()).rex();
    }

    return switch (syntax) {
      case JsonSyntax.Test test -> test(test, arguments.getFirst()).rex();
      case Constructor constructor -> constructor(constructor, arguments).rex();
      case JsonSyntax.ArrayOfQuery _ -> arguments.getFirst().rex();
      case JsonSyntax.Query query -> new JsonQueries(expressions).function(call, query, arguments);
      case JsonSyntax.Table _ ->
          throw Errors.at(
              call.position(),
              SqlState.SYNTAX_ERROR,
              "JSON_TABLE is allowed only as an item of FROM");
    };
  }

  /// `json(x)` is the cast that it has been in all releases.
  private static boolean isCast(Constructor constructor, List<Value> arguments) {
    return constructor.form() == Form.JSON
        && !constructor.unique()
        && !constructor.formats().getFirst().isWritten()
        && arguments.getFirst().type().kind() != TypeKind.BYTEA;
  }

  private Value test(JsonSyntax.Test test, Value operand) {
    Value value = operands.decoded(operand, Format.NONE);
    if (!JsonOperands.isJson(value.type()) && !JsonOperands.isString(value.type())) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "cannot use type " + value.type().displayName() + " in IS JSON predicate");
    }
    if (JsonOperands.isString(operand.type())) {
      binding.resolutions().noteConversion(operand.source(), SqlType.TEXT);
    }
    return operands.call(
        SqlJsonFunctions.IS_JSON,
        Dependence.NONE,
        SqlType.BOOLEAN,
        List.of(text(value), operands.constant(test.kind()), operands.constant(test.unique())));
  }

  private RexNode text(Value value) {
    return operands.cast(value, SqlType.TEXT, call.position()).rex();
  }

  private Value constructor(Constructor constructor, List<Value> arguments) {
    return switch (constructor.form()) {
      case JSON -> parse(constructor, arguments.getFirst());
      case JSON_SCALAR ->
          built(SqlJsonFunctions.SCALAR, SqlType.JSON, List.of(), parts(constructor, arguments));
      case JSON_SERIALIZE -> serialize(constructor, arguments.getFirst());
      case JSON_OBJECT, JSON_ARRAY, JSON_OBJECTAGG, JSON_ARRAYAGG, QUERY_AGGREGATE ->
          container(constructor, parts(constructor, arguments));
    };
  }

  private List<Value> parts(Constructor constructor, List<Value> arguments) {
    List<Value> parts = new ArrayList<>();
    arguments.forEach(it -> parts.add(operands.part(it, constructor.formats().get(parts.size()))));
    return parts;
  }

  private Value parse(Constructor constructor, Value argument) {
    Value value = operands.decoded(argument, constructor.formats().getFirst());
    if (!constructor.unique()) {
      return operands.cast(value, SqlType.JSON, argument.position());
    }
    if (!JsonOperands.isString(value.type())) {
      throw Errors.at(
          call.position(),
          SqlState.DATATYPE_MISMATCH,
          "cannot use non-string types with WITH UNIQUE KEYS clause");
    }
    return operands.call(
        SqlJsonFunctions.UNIQUE, Dependence.NONE, SqlType.JSON, List.of(text(value)));
  }

  private Value serialize(Constructor constructor, Value argument) {
    Value json = operands.parsed(argument, constructor.formats().getFirst());
    JsonSyntax.Returning returning = constructor.returning();
    SqlType type = returning == null ? SqlType.TEXT : operands.type(returning);
    if (!JsonOperands.isString(type) && type.kind() != TypeKind.BYTEA) {
      throw new SqlException(
              SqlState.DATATYPE_MISMATCH,
              "cannot use type " + type.displayName() + " in RETURNING clause of JSON_SERIALIZE()")
          .withHint("Try returning a string type or bytea.");
    }
    return returned(json, type);
  }

  /// Without RETURNING the result is jsonb if a part is, and else json.
  private Value container(Constructor constructor, List<Value> parts) {
    JsonSyntax.Returning returning = constructor.returning();
    SqlType type =
        returning != null
            ? operands.type(returning)
            : Each.any(parts, it -> it.type().equals(SqlType.JSONB)) ? SqlType.JSONB : SqlType.JSON;
    SqlType made = type.equals(SqlType.JSONB) ? type : SqlType.JSON;
    RexNode absent = operands.constant(constructor.absentOnNull());
    Value json =
        switch (constructor.form()) {
          case JSON_OBJECT ->
              built(
                  SqlJsonFunctions.OBJECT,
                  made,
                  List.of(absent, operands.constant(constructor.unique())),
                  parts);
          case JSON_ARRAY -> built(SqlJsonFunctions.ARRAY, made, List.of(absent), parts);
          default -> aggregated(constructor, made, parts);
        };
    return returned(json, type);
  }

  private Value built(
      SqlJsonFunctions function, SqlType type, List<RexNode> options, List<Value> parts) {
    List<RexNode> all = new ArrayList<>(options);
    Dependence dependence = Dependence.NONE;
    for (Value part : parts) {
      all.add(part.rex());
      dependence = dependence.and(Dependence.ofWriting(part.type()));
    }
    return operands.call(function, dependence, type, all);
  }

  private Value aggregated(Constructor constructor, SqlType type, List<Value> parts) {
    if (call.has(Expr.Call.Flag.WITHIN_GROUP)) {
      throw Errors.at(call.position(), SqlState.SYNTAX_ERROR, "syntax error at or near \"WITHIN\"");
    }
    if (constructor.form() == Form.QUERY_AGGREGATE
        && expressions.scope().names().columns().size() != 1) {
      throw Errors.at(
          call.position(), SqlState.SYNTAX_ERROR, "subquery must return only one column");
    }
    String name =
        type.kind().catalogName()
            + (constructor.form().isObject() ? "_object_agg" : "_agg")
            + (constructor.unique() ? "_unique" : "")
            + (constructor.absentOnNull() ? "_strict" : "");
    Expr.Call aggregate =
        new Expr.Call(
            List.of(name),
            call.arguments(),
            call.flags(),
            call.order(),
            call.filter(),
            call.over(),
            call.position());
    return Value.of(new AggregateCalls(expressions, aggregate).bind(parts));
  }

  /// A text that is too long for the type is an error, as in an assignment.
  private Value returned(Value json, SqlType type) {
    if (type.kind() == TypeKind.BYTEA) {
      Value bytes =
          operands.call(
              SqlJsonFunctions.ENCODE, Dependence.MUTABLE, SqlType.BYTEA, List.of(text(json)));
      return operands.cast(bytes, type, call.position());
    }
    if (!Casts.isAssignable(json.type(), type)) {
      throw Errors.at(
          call.position(),
          SqlState.CANNOT_COERCE,
          "cannot cast type " + json.type().displayName() + " to " + type.displayName());
    }
    return Value.of(expressions.coercion().assign(Value.of(json.rex()), type));
  }
}
