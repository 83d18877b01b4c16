package io.massifdb.fuzzer.query;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A type whose equal values can differ in form, with a few such values.
///
/// @param setup creates what the type needs
/// @param collation a COLLATE clause, or empty
/// @param classes the texts of values; those of one class are equal
/// @param telling conditions on `$` that hold for only some values of a class. None has an AND
/// @param isIndexable whether both servers can index the type and partition by it
record EqualValueSample(
    List<String> setup,
    String type,
    String collation,
    List<List<String>> classes,
    List<String> telling,
    boolean isIndexable) {
  private static final String CITEXT = "CREATE EXTENSION IF NOT EXISTS citext";
  private static final String IGNORING_CASE =
      "CREATE COLLATION ci (provider = icu, locale = 'und-u-ks-level2', deterministic = false)";
  private static final List<List<String>> WORDS = classes("ann|Ann|ANN", "bob|Bob", "eve|EVE|eVe");
  private static final List<List<String>> NUMBERS =
      classes("1|1.0|1.00", "0|0.000", "2.5|2.50", "-3|-3.0000000000000000000000");

  static final List<EqualValueSample> ALL =
      List.of(
          of("numeric", NUMBERS, "scale($) > 0", "$::text = '1.0'", "$ / 7 = -3 / 7.0"),
          of("float8", classes("0|-0", "1.5", "NaN"), "$::text = '-0'", "atan2($, -1) > 0"),
          of("float4", classes("0|-0", "2"), "$::text = '0'", "$::float8::text = '-0'"),
          of(
              "interval",
              classes("1 day|24:00:00", "1 mon|30 days|720:00:00", "0|1 day -24:00:00"),
              "extract(day FROM $) > 0",
              "date '2024-02-01' + $ = date '2024-03-01'",
              "$::interval day = $",
              "date_trunc('day', $) > '0'"),
          of("bpchar", classes("a|a |a  ", "b|b "), "octet_length($) = 1", "$ LIKE '_ '"),
          of(
              "jsonb",
              classes("{\"n\": 1}|{\"n\": 1.0}", "{\"n\": 2.5}|{\"n\": 2.50}", "[0]|[0.0]"),
              "$ ->> 'n' = '1'",
              "($ -> 'n')::text = '2.50'",
              "$ @> '{\"n\": 1}'"),
          of(
              "numeric[]",
              classes("{1,2}|{1.0,2}|{1,2.00}", "{0,NULL}|{0.0,NULL}"),
              "scale($[1]) = 0",
              "$::text[] @> '{1}'",
              "$ && '{2}'"),
          of(
              "numrange",
              classes("[1,2)|[1.0,2)|[1,2.00)", "(,0]|(,0.0]"),
              "scale(upper($)) = 0",
              "$ && '[1,3]'"),
          of("citext", WORDS, "$ = 'ann'::text", "$::text < 'a'", "$::text IN ('Ann', 'bob')")
              .after(CITEXT),
          of("citext[]", classes("{a,b}|{A,b}", "{c}|{C}"), "$::text[] && '{a,c}'", "$ @> '{a}'")
              .after(CITEXT),
          of(
                  "text",
                  WORDS,
                  "$ = 'ann' COLLATE \"C\"",
                  "$ < 'b' COLLATE \"en-x-icu\"",
                  "ascii($) > 96")
              .ignoringCase(),
          of("varchar(5)", WORDS, "$ COLLATE \"C\" = ANY ('{Ann,bob}')", "md5($) < '8'")
              .ignoringCase(),
          of("char(4)", WORDS, "$ COLLATE \"C\" = 'Ann'", "ascii($) < 97").ignoringCase(),
          of("text[]", classes("{a,b}|{A,b}", "{c}|{C}"), "$ COLLATE \"C\" = '{c}'", "$ && '{a}'")
              .ignoringCase(),
          of("nummultirange", classes("{[1,2)}|{[1.0,2)}", "{}"), "scale(lower($)) = 0"),
          of("span", classes("[0,1)|[-0,1)", "(,0]|(,-0]"), "lower($)::text = '-0'")
              .after("CREATE TYPE span AS RANGE (subtype = float8)"),
          of("amount", NUMBERS, "scale($) = 0").after("CREATE DOMAIN amount AS numeric"),
          new EqualValueSample(
              List.of("CREATE TYPE measure AS (n numeric, i interval)"),
              "measure",
              "",
              classes("(1,1 day)|(1.0,1 day)|(1,24:00:00)", "(2,)|(2.0,)"),
              List.of("scale(($).n) = 0", "$ *= '(1,1 day)'::measure"),
              false));

  private static EqualValueSample of(String type, List<List<String>> classes, String... telling) {
    return new EqualValueSample(List.of(), type, "", classes, List.of(telling), true);
  }

  private static List<List<String>> classes(String... forms) {
    return Stream.of(forms).map(it -> List.of(it.split("\\|"))).toList();
  }

  private EqualValueSample after(String statement) {
    return new EqualValueSample(List.of(statement), type, collation, classes, telling, isIndexable);
  }

  private EqualValueSample ignoringCase() {
    return new EqualValueSample(
        List.of(IGNORING_CASE), type, " COLLATE ci", classes, telling, isIndexable);
  }

  String literal(String text) {
    return "'" + text + "'::" + type;
  }

  /// An expression for the number of a value's class, which is the same for all its forms.
  String classOf(String value) {
    List<String> branches = new ArrayList<>();
    for (List<String> forms : classes) {
      branches.add(
          "WHEN " + value + " = " + literal(forms.getFirst()) + " THEN " + branches.size());
    }
    return "CASE " + String.join(" ", branches) + " END";
  }
}
