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

/// A table of documents, names, key-value sets, paths, integer lists or cubes is filled, indexed,
/// changed and searched. All are made of a few words, so that conditions often hold.
final class SearchForm {
  private final Choices choices;

  /// @param extension empty if it needs none
  /// @param indexClass empty for the type's default
  /// @param results expressions over the column `v`, as the conditions are
  private record Subject(
      String extension,
      String type,
      String indexClass,
      Supplier<String> values,
      Supplier<String> conditions,
      Supplier<String> results) {}

  SearchForm(Choices choices) {
    this.choices = choices;
  }

  List<Tree> statements() {
    String method = choices.any("gin", "gist");
    Subject subject =
        choices.any(
            documents(), documents(), names(method), sets(), paths(), lists(method), cubes());
    List<Tree> statements = new ArrayList<>();
    if (!subject.extension().isEmpty()) {
      statements.add(sql("CREATE EXTENSION IF NOT EXISTS " + subject.extension()));
    }
    statements.add(sql("CREATE TABLE searched (id int PRIMARY KEY, v " + subject.type() + ")"));
    List<Tree> rows =
        IntStream.range(0, 20)
            .mapToObj(id ->
                sql("(" + id + ", " + (choices.percent(5) ? "NULL" : subject.values().get()) + ")"))
            .toList();
    statements.add(sql("INSERT INTO searched VALUES ", new Tree.Listed(", ", rows, 1)));
    if (choices.percent(80)) {
      statements.add(
          statements.size() - choices.below(2),
          sql(
              "CREATE INDEX ON searched USING %s (v %s)"
                  .formatted(
                      List.of("ltree", "cube").contains(subject.type()) ? "gist" : method,
                      subject.indexClass())));
    }
    statements.add(
        sql(
            "UPDATE searched SET v = "
                + subject.values().get()
                + " WHERE id % 3 = 0 AND "
                + subject.conditions().get()));
    statements.add(
        sql(
            "SELECT id",
            Tree.option(", " + subject.results().get()),
            " FROM searched WHERE " + subject.conditions().get(),
            Tree.option(choices.any(" AND ", " OR ", " OR ") + subject.conditions().get())));
    return statements;
  }

  private Subject documents() {
    return new Subject(
        "",
        "tsvector",
        "",
        () ->
            "setweight(to_tsvector('english', '%s'), 'A') || to_tsvector('english', '%s')"
                .formatted(text(3), text(9)),
        () -> "v @@ " + query(),
        () ->
            choices.any(
                "v",
                query(),
                "round(ts_rank(v, %s, %d)::numeric, 4)"
                    .formatted(query(), choices.any(0, 1, 2, 32)),
                "round(ts_rank_cd(v, %s, %d)::numeric, 4)"
                    .formatted(query(), choices.any(0, 4, 8, 16)),
                "ts_headline('english', '%s', plainto_tsquery('english', '%s'), 'MaxWords=6, MinWords=2, MaxFragments=%d')"
                    .formatted(text(30), text(3), choices.below(3))));
  }

  private String query() {
    return switch (choices.below(6)) {
      case 0 -> "plainto_tsquery('english', '" + text(3) + "')";
      case 1 -> "phraseto_tsquery('english', '" + text(4) + "')";
      case 2 ->
          "websearch_to_tsquery('english', '"
              + some(4, " ", () -> choices.any("", "", "-", "or ", "\"") + word())
              + "')";
      default -> "to_tsquery('english', '" + operators(2) + "')";
    };
  }

  private String operators(int depth) {
    String sign = choices.percent(15) ? "!" : "";
    return depth == 0 || choices.percent(25)
        ? sign + word() + choices.any("", "", "", ":*", ":A")
        : sign
            + "("
            + operators(depth - 1)
            + choices.any(" & ", " | ", " | ", " <-> ", " <2> ")
            + operators(depth - 1)
            + ")";
  }

  private Subject names(String method) {
    return new Subject(
        "pg_trgm",
        "text",
        method + "_trgm_ops",
        () -> "'" + text(4) + "'",
        () ->
            choices.any(
                "v %s '%s'".formatted(choices.any("%", "%>", "%>>", "<%", "="), text(3)),
                "v %s '%%%s'"
                    .formatted(
                        choices.any("LIKE", "ILIKE"),
                        some(3, choices.any("%", "_", " "), this::piece) + choices.any("", "%")),
                "v %s '%s'"
                    .formatted(
                        choices.any("~", "~*"),
                        some(3, choices.any("", ".*", "|"), this::regexPart))),
        () ->
            choices.any("similarity", "word_similarity", "strict_word_similarity")
                + "('"
                + text(3)
                + "', v)");
  }

