package io.massifdb.expression.function.json;

import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.json.JsonPath.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Derives an index query over [JsonTerms] from the `keys == literal` comparisons of a path.
final class JsonPathTerms {
  private JsonPathTerms() {}

  /// The location that part of a path selects.
  ///
  /// @param path hash of the keys so far; null if they are unknown
  /// @param needed the terms that a document must have for the part to yield any item
  private record Place(@Nullable Long path, TermQuery needed) {
    static final Place UNKNOWN = new Place(null, TermQuery.ALL);
  }

  static TermQuery exists(JsonPath path) {
    return place(path.root(), null).needed();
  }

  static TermQuery holds(JsonPath path) {
    return truth(path.root(), null);
  }

  /// @param current the path of `@`
  private static Place place(Node node, @Nullable Long current) {
    return switch (node) {
      case JsonPath.Item item ->
          new Place(item.current() ? current : Long.valueOf(JsonTerms.ROOT), TermQuery.ALL);
      case JsonPath.Elements elements -> place(elements.of(), current);
      case JsonPath.Member member -> {
        Place of = place(member.of(), current);
        Long path = of.path();
        String key = member.key();
        yield new Place(
            path == null || key == null ? null : JsonTerms.below(path, key), of.needed());
      }
      case JsonPath.Filter filter -> {
        Place of = place(filter.of(), current);
        yield new Place(
            of.path(), TermQuery.and(List.of(of.needed(), truth(filter.condition(), of.path()))));
      }
      default -> Place.UNKNOWN;
    };
  }

  private static TermQuery truth(Node node, @Nullable Long current) {
    return switch (node) {
      case JsonPath.Both(Node left, Node right) ->
          TermQuery.and(List.of(truth(left, current), truth(right, current)));
      case JsonPath.Either(Node left, Node right) ->
          TermQuery.or(List.of(truth(left, current), truth(right, current)));
      case JsonPath.Exists(Node operand) -> place(operand, current).needed();
      case JsonPath.Comparison(String symbol, Node left, Node right) when symbol.equals("==") ->
          TermQuery.and(List.of(equal(left, right, current), equal(right, left, current)));
      default -> TermQuery.ALL;
    };
  }

  private static TermQuery equal(Node items, Node other, @Nullable Long current) {
    if (!(other instanceof JsonPath.Literal(Object scalar))) {
      return TermQuery.ALL;
    }
    Place place = place(items, current);
    Long path = place.path();
    return path == null
        ? place.needed()
        : TermQuery.and(
            List.of(place.needed(), TermQuery.term(JsonTerms.scalarTerm(path, scalar))));
  }
}
