package io.massifdb.expression.function.sqljson;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.function.sqljson.JsonQuery.Behavior;
import io.massifdb.expression.json.JsonPathSteps;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Computes a [JsonQuery] for one document after the other.
final class QueryEvaluation {
  private static final SqlState MORE_THAN_ONE_ITEM = new SqlState("22034");
  private static final SqlState NO_ITEM = new SqlState("22035");
  private static final SqlState SCALAR_REQUIRED = new SqlState("2203F");

  /// @param outcome see [JsonQuery#hasDefault]
  record Result(@Nullable Object value, @Nullable Long outcome) {}

  private final JsonQuery query;
  private final ItemConversion conversion;
  private final boolean raises;

  QueryEvaluation(JsonQuery query, SqlType type, EvaluationContext context) {
    this.query = query;
    this.conversion = new ItemConversion(type, context);
    this.raises = query.onError() == Behavior.ERROR;
  }

  /// @param steps null if the document or the path is NULL
  Result of(@Nullable JsonPathSteps steps) {
    if (steps == null) {
      return converted(null);
    }
    if (query.kind() == JsonQuery.Kind.EXISTS) {
      Boolean exists = steps.exists(!raises);
      return exists == null ? failed() : converted(exists);
    }
    List<Object> items = steps.selected(!raises);
    if (items == null) {
      return failed();
    }
    if (items.isEmpty()) {
      return empty();
    }
    return query.kind() == JsonQuery.Kind.VALUE ? scalar(items) : wrapped(items);
  }

  private Result scalar(List<Object> items) {
    Object item = items.getFirst();
    if (items.size() == 1 && !(item instanceof Map<?, ?> || item instanceof List<?>)) {
      return converted(item instanceof JsonText.Null ? null : item);
    }
    if (raises) {
      throw new SqlException(
          items.size() > 1 ? MORE_THAN_ONE_ITEM : SCALAR_REQUIRED,
          pathName() + " must return single scalar item");
    }
    return failed();
  }

  private Result wrapped(List<Object> items) {
    JsonQuery.Wrapper wrapper = query.wrapper();
    if (items.size() == 1 && wrapper != JsonQuery.Wrapper.UNCONDITIONAL) {
      return converted(items.getFirst());
    }
    if (wrapper != JsonQuery.Wrapper.NONE) {
      return converted(items);
    }
    if (raises) {
      throw new SqlException(
              MORE_THAN_ONE_ITEM,
              pathName() + " must return single item when no wrapper is requested")
          .withHint("Use the WITH WRAPPER clause to wrap SQL/JSON items into an array.");
    }
    return failed();
  }

  private String pathName() {
    return query.column().isEmpty()
        ? "JSON path expression in JSON_" + query.kind()
        : "JSON path expression for column \"" + query.column() + "\"";
  }

  private Result converted(@Nullable Object item) {
    try {
      return new Result(convert(item), null);
    } catch (SqlException e) {
      if (raises || !isInvalidInput(e)) {
        throw e;
      }
      return failed();
    }
  }

  private @Nullable Object convert(@Nullable Object item) {
    if (item == null) {
      return conversion.ofNull();
    }
    return switch (query.kind()) {
      case EXISTS -> conversion.ofTruth((Boolean) item);
      case VALUE -> conversion.ofScalar(item);
      case QUERY -> conversion.ofJson(item, query.omitsQuotes());
    };
  }

  /// Whether the type has refused the value. A cancellation or a lack of memory must get through.
  private static boolean isInvalidInput(SqlException error) {
    return switch (error.state().code().substring(0, 2)) {
      case "22", "23", "3F" -> true;
      case "42" -> !error.state().equals(SqlState.INSUFFICIENT_PRIVILEGE);
      default -> false;
    };
  }

  private Result empty() {
    if (query.onEmpty() == Behavior.ERROR) {
      throw new SqlException(
          NO_ITEM,
          "no SQL/JSON item found for specified path"
              + (query.column().isEmpty() ? "" : " of column \"" + query.column() + "\""));
    }
    return instead(query.onEmpty(), JsonQuery.EMPTY);
  }

  private Result failed() {
    return instead(query.onError(), JsonQuery.FAILED);
  }

  private Result instead(Behavior behavior, long outcome) {
    try {
      return switch (behavior) {
        case DEFAULT -> new Result(null, outcome);
        case NULL, UNKNOWN -> new Result(convert(null), null);
        case TRUE, FALSE -> new Result(convert(behavior == Behavior.TRUE), null);
        case EMPTY_ARRAY -> new Result(convert(List.of()), null);
        case EMPTY_OBJECT -> new Result(convert(Map.of()), null);
        case ERROR -> throw new AssertionError("the caller raises the error");
      };
    } catch (SqlException e) {
      throw isInvalidInput(e)
          ? new SqlException(
                  SqlState.DATATYPE_MISMATCH,
                  "could not coerce ON %s expression (%s) to the RETURNING type"
                      .formatted(
                          outcome == JsonQuery.EMPTY ? "EMPTY" : "ERROR",
                          behavior.name().replace('_', ' ')))
              .withDetail(e.message())
          : e;
    }
  }
}