  private String regexPart() {
    return choices
        .any(
            "%s",
            "%s",
            "%s?",
            "(%s)?",
            "(%s|rat)",
            "%s*",
            "%s+",
            "%s{0,2}",
            "^%s",
            "%s$",
            "[a-z]%s",
            "\\w%s",
            "%s\\s",
            "\\m%s")
        .formatted(piece());
  }

  private Subject sets() {
    Supplier<String> values =
        () ->
            "'" + some(4, ",", () -> label() + "=>" + choices.any("1", "2", "NULL")) + "'::hstore";
    return new Subject(
        "hstore",
        "hstore",
        "",
        values,
        () ->
            choices.any(
                "v " + choices.any("@> ", "<@ ", "= ") + values.get(),
                "v ? '" + label() + "'",
                "v %s '{%s}'".formatted(choices.any("?|", "?&"), some(3, ",", this::label))),
        () ->
            choices.any(
                "v",
                "akeys(v)",
                "v -> '" + label() + "'",
                "v || " + values.get(),
                "v - " + values.get()));
  }

  private Subject paths() {
    Supplier<String> values = () -> "'" + some(5, ".", this::label) + "'::ltree";
    return new Subject(
        "ltree",
        "ltree",
        "",
        values,
        () ->
            choices.any(
                "v " + choices.any("@> ", "<@ ", "= ", "< ") + values.get(),
                "v ~ '%s.%s'".formatted(level(), level() + choices.any("", ".*", "." + level())),
                "v @ '%s %s %s'"
                    .formatted(
                        label(),
                        choices.any("&", "|", "& !"),
                        label() + choices.any("", "*", "@", "%"))),
        () ->
            choices.any(
                "nlevel(v)", "lca(v, " + values.get() + ")", "index(v, " + values.get() + ")"));
  }

  private Subject lists(String method) {
    Supplier<String> values = () -> "'{" + some(5, ",", this::digit) + "}'::int[]";
    return new Subject(
        "intarray",
        "int[]",
        method + "__int_ops",
        values,
        () ->
            choices.any(
                "v " + choices.any("@> ", "<@ ", "&& ", "= ") + values.get(),
                "v @@ '" + formula(2) + "'"),
        () ->
            choices.any(
                "v " + choices.any("+ ", "- ", "| ", "& ") + values.get(),
                "v " + choices.any("+ ", "- ", "| ", "# ") + digit(),
                "uniq(sort_desc(v))",
                "subarray(v, %d, %d)".formatted(choices.below(7) - 3, choices.below(7) - 3),
                "'" + formula(3) + "'::query_int::text"));
  }

  private String formula(int depth) {
    return (choices.percent(20) ? "!" : "")
        + (depth == 0 || choices.percent(25)
            ? digit()
            : choices
                .any("(%s&%s)", "(%s|%s)", "%s&%s", "%s|%s")
                .formatted(formula(depth - 1), formula(depth - 1)));
  }

  /// All have the same dimensions, since PostgreSQL's index and its operators disagree otherwise.
  private Subject cubes() {
    int dimensions = 1 + choices.below(4);
    Supplier<String> corner =
        () ->
            Stream.generate(() -> choices.any("", "-") + (1 + choices.below(4)))
                .limit(dimensions)
                .collect(Collectors.joining(",", "(", ")"));
    Supplier<String> values =
        () -> "'" + corner.get() + choices.any("", "," + corner.get()) + "'::cube";
    return new Subject(
        "cube",
        "cube",
        "",
        values,
        () -> "v " + choices.any("@> ", "<@ ", "&& ", "&& ", "= ", "< ") + values.get(),
        () ->
            choices.any(
                "v " + choices.any("<-> ", "<#> ", "<=> ") + values.get(),
                choices.any("cube_union", "cube_inter") + "(v, " + values.get() + ")::text",
                "cube_size(cube_enlarge(v, %d, %s))".formatted(choices.below(5) - 2, digit()),
                "v ~> " + (1 + choices.below(8))));
  }

  private String digit() {
    return Integer.toString(choices.below(6));
  }

  private String level() {
    return choices
        .any("*", "*{1}", "*{,2}", "%s", "%s", "!%s", "%s*", "%s@", "%s|b", "%s{1,2}")
        .formatted(label());
  }

  private String label() {
    return choices.any("a", "b", "ab", "A", "a_b");
  }

  private String word() {
    return choices.any(
        "cat", "Cats", "catalog", "rat", "rated", "the", "and", "fat", "fat-rat", "café", "42");
  }

  private String piece() {
    String word = word();
    return word.substring(
        choices.below(2), word.length() - (word.length() > 3 ? choices.below(2) : 0));
  }

  private String text(int wordsBelow) {
    return some(wordsBelow, choices.any(" ", " ", ", "), this::word);
  }

  private String some(int below, String separator, Supplier<String> parts) {
    return Stream.generate(parts)
        .limit(choices.below(below))
        .collect(Collectors.joining(separator));
  }
}
