package io.massifdb.expression.datatype.citext;

import io.massifdb.expression.aggregate.AggregateFunctions;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.BuiltIns;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.text.Texts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The functions in which `citext` differs from `text`: patterns and searches ignore case.
public final class CitextFunctions {
  private CitextFunctions() {}

  public static void register(FunctionRegistry registry) {
    for (String pattern : List.of("citext", "text")) {
      for (String symbol : List.of("~~", "!~~", "~", "!~")) {
        Function.Scalar folding = (a, site) -> ofText(symbol + "*(text,text)").call(a, site);
        registry.strict(symbol + "(citext," + pattern + ") bool", folding);
        registry.strict(symbol + "*(citext," + pattern + ") bool", folding);
      }
    }
    regular(registry, "regexp_match", 2, "text[]");
    regular(registry, "regexp_split_to_array", 2, "text[]");
    regular(registry, "regexp_replace", 3, "text");
    regularRows(registry, "regexp_matches", "text[]");
    regularRows(registry, "regexp_split_to_table", "text");
    registry.strict(
        "strpos(citext,citext) int4",
        (a, site) ->
            ofText("strpos(text,text)").call(new Object[] {folded(a, 0), folded(a, 1)}, site));
    registry.strict(
        "replace(citext,citext,citext) text",
        (a, _) -> LongTexts.join(Arguments.text(a, 2), parts(a)));
    registry.strict(
        "split_part(citext,citext,int4) text",
        (a, _) -> {
          List<String> parts = parts(a);
          int number = Arguments.small(a, 2);
          return number < 1 || number > parts.size() ? null : parts.get(number - 1);
        });
    registry.strict("translate(citext,citext,text) text", CitextFunctions::translate);
    for (int sign : new int[] {-1, 1}) {
      registry.mergeable(
          (sign < 0 ? "min" : "max") + "(citext) citext",
          (_, result) ->
              AggregateFunctions.fold(
                  result, (a, b) -> Comparisons.compare(a, b, result) * sign > 0 ? a : b));
    }
  }

  private static Function.Scalar ofText(String signature) {
    return (Function.Scalar) BuiltIns.ALL.function(signature).implementation();
  }

  private static String folded(@Nullable Object[] a, int index) {
    return Texts.lower(Arguments.text(a, index));
  }

  private static void regular(FunctionRegistry registry, String name, int count, String result) {
    String plain = name + "(" + "text,".repeat(count) + "text)";
    registry.strict(
        name + "(citext,citext," + "text,".repeat(count - 2) + "text=) " + result,
        (a, site) -> ofText(plain).call(withFlags(a, count), site));
  }

  private static void regularRows(FunctionRegistry registry, String name, String result) {
    registry.rows(
        name + "(citext,citext,text=) " + result,
        (a, site) ->
            ((Function.SetReturning)
                    BuiltIns.ALL.function(name + "(text,text,text)").implementation())
                .call(withFlags(a, 2), site));
  }

  /// Adds the flag `i`, unless the flag `c` asks for a case-sensitive match.
  private static @Nullable Object[] withFlags(@Nullable Object[] a, int index) {
    String flags = a.length > index ? Arguments.text(a, index) : "";
    @Nullable Object[] all = Arrays.copyOf(a, index + 1);
    all[index] = flags.contains("c") ? flags : flags + "i";
    return all;
  }

  /// Splits the first argument at the second, ignoring case.
  private static List<String> parts(@Nullable Object[] a) {
    String text = Arguments.text(a, 0);
    String lower = folded(a, 0);
    String separator = folded(a, 1);
    List<String> parts = new ArrayList<>();
    int from = 0;
    for (int at = LongTexts.indexOf(lower, separator, 0);
        at >= 0 && !separator.isEmpty();
        at = LongTexts.indexOf(lower, separator, from)) {
      LongLoop.turn(parts.size());
      parts.add(text.substring(from, at));
      from = at + separator.length();
    }
    parts.add(text.substring(from));
    return parts;
  }

  private static @Nullable Object translate(@Nullable Object[] a, Function.CallSite site) {
    Function.Scalar translate = ofText("translate(text,text,text)");
    Object upper = ofText("upper(text)").call(new @Nullable Object[] {a[1]}, site);
    Object first = translate.call(new @Nullable Object[] {a[0], folded(a, 1), a[2]}, site);
    return translate.call(new @Nullable Object[] {first, upper, a[2]}, site);
  }
}
