package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A table with an inverted index is filled, changed and searched. Values come from small sets, so
/// that they often meet, touch and contain each other.
final class InvertedIndexForm {
  private static final String RANGES = "&& @> <@ = -|- << >> &< &>";
  private static final String SHAPES = "&& @> <@ ~= << >> &< &> <<| |>> &<| |&>";

  private final Choices choices;
  private final Subject subject;

  /// @param index what follows USING
  /// @param operators between two values of the type
  private record Subject(String type, String index, String operators, Supplier<String> values) {}

  InvertedIndexForm(Choices choices) {
    this.choices = choices;
    this.subject =
        choices.any(
            new Subject("jsonb", "gin (v)", "@> <@", () -> json(2)),
            new Subject("jsonb", "gin (v jsonb_path_ops)", "@>", () -> json(2)),
            new Subject("int[]", "gin (v)", "&& @> <@ =", () -> "{" + some(this::element) + "}"),
            new Subject("int8range", "gist (v)", RANGES, this::range),
            new Subject("numrange", "spgist (v)", RANGES, this::range),
            new Subject("int4multirange", "gist (v)", RANGES, () -> "{" + some(this::range) + "}"),
            new Subject("box", "gist (v)", SHAPES, () -> point() + "," + point()),
            new Subject(
                "circle", "gist (v)", SHAPES, () -> "<" + point() + "," + choices.below(9) + ">"),
            new Subject("inet", "gist (v inet_ops)", "&& << <<= >> >>= =", this::network));
  }

  List<Tree> statements() {
    List<Tree> statements = new ArrayList<>();
    boolean excludes = subject.index().startsWith("gist") && choices.percent(40);
    String constraint = ", EXCLUDE USING " + subject.index().replace(")", " WITH &&)");
    statements.add(
        sql(
            "CREATE TABLE searched (id int PRIMARY KEY, v " + subject.type(),
            excludes ? constraint : "",
            ")"));
    List<Tree> rows =
        IntStream.range(0, 30).mapToObj(id -> sql("(" + id + ", " + value() + ")")).toList();
    statements.add(
        sql(
            "INSERT INTO searched VALUES ",
            new Tree.Listed(", ", rows, 1),
            excludes ? " ON CONFLICT DO NOTHING" : ""));
    if (!excludes) {
      statements.add(
          choices.between(1, 2), sql("CREATE INDEX ON searched USING " + subject.index()));
      statements.add(
          sql("UPDATE searched SET v = " + value() + " WHERE id % 3 = 0 AND ", condition()));
    }
    statements.add(sql("DELETE FROM searched WHERE id % 4 = 0 AND ", condition()));
    statements.add(
        choices.percent(20)
            ? sql(
                "SELECT n, id FROM (VALUES (1, %s), (2, %s)) o (n, w) LEFT JOIN searched ON v %s w"
                    .formatted(value(), value(), operator()))
            : sql("SELECT id FROM searched WHERE ", condition()));
    return statements;
  }

  private Tree condition() {
    Tree first = comparison();
    return choices.percent(70)
        ? first
        : sql("(", first, Tree.option(choices.any(" AND ", " OR "), comparison()), ")");
  }

  private Tree comparison() {
    if (subject.type().equals("jsonb") && choices.percent(50)) {
      return sql(
          choices.any(
              "v ? '%s'".formatted(key()),
              "v ?| '{%s}'".formatted(some(this::key)),
              "v ?& '{%s}'".formatted(some(this::key)),
              "v @@ '$.%s == %s'".formatted(key(), json(0)),
              "v @? '$.%s[*] ? (@.%s == %s)'".formatted(key(), key(), json(0))));
    }
    return choices.percent(70)
        ? sql("v " + operator() + " " + value())
        : sql(value() + " " + operator() + " v");
  }

  private String operator() {
    return choices.any(subject.operators().split(" "));
  }

  private String value() {
    return (choices.percent(4) ? "NULL" : "'" + subject.values().get() + "'")
        + "::"
        + subject.type();
  }

  private String some(Supplier<String> parts) {
    return Stream.generate(parts).limit(choices.below(4)).collect(Collectors.joining(","));
  }

  private String element() {
    return choices.any("1", "2", "3", "4", "-1", "NULL");
  }

  private String key() {
    return choices.any("a", "b", "c");
  }

  private String json(int depth) {
    return switch (depth == 0 ? 0 : choices.below(4)) {
      case 0 -> choices.any("1", "1.0", "2", "\"a\"", "\"1\"", "true", "null");
      case 1 -> "[" + some(() -> json(depth - 1)) + "]";
      default -> "{" + some(() -> "\"" + key() + "\": " + json(depth - 1)) + "}";
    };
  }

  private String range() {
    int low = choices.between(-20, 20);
    int high = low + choices.any(0, 1, 2, 5, 15, 16, 17, 300);
    return choices.any("[", "(")
        + (choices.percent(8) ? "" : low)
        + ","
        + (choices.percent(8) ? "" : high)
        + choices.any(")", "]");
  }

  private String point() {
    return "(" + choices.between(-6, 6) + "," + choices.between(-6, 6) + ")";
  }

  private String network() {
    return choices.percent(10)
        ? "::a/" + choices.any(0, 64, 128)
        : "10.%d.0.%d/%d"
            .formatted(
                choices.any(0, 1, 128, 255), choices.below(2), choices.any(0, 8, 9, 16, 31, 32));
  }
}
