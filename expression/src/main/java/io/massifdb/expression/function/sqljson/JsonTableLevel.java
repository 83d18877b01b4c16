package io.massifdb.expression.function.sqljson;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.json.JsonPathParser;
import io.massifdb.expression.json.JsonPathText;
import io.massifdb.expression.json.JsonText;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A row path of JSON_TABLE with its columns. In a row, those of the nested paths follow them.
public record JsonTableLevel(JsonPath path, List<Column> columns, List<JsonTableLevel> nested) {
  public sealed interface Column {}

  public record Ordinality() implements Column {}

  /// It takes two fields of the row if its query [has a default][JsonQuery#hasDefault].
  public record Queried(JsonQuery query, JsonPath path) implements Column {}

  /// The form in which a call carries the layout: `[path, [[query, path], …], [level, …]]`.
  public String text() {
    return JsonText.write(json());
  }

  private List<Object> json() {
    return List.of(
        JsonPathText.of(path),
        Each.map(columns, JsonTableLevel::json),
        Each.map(nested, JsonTableLevel::json));
  }

  private static List<String> json(Column column) {
    return switch (column) {
      case Ordinality _ -> List.of();
      case Queried it -> List.of(it.query().text(), JsonPathText.of(it.path()));
    };
  }

  static JsonTableLevel of(String text) {
    return level(JsonText.parse(text));
  }

  private static JsonTableLevel level(@Nullable Object json) {
    List<?> parts = list(json);
    return new JsonTableLevel(
        JsonPathParser.parse(String.valueOf(parts.get(0))),
        list(parts.get(1)).stream().map(JsonTableLevel::column).toList(),
        list(parts.get(2)).stream().map(JsonTableLevel::level).toList());
  }

  private static Column column(@Nullable Object json) {
    List<?> parts = list(json);
    return parts.isEmpty()
        ? new Ordinality()
        : new Queried(
            JsonQuery.of(String.valueOf(parts.get(0))),
            JsonPathParser.parse(String.valueOf(parts.get(1))));
  }

  private static List<?> list(@Nullable Object json) {
    return (List<?>) requireNonNull(json);
  }
}
