package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A table of ranges, bit strings, money, boxes or collated strings, with or without an index,
/// which is filtered, joined, grouped and sorted.
final class TypeForm {
  /// @param tests operators that give a boolean
  /// @param operations operators that give a value of the type
  private record Sample(
      String type, Supplier<String> value, List<String> tests, List<String> operations) {}

  private static final List<String> ORDER = List.of("=", "<>", "<", "<=", ">", ">=");
  private static final List<String> PLACES =
      List.of("=", "<", ">=", "&&", "@>", "<@", "<<", ">>", "&<", "&>");

  private final Choices choices;

  TypeForm(Choices choices) {
    this.choices = choices;
  }

  List<Tree> statements() {
    Sample sample = sample();
    boolean ordered = !sample.type().equals("box");
    List<Tree> statements = new ArrayList<>();
    if (sample.type().startsWith("own")) {
      statements.add(sql("CREATE TYPE ownrange AS RANGE (subtype = float8)"));
    }
    statements.add(sql("CREATE TABLE typed (id int PRIMARY KEY, v " + sample.type() + ")"));
    List<Tree> rows = new ArrayList<>();
    for (int id = choices.between(3, 12); id > 0; id--) {
      rows.add(sql("(" + id + ", " + (choices.percent(10) ? "NULL" : literal(sample)) + ")"));
    }
    statements.add(sql("INSERT INTO typed VALUES ", new Tree.Listed(", ", rows, 1)));
    if (ordered && choices.percent(50)) {
      statements.add(sql("CREATE INDEX ON typed (v" + choices.any("", " DESC") + ")"));
    }
    statements.add(sql(query(sample, ordered)));
    return statements;
  }

  private String query(Sample sample, boolean ordered) {
    String test = " " + choices.of(sample.tests()) + " ";
    return switch (choices.below(ordered ? 5 : 3)) {
      case 0 -> "SELECT id FROM typed WHERE v" + test + literal(sample);
      case 1 -> "SELECT a.id, b.id FROM typed a JOIN typed b ON a.v" + test + "b.v";
      case 2 ->
          "SELECT (a.v " + choices.of(sample.operations()) + " b.v)::text FROM typed a, typed b";
      case 3 -> "SELECT min(id), count(*) FROM typed GROUP BY v";
      default -> "SELECT id, rank() OVER (ORDER BY v" + choices.any("", " DESC") + ") FROM typed";
    };
  }

  private Sample sample() {
    return choices.any(
        new Sample(
            choices.any("int4range", "numrange", "ownrange"), this::range, PLACES, List.of("*")),
        new Sample(
            choices.any("int8multirange", "nummultirange", "ownmultirange"),
            () -> "{" + some(3, ",", this::range) + "}",
            PLACES.subList(0, 8),
            List.of("+", "-", "*")),
        new Sample("varbit", () -> some(10, "", () -> choices.any("0", "1")), ORDER, List.of("||")),
        new Sample("money", () -> choices.between(-9, 9) + ".25", ORDER, List.of("+", "-")),
        new Sample("box", () -> point() + "," + point(), PLACES, List.of("#")),
        new Sample(
            "text COLLATE \"" + choices.any("de", "sv", "en") + "-x-icu\"",
            () -> some(3, "", () -> choices.any("a", "A", "ä", "b", "Z", "ö", " ", "1")),
            ORDER,
            List.of("||")));
  }

  private String range() {
    int lower = choices.between(-3, 6);
    return choices.any("[", "(")
        + (choices.percent(10) ? "" : lower)
        + ","
        + (choices.percent(10) ? "" : lower + choices.below(5))
        + choices.any("]", ")");
  }

  private String point() {
    return "(" + choices.below(5) + "," + choices.below(5) + ")";
  }

  private String some(int most, String separator, Supplier<String> part) {
    return IntStream.range(0, choices.between(0, most))
        .mapToObj(_ -> part.get())
        .collect(Collectors.joining(separator));
  }

  private static String literal(Sample sample) {
    return "'" + sample.value().get() + "'::" + sample.type();
  }
}
