package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.List;

/// Two tables of values that are equal but differ in form, and queries with conditions that tell
/// the forms apart above set operations, grouping, DISTINCT, windows and joins.
///
/// A group may keep any of its forms, so no answer shows which. A query asks for the groups that
/// pass a condition together with those that fail it, or joins the groups with all forms, and
/// reports only their classes. Each group must then come exactly once, with all its rows counted.
/// PostgreSQL 15 itself tests such conditions too early, so it gets fences that MassifDB does not.
final class EqualValueForm {
  private static final int QUERIES = 12;
  private static final String FENCE = Pair.forPostgres("OFFSET 0");

  private final Choices choices;
  private final EqualValueSample sample;

  EqualValueForm(Choices choices) {
    this.choices = choices;
    this.sample = choices.of(EqualValueSample.ALL);
  }

  List<Tree> statements() {
    List<Tree> statements = new ArrayList<>();
    sample.setup().forEach(it -> statements.add(sql(it)));
    table("a", statements);
    table("b", statements);
    if (choices.percent(30)) {
      String change = "UPDATE a SET v = " + literal() + " WHERE " + comparison("v");
      statements.add(sql(change));
    }
    // One statement, so that shrinking cannot leave a form out.
    statements.add(
        sql(
            "CREATE TABLE forms AS SELECT "
                + (form("v") + " AS form FROM a UNION SELECT " + form("v") + " FROM b")));
    if (choices.percent(30)) {
      statements.add(sql("SET LOCAL enable_hashjoin = off"));
    }
    for (int i = 0; i < QUERIES; i++) {
      statements.add(sql(choices.percent(65) ? overGroups() : overRows()));
    }
    return statements;
  }

  private void table(String name, List<Tree> statements) {
    String columns = " (id int, k int, v " + sample.type() + sample.collation();
    int layout = sample.isIndexable() ? choices.below(6) : 0;
    if (layout == 5) {
      statements.add(sql("CREATE TABLE " + name + columns + ") PARTITION BY LIST (v)"));
      String partition = "CREATE TABLE %s_%s PARTITION OF %1$s %s";
      statements.add(sql(partition.formatted(name, "one", "FOR VALUES IN ('" + text() + "')")));
      statements.add(sql(partition.formatted(name, "rest", "DEFAULT")));
    } else {
      String key = layout == 4 ? "v, id" : "id";
      statements.add(sql("CREATE TABLE " + name + columns + ", PRIMARY KEY (" + key + "))"));
    }
    List<Tree> rows = new ArrayList<>();
    for (int id = choices.between(2, 9); id > 0; id--) {
      String value = layout != 4 && choices.percent(8) ? "NULL" : literal();
      rows.add(sql("(" + id + ", " + choices.below(2) + ", " + value + ")"));
    }
    statements.add(sql("INSERT INTO " + name + " VALUES ", Tree.list(", ", rows)));
    if (layout == 2 || layout == 3) {
      statements.add(
          sql("CREATE INDEX ON " + name + choices.any(" (v)", " (v DESC, k)", " (k, v)")));
    }
  }

  // ---- queries whose rows stand for several equal ones

  private String overGroups() {
    String groups = "(" + groups() + FENCE + ") AS q";
    String shown = "SELECT " + sample.classOf("v") + " AS class, n FROM ";
    // Both halves of a query share it, so that they read their rows in the same order.
    String plain = choices.percent(40) ? comparison("v") : "true";
    String telling = telling("v");
    return switch (choices.below(7)) {
      case 0, 1, 2 -> inHalves(shown + groups + " WHERE " + plain + " AND ", telling);
      case 3 -> shown + "forms JOIN " + groups + " ON " + form("v") + " = form WHERE " + plain;
      case 4 ->
          shown
              + ("forms, LATERAL (SELECT * FROM " + groups)
              + (" WHERE " + form("v") + " = form" + choices.any("", " OFFSET 0") + ") AS l");
      case 5 ->
          "SELECT sum((SELECT count(*) FROM %s WHERE %s = form AND %s)) FROM forms"
              .formatted(groups, form("v"), plain);
      default ->
          inHalves(
              "SELECT %s, count(*) FROM a GROUP BY v HAVING %s AND "
                  .formatted(sample.classOf("v"), plain),
              "(" + telling + ")" + Pair.forPostgres("OR count(*) > 0"));
    };
  }

  private static String inHalves(String query, String condition) {
    return "%1$s(%2$s) UNION ALL %1$s(%2$s) IS NOT TRUE".formatted(query, condition);
  }

