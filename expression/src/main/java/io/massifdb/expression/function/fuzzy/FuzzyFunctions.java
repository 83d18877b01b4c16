package io.massifdb.expression.function.fuzzy;

import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.small;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import java.util.List;
import java.util.stream.IntStream;

/// The functions of `fuzzystrmatch`.
public final class FuzzyFunctions {
  private FuzzyFunctions() {}

  public static void register(FunctionRegistry registry) {
    registry.strict(
        "levenshtein(text,text) int4", (a, _) -> Levenshtein.PLAIN.between(text(a, 0), text(a, 1)));
    registry.strict(
        "levenshtein(text,text,int4,int4,int4) int4",
        (a, _) ->
            new Levenshtein(integer(a, 2), integer(a, 3), integer(a, 4))
                .between(text(a, 0), text(a, 1)));
    registry.strict(
        "levenshtein_less_equal(text,text,int4) int4",
        (a, _) -> Levenshtein.PLAIN.between(text(a, 0), text(a, 1), integer(a, 2)));
    registry.strict(
        "levenshtein_less_equal(text,text,int4,int4,int4,int4) int4",
        (a, _) ->
            new Levenshtein(integer(a, 2), integer(a, 3), integer(a, 4))
                .between(text(a, 0), text(a, 1), integer(a, 5)));
    for (String name : List.of("soundex", "text_soundex")) {
      registry.strict(name + "(text) text", (a, _) -> PhoneticCodes.soundex(text(a, 0)));
    }
    registry.strict("difference(text,text) int4", (a, _) -> sharedPlaces(text(a, 0), text(a, 1)));
    registry.strict("metaphone(text,int4) text", (a, _) -> Metaphone.of(text(a, 0), small(a, 1)));
    registry.strict(
        "dmetaphone(text) text", (a, _) -> PhoneticCodes.doubleMetaphone(text(a, 0), false));
    registry.strict(
        "dmetaphone_alt(text) text", (a, _) -> PhoneticCodes.doubleMetaphone(text(a, 0), true));
    registry.strict(
        "daitch_mokotoff(text) text[]",
        (a, _) -> {
          List<String> codes = DaitchMokotoff.of(text(a, 0));
          return codes.isEmpty() ? null : ArrayValue.of(SqlType.TEXT, codes);
        });
  }

  /// The number of places at which the Soundex codes agree. Texts without letters agree in all.
  private static long sharedPlaces(String left, String right) {
    String one = PhoneticCodes.soundex(left);
    String other = PhoneticCodes.soundex(right);
    return IntStream.range(0, PhoneticCodes.SOUNDEX_LENGTH)
        .filter(i ->
            (one.isEmpty() || other.isEmpty())
                ? one.equals(other)
                : one.charAt(i) == other.charAt(i))
        .count();
  }
}
