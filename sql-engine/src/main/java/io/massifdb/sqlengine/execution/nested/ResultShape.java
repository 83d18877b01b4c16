package io.massifdb.sqlengine.execution.nested;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.eval.DomainChecks;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// How a row of the last statement of an SQL function becomes its result.
///
/// @param whole whether the one column is the result; else the columns are its fields
record ResultShape(List<SqlType> columns, SqlType result, boolean whole, DomainChecks rowChecks) {
  private ResultShape(List<SqlType> columns, SqlType result, boolean whole) {
    this(
        columns,
        result,
        whole,
        result.kind() == TypeKind.RECORD && result.domain() != null
            ? DomainChecks.of(result)
            : DomainChecks.NONE);
  }

  /// @throws SqlException 42P13 unless such columns can be assigned to the result
  static ResultShape of(List<SqlType> columns, SqlType result, boolean procedure) {
    if (columns.isEmpty()) {
      throw mismatch(
          result, "Function's final statement must be SELECT or INSERT/UPDATE/DELETE RETURNING.");
    }
    if (result.kind() != TypeKind.RECORD) {
      if (columns.size() != 1) {
        throw mismatch(result, "Final statement must return exactly one column.");
      }
      if (!isAssignable(columns.getFirst(), result)) {
        throw mismatch(result, "Actual return type is " + columns.getFirst().displayName() + ".");
      }
      return new ResultShape(columns, result, true);
    }
    boolean whole =
        !procedure
            && columns.size() == 1
            && columns.getFirst().kind() == TypeKind.RECORD
            && (!isNamed(result)
                || !isNamed(columns.getFirst())
                || columns.getFirst().sameKind(result));
    RowType row = result.row();
    if (!whole && row != null) {
      checkFields(columns, row.types(), result);
    }
    return new ResultShape(columns, result, whole);
  }

  private static boolean isNamed(SqlType type) {
    RowType row = type.row();
    return row != null && row.isNamed();
  }

  private static void checkFields(List<SqlType> columns, List<SqlType> fields, SqlType result) {
    for (int i = 0; i < Math.min(columns.size(), fields.size()); i++) {
      if (!isAssignable(columns.get(i), fields.get(i))) {
        throw mismatch(
            result,
            "Final statement returns %s instead of %s at column %d."
                .formatted(columns.get(i).displayName(), fields.get(i).displayName(), i + 1));
      }
    }
    if (columns.size() != fields.size()) {
      throw mismatch(
          result,
          "Final statement returns too "
              + (columns.size() > fields.size() ? "many" : "few")
              + " columns.");
    }
  }

  private static boolean isAssignable(SqlType from, SqlType to) {
    return from.kind() == TypeKind.UNKNOWN || from.sameKind(to) || Casts.isAssignable(from, to);
  }

  private static SqlException mismatch(SqlType result, String detail) {
    return new SqlException(
        SqlState.INVALID_FUNCTION_DEFINITION,
        "return type mismatch in function declared to return " + result.displayName(),
        detail,
        null);
  }

  @Nullable Object value(@Nullable Object[] values, EvaluationContext context) {
    if (result.kind() != TypeKind.RECORD) {
      SqlType from = columns.getFirst();
      Supplier<@Nullable Object> builtIn =
          () -> Casts.cast(values[0], from, result, false, context);
      return from.sameKind(result)
          ? builtIn.get()
          : context.routines().assigned(values[0], from, result, context, builtIn);
    }
    RecordValue record =
        whole ? (RecordValue) values[0] : new RecordValue(columns, Arrays.asList(values));
    RowType row = result.row();
    RecordValue converted =
        record == null || row == null ? record : Casts.castRow(record, row, false, context);
    rowChecks.check(converted, context);
    return converted;
  }
}
