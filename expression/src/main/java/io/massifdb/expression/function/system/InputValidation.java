package io.massifdb.expression.function.system;

import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.eval.DomainChecks;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The functions that say whether a text is a value of a type, instead of raising the error.
public final class InputValidation {
  private InputValidation() {}

  public static void register(FunctionRegistry registry) {
    registry
        .strict(
            "pg_input_is_valid(text,text) bool",
            (a, site) -> fault(text(a, 0), text(a, 1), site.context()) == null)
        .with(Flag.STABLE, Flag.GATEWAY_ONLY)
        .newerThan15();
    registry
        .strict(
            "pg_input_error_info(text,text) record",
            (a, site) -> described(fault(text(a, 0), text(a, 1), site.context())))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY)
        .newerThan15();
  }

  private static @Nullable SqlException fault(
      String text, String typeName, EvaluationContext context) {
    SqlType type = context.catalog().type(typeName);
    return fault(
        () ->
            Casts.applyModifiers(TextParser.parse(text, type.base(), context), type.base(), false),
        type,
        context);
  }

  /// Returns the error that makes the input no value of the type, or null. Other errors are still
  /// raised, such as a cancellation, or a division by zero in the condition of a domain.
  public static @Nullable SqlException fault(
      Supplier<@Nullable Object> reading, SqlType type, EvaluationContext context) {
    boolean isRead = false;
    try {
      Object value = reading.get();
      isRead = true;
      DomainChecks.of(type).check(value, context);
      return null;
    } catch (SqlException e) {
      // An error with a context comes from a routine that a condition has called.
      if (e.context() == null && (violatesDomain(e) || (!isRead && blamesInput(e.state())))) {
        return e;
      }
      throw e;
    }
  }

  private static boolean violatesDomain(SqlException error) {
    return error.subject().dataType() != null;
  }

  /// The classes are those of data, of names and syntax, and of schemas; 54000 is a size limit.
  private static boolean blamesInput(SqlState state) {
    return state.code().matches("(22|42|3F)...|54000")
        && !state.equals(SqlState.INSUFFICIENT_PRIVILEGE);
  }

  private static RecordValue described(@Nullable SqlException fault) {
    return new RecordValue(
        Collections.nCopies(4, SqlType.TEXT),
        fault == null
            ? Collections.<@Nullable Object>nCopies(4, null)
            : Arrays.<@Nullable Object>asList(
                fault.message(), fault.detail(), fault.hint(), fault.state().code()));
  }
}
