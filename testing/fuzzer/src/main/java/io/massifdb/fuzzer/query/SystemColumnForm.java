package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.List;

/// Uses of `ctid`, `xmin` and `tableoid`. Their values differ between the servers, so no answer
/// shows one. A use that MassifDB may refuse is a claim that holds in PostgreSQL, and that must
/// either hold or be refused.
final class SystemColumnForm {
  private static final String HOLDS_OR_IS_REFUSED =
      "CREATE FUNCTION holds(claim text) RETURNS bool LANGUAGE plpgsql AS $body$ DECLARE b bool;"
          + " BEGIN EXECUTE claim INTO b; RETURN b;"
          + " EXCEPTION WHEN feature_not_supported THEN RETURN true; END $body$";

  private final Choices choices;
  private final int rows;

  SystemColumnForm(Choices choices) {
    this.choices = choices;
    this.rows = choices.between(3, 9);
  }

  List<Tree> statements() {
    List<String> all = new ArrayList<>();
    // The keys fall as the rows arrive, and n counts the rows.
    String key =
        choices.any(
            "(100 - %d)", "md5((9 - %d)::text)::uuid", "repeat('k', 90 - %d)", "(1.0 / %d)::real");
    all.add("CREATE TABLE placed AS SELECT " + key.formatted(1) + " AS k, 0 AS n, 0 AS v LIMIT 0");
    if (choices.percent(60)) {
      all.add("ALTER TABLE placed ADD PRIMARY KEY (" + choices.any("k", "v, k") + ")");
    }
    for (int n = 1; n <= rows; n++) {
      all.add("SAVEPOINT one");
      all.add("INSERT INTO placed VALUES (%s, %d, %d)".formatted(key.formatted(n), n, n % 3));
      all.add("RELEASE one");
    }
    all.add("CREATE TABLE saved AS SELECT ctid AS place, xmin AS version, n AS m FROM placed");
    all.addAll(
        switch (choices.below(4)) {
          case 0 -> names();
          case 1 -> staleAddresses();
          default -> List.of(HOLDS_OR_IS_REFUSED, "SELECT holds($$SELECT " + claim() + "$$)");
        });
    all.add("SELECT n, v FROM placed");
    return all.stream().map(it -> sql(it)).toList();
  }

  /// A parameter or an outer column has the name of a system column.
  private List<String> names() {
    String name = choices.any("ctid", "xmin", "tableoid");
    String value = "(SELECT %s FROM placed WHERE n = %d)".formatted(name, row());
    if (choices.percent(40)) {
      return List.of(
          "SELECT (SELECT count(*) FROM placed%s WHERE %s::text = o.%2$s::text) FROM (SELECT %s AS %2$s) o"
              .formatted(choices.any("", " JOIN saved ON m = n"), name, choices.any(value, "'x'")));
    }
    String change = "DELETE FROM placed WHERE " + name + " = " + choices.any("$1", "made." + name);
    return List.of(
        "CREATE FUNCTION made(%s %s) RETURNS void %s"
            .formatted(
                name,
                name.equals("ctid") ? "tid" : name.equals("xmin") ? "xid" : "oid",
                choices
                    .any(
                        "LANGUAGE sql AS '%s'",
                        "BEGIN ATOMIC %s; END",
                        "LANGUAGE plpgsql AS 'BEGIN %s; END'",
                        "LANGUAGE plpgsql AS '#variable_conflict use_column BEGIN %s; END'")
                    .formatted(change)),
        "SELECT made(" + value + ")");
  }

  /// Saved values find only the rows that were not written since.
  private List<String> staleAddresses() {
    List<String> all = new ArrayList<>();
    for (int i = choices.between(2, 4); i > 0; i--) {
      String condition =
          choices.any(
              "ctid IN (SELECT place FROM saved WHERE m %s)",
              "ctid = ANY (ARRAY(SELECT place FROM saved WHERE m %s))",
              "ctid NOT IN (SELECT place FROM saved WHERE m %s)",
              "EXISTS (SELECT FROM saved WHERE version = placed.xmin AND m %s)");
      all.add(
          "UPDATE placed SET v = v + 10 WHERE "
              + condition.formatted(choices.any("= ", "> ", "<> ") + row()));
      if (choices.percent(40)) {
        all.add("UPDATE saved SET place = p.ctid, version = p.xmin FROM placed p WHERE n = m");
      }
    }
    return all;
  }

  private String claim() {
    String order = choices.any("ctid", "ctid", "ctid::text", "xmin::text::bigint");
    String source =
        choices.any(
            "(SELECT %s AS p, n FROM placed)".formatted(order),
            "(SELECT %s AS p, n FROM placed UNION ALL SELECT NULL, NULL LIMIT 99)".formatted(order),
            "(SELECT place AS p, m AS n FROM saved)");
    return choices.any(
        "bool_and((a.p < b.p) = (a.n < b.n)) FROM %s a, %1$s b".formatted(source),
        "n = 1 FROM %s a ORDER BY p LIMIT 1".formatted(source),
        "n = %d FROM %s a WHERE p = (SELECT max(p) FROM %2$s b)".formatted(rows, source),
        "bool_and(r = n) FROM (SELECT n, rank() OVER (ORDER BY p) AS r FROM %s a) b"
            .formatted(source),
        "n = %d FROM placed WHERE ctid = '(0,%1$d)'".formatted(row()),
        "count(*) = %d FROM placed, (VALUES ('(0,0)'::tid, '(1,0)'::tid)) c(lo, hi)".formatted(rows)
            + " WHERE ctid BETWEEN lo AND hi",
        "bool_and((ctid::text::point)[0] = 0) FROM placed");
  }

  private int row() {
    return choices.between(1, rows);
  }
}
