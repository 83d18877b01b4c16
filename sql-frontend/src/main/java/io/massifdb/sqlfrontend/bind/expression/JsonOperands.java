package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.sqljson.Dependence;
import io.massifdb.expression.function.sqljson.SqlJsonFunctions;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Format;
import io.massifdb.sqlfrontend.tree.JsonSyntax.Returning;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/// Applies FORMAT JSON and RETURNING for the constructs of SQL/JSON, and makes their calls.
final class JsonOperands {
  private final Scope scope;
  private final Binding binding;
  private final Coercion coercion;

  JsonOperands(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
    this.coercion = new Coercion(binding);
  }

  static boolean isJson(SqlType type) {
    return type.kind() == TypeKind.JSON || type.kind() == TypeKind.JSONB;
  }

  static boolean isString(SqlType type) {
    return type.kind().category() == 'S';
  }

  /// A string, NULL or a parameter without a type is text in all these constructs.
  Value typed(Value value) {
    return value.isUnknown() ? Value.of(coercion.implicit(value, SqlType.TEXT)) : value;
  }

  /// An operand that becomes a part of JSON. With FORMAT JSON, a string is the text of that part.
  Value part(Value value, Format format) {
    return format.isWritten() ? parsed(value, format) : typed(value);
  }

  /// Converts a string or bytes to json.
  Value parsed(Value written, Format format) {
    Value value = decoded(written, format);
    if (!isJson(value.type()) && !isString(value.type())) {
      throw Errors.at(
          format.isWritten() ? format.position() : written.position(),
          SqlState.DATATYPE_MISMATCH,
          "cannot use non-string types with %s FORMAT JSON clause"
              .formatted(format.isWritten() ? "explicit" : "implicit"));
    }
    return isJson(value.type()) ? value : cast(value, SqlType.JSON, written.position());
  }

  /// Converts bytes to text, and leaves other values as they are.
  Value decoded(Value value, Format format) {
    if (value.type().kind() == TypeKind.BYTEA) {
      requireUtf8(format);
      return call(SqlJsonFunctions.DECODE, Dependence.MUTABLE, SqlType.TEXT, List.of(value.rex()));
    }
    if (!format.encoding().isEmpty()) {
      throw Errors.at(
          format.position(),
          SqlState.DATATYPE_MISMATCH,
          "JSON ENCODING clause is only allowed for bytea input type");
    }
    return typed(value);
  }

  /// Resolves the type of RETURNING, and checks its FORMAT.
  SqlType type(Returning returning) {
    SqlType type = scope.resolve(returning.type(), returning.position());
    if (type.kind().category() == 'P' && type.row() == null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "returning pseudo-types is not supported in SQL/JSON functions");
    }
    Format format = returning.format();
    if (type.kind() != TypeKind.BYTEA && !format.encoding().isEmpty()) {
      throw Errors.at(
          format.position(),
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot set JSON encoding for non-bytea output types");
    }
    requireUtf8(format);
    return type;
  }

  private static void requireUtf8(Format format) {
    if (!format.encoding().isEmpty() && !format.encoding().equals("UTF8")) {
      throw Errors.at(
          format.position(),
          new SqlException(SqlState.FEATURE_NOT_SUPPORTED, "unsupported JSON encoding")
              .withHint("Only UTF8 JSON encoding is supported."));
    }
  }

  Value cast(Value value, SqlType type, int position) {
    return Value.of(coercion.explicit(value, type, position));
  }

  RexNode constant(String text) {
    return coercion.implicit(Constants.string(text, binding), SqlType.TEXT);
  }

  RexNode constant(boolean truth) {
    return binding.rex().makeLiteral(truth);
  }

  static Function function(SqlJsonFunctions function, Dependence dependence) {
    return FunctionLibrary.functions(function.variant(dependence)).getFirst();
  }

  Value call(
      SqlJsonFunctions function, Dependence dependence, SqlType result, List<RexNode> operands) {
    Function chosen = function(function, dependence);
    binding.resolutions().noteFunction(null, chosen);
    return Value.of(binding.call(result, true, new ResolvedOperator(chosen), operands));
  }
}
