package io.massifdb.expression.function.sqljson;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.eval.DomainChecks;
import io.massifdb.expression.function.json.JsonRows;
import io.massifdb.expression.json.JsonDateTime;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts the items of a path to the type of RETURNING. Most go through the type's text form, so
/// the number 1.5 is no integer.
final class ItemConversion {
  private final SqlType type;
  private final DomainChecks checks;
  private final EvaluationContext context;

  ItemConversion(SqlType type, EvaluationContext context) {
    this.type = type;
    this.checks = DomainChecks.of(type);
    this.context = context;
  }

  @Nullable Object ofNull() {
    return checked(null);
  }

  /// For JSON_EXISTS.
  @Nullable Object ofTruth(boolean truth) {
    return switch (type.kind()) {
      case BOOLEAN -> checked(truth);
      case INT4 -> checked(truth ? 1L : 0L);
      default -> ofJson(truth, false);
    };
  }

  /// For JSON_VALUE.
  @Nullable Object ofScalar(Object item) {
    DomainType domain = type.domain();
    if (domain != null && (domain.notNull() || !domain.checks().isEmpty())) {
      return ofJson(item, true);
    }
    if (domain == null && (type.kind() == TypeKind.JSON || type.kind() == TypeKind.JSONB)) {
      return JsonText.write(item);
    }
    return ofText(
        switch (item) {
          case Boolean truth -> truth ? "t" : "f";
          case JsonDateTime time ->
              TextFormat.format(time.value(), SqlType.of(time.kind()), context);
          default -> item.toString();
        });
  }

  /// For JSON_QUERY, which also makes rows of objects and SQL arrays of arrays.
  @Nullable Object ofJson(Object item, boolean omitsQuotes) {
    if (omitsQuotes) {
      return ofText(
          item instanceof String || item instanceof JsonDateTime
              ? item.toString()
              : JsonText.write(item));
    }
    String json = JsonText.write(item);
    RowType row = type.row();
    if (row != null) {
      if (!(item instanceof Map<?, ?>)) {
        throw SqlException.invalidParameter(
            "cannot call populate_composite on "
                + (item instanceof List<?> ? "an array" : "a scalar"));
      }
      return checked(new JsonRows(context).row(json, row, null));
    }
    if (type.isArray()) {
      return checked(new JsonRows(context).array(json, type));
    }
    return type.kind() == TypeKind.JSONB ? checked(json) : ofText(json);
  }

  private @Nullable Object ofText(String text) {
    return checked(Casts.cast(text, SqlType.UNKNOWN, type.base(), false, context));
  }

  private @Nullable Object checked(@Nullable Object value) {
    checks.check(value, context);
    return value;
  }
}