  /// A query with the columns `v` and `n`, of which only the form of `v` is not determined.
  private String groups() {
    String rows = rows();
    return switch (choices.below(11)) {
      case 0, 1 -> "SELECT v, count(*) AS n FROM " + rows + " GROUP BY v";
      case 2 -> "SELECT v, sum(id) AS n FROM " + rows + " GROUP BY " + groupingKeys();
      case 3 -> "SELECT DISTINCT v, " + choices.any("k", "1") + " AS n FROM " + rows;
      case 4 ->
          "WITH RECURSIVE w AS (SELECT v, 0 AS n FROM a UNION SELECT b.v, 0 FROM w, b)"
              + " SELECT * FROM w";
      case 5 -> "SELECT v, count(*) AS n FROM (" + setOperation() + ") AS s GROUP BY v";
      case 6 ->
          "SELECT %1$s.v, count(*) AS n FROM a %2$s JOIN b ON a.k = b.k GROUP BY %1$s.v, %3$s.id"
              .formatted(
                  choices.any("a", "b"), choices.any("", "LEFT", "FULL"), choices.any("a", "b"));
      default -> setOperation();
    };
  }

  private String groupingKeys() {
    return choices.any("v, k", "ROLLUP (v)", "v, ROLLUP (k)", "GROUPING SETS ((v), (v, k))");
  }

  private String setOperation() {
    String select = "SELECT v, " + choices.any("k", "0") + " AS n FROM ";
    StringBuilder query = new StringBuilder(select + rows());
    for (int i = choices.between(1, 2); i > 0; i--) {
      query.append(choices.any(" EXCEPT ", " EXCEPT ", " INTERSECT ", " UNION "));
      query.append(choices.any("", "ALL ")).append(select).append(rows());
    }
    return query.toString();
  }

  /// Rows with the columns of a table.
  private String rows() {
    String table = choices.any("a", "b");
    return switch (choices.below(6)) {
      case 0 -> "(SELECT * FROM " + table + " WHERE " + anyCondition("v") + ") AS r";
      case 1 -> "(SELECT a.id, b.k, " + table + ".v FROM a JOIN b ON a.v = b.v) AS r";
      default -> table;
    };
  }

  // ---- queries in which each row keeps its own form

  private String overRows() {
    String shown = "SELECT id, " + form("v");
    String condition = anyCondition("v");
    String where = FENCE + ") AS q WHERE " + condition;
    return switch (choices.below(9)) {
      case 0 ->
          shown
              + ", n FROM (SELECT *, sum(id) OVER (PARTITION BY v) AS n FROM "
              + rows()
              + where
              + choices.any("", " ORDER BY v, id, n, 2 LIMIT 3");
      case 1 -> shown + " FROM (SELECT DISTINCT ON (v) * FROM a ORDER BY v, id" + where;
      case 2 ->
          "SELECT a.id, b.id, %s, %s FROM a %s JOIN b ON a.v = b.v AND %s WHERE %s"
              .formatted(
                  form("a.v"),
                  form("b.v"),
                  choices.any("", "LEFT"),
                  anyCondition("a.v"),
                  anyCondition(choices.any("a.v", "b.v")));
      case 3 ->
          "SELECT a.id, b.id, %s FROM a %s JOIN b USING (v) WHERE %s"
              .formatted(form("v"), choices.any("LEFT", "RIGHT", "FULL"), condition);
      case 4 ->
          "SELECT id, (SELECT %s FROM b WHERE b.v = a.v AND %s) FROM a"
              .formatted(
                  choices.any("count(*)", "max(id)", "min(" + form("b.v") + ")"),
                  anyCondition(choices.any("a.v", "b.v")));
      case 5 ->
          "SELECT id, (SELECT %s || b.id FROM b WHERE b.v = a.v ORDER BY b.id LIMIT 1) FROM a"
              .formatted(form(choices.any("a.v", "b.v")));
      case 6 ->
          "%s FROM a WHERE v %s IN (SELECT v FROM b WHERE %s)"
              .formatted(shown, choices.any("", "NOT"), condition);
      case 7 ->
          "%s FROM a WHERE %s EXISTS (SELECT FROM b WHERE b.v = a.v AND %s %s %s)"
              .formatted(
                  shown, choices.any("", "NOT"), form("b.v"), choices.any("=", "<>"), form("a.v"));
      default -> shown + " FROM a WHERE " + comparison("v") + " AND " + condition;
    };
  }

  // ---- conditions and values

  private String anyCondition(String value) {
    return "(" + (choices.percent(65) ? telling(value) : comparison(value)) + ")";
  }

  /// A condition that may hold for only some forms of a value.
  private String telling(String value) {
    return choices.percent(60)
        ? choices.of(sample.telling()).replace("$", value)
        : form(value) + choices.any(" = ", " <> ", " < ") + form(literal());
  }

  /// A condition that holds for all forms of a value or for none.
  private String comparison(String value) {
    return switch (choices.below(5)) {
      case 0 -> value + " IN (" + literal() + ", " + literal() + ", " + literal() + ")";
      case 1 -> value + " IS NOT DISTINCT FROM " + literal();
      case 2 -> value + choices.any(" < ", " >= ", " <> ") + literal();
      default -> value + " = " + literal();
    };
  }

  /// Unlike a cast, `format` keeps the padding of a string.
  private static String form(String value) {
    return "(format('%s', " + value + ") COLLATE \"C\")";
  }

  private String literal() {
    return sample.literal(text());
  }

  private String text() {
    return choices.of(choices.of(sample.classes()));
  }
}
