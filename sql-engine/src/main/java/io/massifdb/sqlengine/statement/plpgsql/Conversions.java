package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.eval.DomainChecks;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// PL/pgSQL's conversion of a value: by an assignment cast, and where there is none, through text.
final class Conversions {
  private static final int CHECKS_MAX = 256;

  private final Map<SqlType, DomainChecks> checks = new HashMap<>();

  @Nullable Object convert(Datum datum, SqlType to, EvaluationContext evaluation) {
    Object value = datum.value();
    if (datum.type().equals(to)) {
      return value;
    }
    Object converted =
        evaluation
            .routines()
            .assigned(
                value,
                datum.type(),
                to.base(),
                evaluation,
                () -> value == null ? null : plain(value, datum, to.base(), evaluation));
    if (to.domain() != null || to.hasDomainParts()) {
      if (checks.size() == CHECKS_MAX) {
        checks.clear();
      }
      checks.computeIfAbsent(to, DomainChecks::of).check(converted, evaluation);
    }
    return converted;
  }

  private @Nullable Object plain(
      Object value, Datum datum, SqlType to, EvaluationContext evaluation) {
    SqlType from = datum.type().base();
    if (value instanceof RecordValue && to.kind() == TypeKind.RECORD) {
      RowType row = to.row();
      return row == null ? value : fields(datum, row, evaluation);
    }
    if (Casts.isAssignable(from, to)) {
      return Casts.cast(value, from, to, false, evaluation);
    }
    Object parsed =
        TextParser.parse(
            TextFormat.format(value, from, evaluation), to.withoutModifiers(), evaluation);
    return Casts.applyModifiers(parsed, to, false);
  }

  /// Converts fields by position. Missing fields are NULL and extra ones are dropped.
  private RecordValue fields(Datum row, RowType to, EvaluationContext evaluation) {
    List<@Nullable Object> values = new ArrayList<>(to.fields().size());
    for (RowType.Field field : to.fields()) {
      values.add(convert(row.field(values.size()), field.type(), evaluation));
    }
    return new RecordValue(to.types(), values);
  }
}
