package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A value and its type.
record Datum(@Nullable Object value, SqlType type) {
  static Datum ofText(@Nullable String text) {
    return new Datum(text, SqlType.TEXT);
  }

  static Datum row(SqlType type, List<@Nullable Object> values) {
    return new Datum(new RecordValue(Objects.requireNonNull(type.row()).types(), values), type);
  }

  /// Gives an anonymous record a row type with the fields f1, f2 and so on.
  Datum described() {
    if (!(value instanceof RecordValue record) || type.row() != null) {
      return this;
    }
    List<RowType.Field> fields = new ArrayList<>();
    record.types().forEach(it -> fields.add(new RowType.Field("f" + (fields.size() + 1), it)));
    return new Datum(value, SqlType.row(RowType.of(fields)));
  }

  /// Returns a field, which is NULL if the row is NULL or too short.
  Datum field(int index) {
    if (value instanceof RecordValue record && index < record.values().size()) {
      return new Datum(record.values().get(index), record.types().get(index));
    }
    RowType row = type.row();
    return new Datum(
        null,
        row != null && index < row.fields().size() ? row.fields().get(index).type() : SqlType.TEXT);
  }

  @Nullable String text(EvaluationContext evaluation) {
    return value == null ? null : TextFormat.format(value, type, evaluation);
  }
}
