package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A table of documents is read by the constructs of SQL/JSON, directly or through a view.
///
/// It avoids two faults of PostgreSQL 18.6, which keeps state from one evaluation to the next: no
/// document is NULL, and JSON_VALUE returns neither json nor jsonb. No method follows `.**`, where
/// PostgreSQL overlooks a silenced error about the outermost item.
final class SqlJsonForm {
  private static final int ROWS = 12;

  private final Choices choices;
  private int columns;

  SqlJsonForm(Choices choices) {
    this.choices = choices;
  }

  List<Tree> statements() {
    List<Tree> rows =
        IntStream.range(0, ROWS).mapToObj(id -> sql("(%d, '%s')".formatted(id, json(3)))).toList();
    Tree create = sql("CREATE TABLE documents (id int PRIMARY KEY, doc jsonb)");
    Tree fill = sql("INSERT INTO documents VALUES ", new Tree.Listed(", ", rows, 1));
    return choices.percent(30)
        ? List.of(create, fill, sql("CREATE VIEW seen AS ", query()), sql("SELECT * FROM seen"))
        : List.of(create, fill, query());
  }

  private Tree query() {
    String from = " FROM documents";
    Tree where = choices.percent(30) ? Tree.option(" WHERE ", sql(exists())) : sql("");
    return switch (choices.below(4)) {
      case 0 -> sql("SELECT id, j.*" + from + " LEFT JOIN ", table(), " j ON true", where);
      case 1 ->
          sql(
              "SELECT JSON_ARRAYAGG(%s ORDER BY id%s RETURNING text) AS a,"
                  .formatted(value(), onNull()),
              " JSON_OBJECTAGG(id: %s%s RETURNING jsonb) AS b".formatted(value(), onNull()),
              from,
              where);
      default -> sql("SELECT id, ", listed(() -> sql(value() + " AS " + name())), from, where);
    };
  }

  private Tree listed(Supplier<Tree> items) {
    return new Tree.Listed(", ", Stream.generate(items).limit(choices.between(1, 3)).toList(), 1);
  }

  private String name() {
    return "c" + columns++;
  }

  private String value() {
    return switch (choices.below(8)) {
      case 0 -> exists();
      case 1, 2 -> call("QUERY", " RETURNING " + jsonType() + ofJson());
      case 3 -> "JSON_OBJECT('k': %s, id: id%s RETURNING jsonb)".formatted(value(), onNull());
      case 4 -> "JSON_ARRAY(%s, id%s RETURNING text)".formatted(value(), onNull());
      case 5 -> "(%s IS JSON %s)".formatted(call("VALUE", ""), choices.any("", "SCALAR", "ARRAY"));
      default -> call("VALUE", " RETURNING " + scalarType() + ofScalar());
    };
  }

  private String exists() {
    return call("EXISTS", choices.any("", " TRUE ON ERROR", " UNKNOWN ON ERROR"));
  }

  private String call(String kind, String clauses) {
    return "JSON_%s(doc, %s PASSING id AS n%s)".formatted(kind, path(), clauses);
  }

  private Tree table() {
    return sql("JSON_TABLE(doc, " + path() + " PASSING id AS n ", columns(2), ")");
  }

  private Tree columns(int depth) {
    String ordinality = choices.percent(50) ? name() + " FOR ORDINALITY, " : "";
    return sql("COLUMNS (" + ordinality, listed(() -> column(depth)), ")");
  }

  private Tree column(int depth) {
    return switch (choices.below(depth == 0 ? 4 : 6)) {
      case 0 -> sql(name() + choices.any(" bool", " int", " text") + " EXISTS PATH " + path());
      case 1 -> sql(name() + " " + jsonType() + " FORMAT JSON PATH " + path() + ofJson());
      case 2, 3 -> sql(name() + " " + scalarType() + " PATH " + path() + ofScalar());
      default -> sql("NESTED PATH " + path() + " ", columns(depth - 1));
    };
  }

  private String scalarType() {
    return choices.any("text", "int", "numeric", "numeric(3,1)", "bool", "varchar(2)", "float8");
  }

  private String jsonType() {
    return choices.any("jsonb", "jsonb", "text", "varchar(6)");
  }

  private String ofScalar() {
    return choices.any("", " DEFAULT '0' ON EMPTY") + choices.any("", " DEFAULT '1' ON ERROR");
  }

  private String ofJson() {
    return choices.any("", " WITH WRAPPER", " WITH CONDITIONAL WRAPPER", " OMIT QUOTES")
        + choices.any("", " EMPTY ARRAY ON EMPTY", " DEFAULT '0' ON EMPTY")
        + choices.any("", " EMPTY OBJECT ON ERROR");
  }

  private String onNull() {
    return choices.any("", " NULL ON NULL", " ABSENT ON NULL");
  }

  private String path() {
    String steps =
        some(() -> choices.any(".a", ".b", ".*", "[*]", "[*]", "[last]", ".**", " ? (@ < $n)"), "");
    String method =
        choices.percent(25) && !steps.contains("**")
            ? choices.any(".integer()", ".boolean()", ".string()", ".decimal(2,1)", ".size()")
            : "";
    return "'" + choices.any("$", "$", "strict $") + steps + method + "'";
  }

  private String json(int depth) {
    return switch (depth == 0 ? 0 : choices.below(5)) {
      case 0 -> choices.any("1", "2.50", "70", "\"a\"", "\"1\"", "\"[]\"", "true", "null");
      case 1, 2 -> "[" + some(() -> json(depth - 1), ",") + "]";
      default -> "{" + some(() -> choices.any("\"a\": ", "\"b\": ") + json(depth - 1), ",") + "}";
    };
  }

  private String some(Supplier<String> parts, String separator) {
    return Stream.generate(parts).limit(choices.below(4)).collect(Collectors.joining(separator));
  }
}
