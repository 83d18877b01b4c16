package io.massifdb.expression.function.trigram;

import static io.massifdb.expression.function.Arguments.real;
import static io.massifdb.expression.function.Arguments.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;

/// The functions and operators of `pg_trgm`.
public final class TrigramFunctions {
  private TrigramFunctions() {}

  public static void register(FunctionRegistry registry) {
    for (Similarity measure : Similarity.values()) {
      registry.strict(
          measure.function() + "(text,text) float4",
          (a, _) -> (double) measure.of(text(a, 0), text(a, 1)));
      operators(registry, measure, measure.test, measure.distance, 0);
      if (measure != Similarity.SIMILARITY) {
        operators(registry, measure, measure.reversedTest, measure.reversedDistance, 1);
      }
    }
    registry.strict("show_trgm(text) text[]", (a, _) -> shown(text(a, 0)));
    registry
        .strict(
            "show_limit() float4",
            (_, site) -> (double) (float) Similarity.SIMILARITY.threshold(site.context()))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .strict(
            "set_limit(float4) float4",
            (a, site) -> {
              site.context()
                  .changeSetting(
                      Similarity.SIMILARITY.setting(), Float.toString((float) real(a, 0)), false);
              return a[0];
            })
        .with(Flag.VOLATILE, Flag.GATEWAY_ONLY);
  }

  /// @param first the operand that is the measure's first argument
  private static void operators(
      FunctionRegistry registry, Similarity measure, String test, String distance, int first) {
    registry
        .strict(
            test + "(text,text) bool",
            (a, site) ->
                measure.of(text(a, first), text(a, 1 - first)) >= measure.threshold(site.context()))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry.strict(
        distance + "(text,text) float4",
        (a, _) -> (double) (1 - measure.of(text(a, first), text(a, 1 - first))));
  }

  private static ArrayValue shown(String text) {
    return ArrayValue.of(
        SqlType.TEXT,
        IntStream.of(Trigrams.of(text).distinct())
            .mapToObj(Trigrams::bytes)
            .sorted(Arrays::compare)
            .map(it -> {
              String plain = new String(it, UTF_8);
              return plain.matches("[ 0-9a-zA-Z]{3}") ? plain : "0x" + HexFormat.of().formatHex(it);
            })
            .toList());
  }
}
