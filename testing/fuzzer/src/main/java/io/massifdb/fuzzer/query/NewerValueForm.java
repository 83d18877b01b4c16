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

/// A table of values that came with PostgreSQL 16 to 18, with or without an index, and a query over
/// it. The statements also spell their numbers in the newer ways, and leave out aliases.
final class NewerValueForm {
  private final Choices choices;
  private final List<Tree> statements = new ArrayList<>();

  NewerValueForm(Choices choices) {
    this.choices = choices;
  }

  List<Tree> statements() {
    String query =
        switch (choices.below(7)) {
          case 0 -> builtinCollation();
          case 1 -> search();
          case 2 -> arrays();
          case 3 -> integers();
          case 4 -> validation();
          default -> intervals();
        };
    statements.add(sql(query));
    return statements;
  }

  private String arrays() {
    Supplier<String> element = () -> choices.any("1", "2", "-3", "NULL");
    Supplier<String> pair = () -> "{" + element.get() + "," + element.get() + "}";
    table(
        "int[]",
        () ->
            Stream.generate(choices.percent(30) ? pair : element)
                .limit(choices.between(0, 4))
                .collect(Collectors.joining(",", "'{", "}'")));
    return choices.any(
        "SELECT id, array_sort(v%s)::text FROM newer"
            .formatted(choices.any("", ", true", ", true, false", ", id > 3, id % 2 = 0")),
        "SELECT id FROM newer WHERE array_reverse(v) " + choices.any("=", "<") + " array_sort(v)",
        "SELECT id, array_sort(array_shuffle(v)) = array_sort(v) FROM newer",
        "SELECT id %% 2, %s((v, id))::text FROM newer GROUP BY 1"
            .formatted(choices.any("min", "max")));
  }

  private String integers() {
    String type = choices.any("int2", "int4", "int8");
    table(type, () -> choices.any("0", "1", "-1", "255", "256", "-32768", "32767"));
    String other = choices.any("int2", "int4", "int8");
    return choices.any(
        "SELECT id, v::bytea::text, crc32c(v::bytea) FROM newer",
        "SELECT id FROM newer WHERE v::bytea::" + other + choices.any(" = v", " > 0"),
        "SELECT id, %s(v::%s) FROM newer".formatted(choices.any("to_bin", "to_oct"), other),
        "SELECT id, random(v::int8, v + 2::int8) - v BETWEEN 0 AND 2 FROM newer",
        "SELECT id FROM newer WHERE coalesce(to_jsonb(v), 'null')::%s IS %sNULL"
            .formatted(other, choices.any("", "NOT ")));
  }

  private String validation() {
    table("text", () -> text("1", "99", "-", ".", " ", "t", "e"));
    String type = choices.any("int2", "numeric(3,1)", "float8", "bool", "varchar(2)", "jsonb");
    return choices.any(
        "SELECT id, (pg_input_error_info(v, '%s')).sql_error_code FROM newer".formatted(type),
        "SELECT id, CASE WHEN pg_input_is_valid(v, '%s') THEN v::%1$s::text END FROM newer"
            .formatted(type));
  }

  private String intervals() {
    table("interval", this::interval);
    String sign = choices.any(" + ", " - ");
    String test = choices.any(" = ", " < ", " >= ", " <> ");
    return choices.any(
        "SELECT id FROM newer WHERE v" + test + interval(),
        "SELECT a.id, b.id FROM newer a JOIN newer b ON a.v" + test + "b.v",
        "SELECT min(id), count(*) FROM (SELECT * FROM newer) GROUP BY v",
        "SELECT id, (v" + sign + interval() + ")::text FROM newer",
        "SELECT id, (" + timestamp() + sign + "v)::text FROM newer",
        "SELECT (%s - %s)::text, age(%1$s, %2$s)::text".formatted(timestamp(), timestamp()),
        "SELECT id, (v %s '%s')::text FROM newer"
            .formatted(choices.any("*", "/"), choices.any("2", "-0.5", "infinity", "-infinity")),
        "SELECT %s(v)::text FROM newer".formatted(choices.any("sum", "avg", "min", "max")),
        "SELECT id, extract(%s FROM v)::text, justify_interval(v)::text FROM newer"
            .formatted(choices.any("second", "hour", "day", "week", "month", "epoch")),
        "SELECT id, count(*) OVER (ORDER BY %s%s RANGE BETWEEN %s) FROM newer"
            .formatted(
                choices.any("v", "timestamp '2020-01-01' + v"), choices.any("", " DESC"), frame()));
  }

  private String frame() {
    return choices
        .any(
            "%s PRECEDING AND %s PRECEDING",
            "%s PRECEDING AND %s FOLLOWING", "%s FOLLOWING AND %s FOLLOWING")
        .formatted(offset(), offset());
  }

  private String offset() {
    return choices.any("'infinity'", "'1 day'", "'0'");
  }

  private String interval() {
    return "interval '"
        + choices.any("infinity", "-infinity", "0", "1 day", "-36 hours", "2 mons 1 sec")
        + "'";
  }

  private String timestamp() {
    return "timestamp '" + choices.any("infinity", "-infinity", "2020-01-31 12:00") + "'";
  }

  private String builtinCollation() {
    Supplier<String> text = () -> text("a", "Z", "ß", "é", "Σ", "ǆ", "ﬁ", " ", "1");
    table("text COLLATE " + choices.any("pg_c_utf8", "pg_unicode_fast"), text);
    return choices.any(
        "SELECT id, %s(v) FROM newer"
            .formatted(choices.any("lower", "upper", "initcap", "casefold")),
        "SELECT id FROM newer WHERE v" + choices.any(" = ", " < ", " ILIKE ") + text.get(),
        "SELECT id, rank() OVER (ORDER BY v) FROM newer");
  }

  private String search() {
    statements.add(
        sql(
            "CREATE COLLATION alike (provider = icu, deterministic = false, locale = 'und-u-ks-"
                + choices.any("level1", "level2", "level1-ka-shifted")
                + "')"));
    Supplier<String> text = () -> text("a", "A", "ä", "b", "B", "-");
    table("text COLLATE alike", text);
    return choices.any(
        "SELECT id FROM newer WHERE v LIKE " + text("a", "Ä", "b", "-", "%", "%", "_"),
        "SELECT id, strpos(v, %s), replace(v, %1$s, 'x'), split_part(v, %1$s, 2) FROM newer"
            .formatted(choices.any("'a'", "'Ä'", "'ab'", "'b-'")));
  }

  private String text(String... characters) {
    return IntStream.range(0, choices.between(0, 4))
        .mapToObj(_ -> choices.of(List.of(characters)))
        .collect(Collectors.joining("", "'", "'"));
  }

  private void table(String type, Supplier<String> value) {
    statements.add(sql("CREATE TABLE newer (id int PRIMARY KEY, v " + type + ")"));
    List<Tree> rows = new ArrayList<>();
    for (int id = choices.between(2, 12); id > 0; id--) {
      rows.add(sql("(" + spelled(id) + ", " + (choices.percent(10) ? "NULL" : value.get()) + ")"));
    }
    statements.add(sql("INSERT INTO newer VALUES ", new Tree.Listed(", ", rows, 1)));
    if (choices.percent(50)) {
      statements.add(sql("CREATE INDEX ON newer (v" + choices.any("", " DESC") + ")"));
    }
  }

  private String spelled(int number) {
    return choices.any(
        "0_" + number,
        "0x" + Integer.toHexString(number),
        "0o" + Integer.toOctalString(number),
        "0b_" + Integer.toBinaryString(number));
  }
}
