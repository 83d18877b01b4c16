package io.massifdb.fuzzer.dml;

import io.massifdb.fuzzer.cases.Budget;
import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Runs generated DML on PostgreSQL and MassifDB. After each statement it compares the outcome and
/// the rows of all tables, and runs CHECK TABLE on MassifDB.
public final class DmlComparison {
  /// Which of these a statement with several faults reports depends on the order of rows.
  private static final Set<String> VIOLATIONS =
      Set.of("21000", "23001", "23502", "23503", "23505", "23514");

  /// One batch in so many has plain tables.
  private static final int PLAIN_EVERY = 5;

  private static final int FIRST_PLAIN = 2;

  private final Server expected;
  private final Server actual;
  private final long seed;
  private final PrintStream out;
  private final Map<String, Integer> counts = new TreeMap<>();
  private boolean different;

  /// The differing answers of the two servers; `what` names the comparison that failed.
  private record Difference(String what, String expected, String actual) {}

  public DmlComparison(Server expected, Server actual, long seed, PrintStream out) {
    this.expected = expected;
    this.actual = actual;
    this.seed = seed;
    this.out = out;
  }

  public boolean foundDifferences() {
    return different;
  }

  /// How many cases of each kind ended in which way.
  public Map<String, Integer> counts() {
    return counts;
  }

  /// The first difference ends the batch.
  public void batch(int batch, int cases, Budget budget) throws SQLException {
    boolean newerSql = expected.knowsNewerSql();
    Choices shapes = Choices.of(seed, batch * 1000L);
    List<DmlTable> tables =
        batch % PLAIN_EVERY == FIRST_PLAIN
            ? DmlTable.plainSchema(shapes)
            : DmlTable.schema(shapes, newerSql);
    create(expected, tables);
    create(actual, tables);
    DmlContents contents = new DmlContents(List.of());
    DmlVersions expectedVersions = new DmlVersions(expected, tables);
    DmlVersions actualVersions = new DmlVersions(actual, tables);
    for (int i = 0; i < cases && budget.take(); i++) {
      Choices choices = Choices.of(seed, batch * 1000L + i + 1);
      DmlGenerator.Generated change =
          new DmlGenerator(choices, tables, contents, i, newerSql).statement();
      List<String> script = inTransaction(change.sql(), choices);
      List<Difference> differences = new ArrayList<>();
      compareOutcomes(change.kind(), script, differences);
      DmlContents after = contents(expected, tables);
      compareContents(after, contents(actual, tables), differences);
      if (newerSql) {
        compareWritten(expectedVersions.written(), actualVersions.written(), differences);
      }
      check(tables, differences);
      if (!differences.isEmpty()) {
        String what = differences.getFirst().what();
        count("DIFFERENT: " + what);
        different = true;
        out.printf("---- seed %d batch %d case %d: %s%n", seed, batch, i, what);
        print(tables, contents, script, differences);
        return;
      }
      contents = after;
    }
  }

  private static void create(Server server, List<DmlTable> tables) throws SQLException {
    server.clear("UTC");
    String script =
        tables.stream().flatMap(it -> it.definition().stream()).collect(Collectors.joining("; "));
    if (server.run(script) instanceof Outcome.Failure failure) {
      throw new SQLException(failure.text() + "\n" + script, failure.state());
    }
  }

  /// A block checks unique keys at once; a statement on its own leaves that to its commit.
  private static List<String> inTransaction(String sql, Choices choices) {
    if (choices.percent(60)) {
      return List.of(sql);
    }
    return List.of(
        "BEGIN ISOLATION LEVEL " + choices.any("READ COMMITTED", "REPEATABLE READ", "SERIALIZABLE"),
        sql,
        choices.percent(10) ? "ROLLBACK" : "COMMIT");
  }

  private void compareOutcomes(String kind, List<String> script, List<Difference> differences) {
    String result = "succeeded";
    for (String sql : script) {
      Outcome first = sorted(expected.run(sql));
      Outcome second = sorted(actual.run(sql));
      if (first instanceof Outcome.Failure one
          && second instanceof Outcome.Failure other
          && VIOLATIONS.containsAll(List.of(one.state(), other.state()))) {
        result = "refused";
        if (!one.state().equals(other.state())) {
          count("allowed: refused by both, with %s and %s".formatted(one.state(), other.state()));
        }
      } else if (!first.equals(second) || first instanceof Outcome.Failure) {
        differences.add(new Difference("outcome", first.text(), second.text()));
      }
    }
    count(kind + " " + result);
  }

  private static Outcome sorted(Outcome outcome) {
    return outcome instanceof Outcome.Rows(var columns, var rows)
        ? new Outcome.Rows(
            columns, rows.stream().sorted(Comparator.comparing(Object::toString)).toList())
        : outcome;
  }

  private static DmlContents contents(Server server, List<DmlTable> tables) throws SQLException {
    Outcome outcome = server.run(DmlContents.query(tables));
    if (outcome instanceof Outcome.Rows rows) {
      return new DmlContents(rows.rows());
    }
    throw new SQLException("cannot read the tables: " + outcome.text());
  }

  private static void compareContents(
      DmlContents first, DmlContents second, List<Difference> differences) {
    if (!first.equals(second)) {
      differences.add(new Difference("contents", only(first, second), only(second, first)));
    }
  }

  private static void compareWritten(String first, String second, List<Difference> differences) {
    if (!first.equals(second)) {
      differences.add(new Difference("rows with a new xmin", first, second));
    }
  }

  private static String only(DmlContents in, DmlContents other) {
    return "only here: " + in.rows().stream().filter(row -> !other.rows().contains(row)).toList();
  }

  private void check(List<DmlTable> tables, List<Difference> differences) {
    String names = tables.stream().map(DmlTable::name).collect(Collectors.joining(", "));
    Outcome problems = actual.run("CHECK TABLE " + names);
    if (!(problems instanceof Outcome.Rows rows && rows.rows().isEmpty())) {
      differences.add(new Difference("CHECK TABLE", "not asked", problems.text()));
    }
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  private void print(
      List<DmlTable> tables, DmlContents before, List<String> script, List<Difference> found) {
    tables.forEach(table -> out.print(before.script(table)));
    script.forEach(sql -> out.println(sql.endsWith(Server.END_OF_DATA) ? sql : sql + ";"));
    for (Difference difference : found) {
      out.println("-- PostgreSQL: " + difference.expected().replace("\n", "\n--   "));
      out.println("-- MassifDB:   " + difference.actual().replace("\n", "\n--   "));
    }
  }
}
