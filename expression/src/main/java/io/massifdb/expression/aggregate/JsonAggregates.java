package io.massifdb.expression.aggregate;

import io.massifdb.expression.function.FunctionRegistry;
import java.util.List;

/// The JSON aggregates that leave out NULL values (`_strict`) or refuse a repeated key (`_unique`).
/// JSON_ARRAYAGG and JSON_OBJECTAGG run as these.
public final class JsonAggregates {
  private JsonAggregates() {}

  public static void register(FunctionRegistry registry) {
    for (String type : List.of("json", "jsonb")) {
      boolean binary = type.equals("jsonb");
      CollectAccumulator.Shape shape =
          binary ? CollectAccumulator.Shape.JSONB : CollectAccumulator.Shape.JSON;
      registry
          .aggregate(
              type + "_agg_strict(anyelement) " + type,
              (types, _, context) ->
                  new CollectAccumulator(types.getFirst(), types, shape, context).withoutNulls())
          .newerThan15();
      for (String suffix : List.of("_strict", "_unique", "_unique_strict")) {
        JsonObjectAccumulator.Options options =
            new JsonObjectAccumulator.Options(
                binary, suffix.contains("strict"), suffix.contains("unique"));
        registry
            .aggregate(
                type + "_object_agg" + suffix + "(any,any) " + type,
                (types, _, context) -> new JsonObjectAccumulator(types, options, context))
            .newerThan15();
      }
    }
  }
}
