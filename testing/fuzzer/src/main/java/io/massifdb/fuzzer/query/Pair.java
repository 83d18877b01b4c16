package io.massifdb.fuzzer.query;

import io.massifdb.fuzzer.cases.Case;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.Comparison;
import io.massifdb.fuzzer.compare.Comparison.Verdict;
import io.massifdb.fuzzer.compare.KnownDifferences;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The two servers, in the same state before and after each case that is a query or undone.
public final class Pair implements AutoCloseable {
  private static final Pattern FOR_POSTGRES = Pattern.compile("/\\* PostgreSQL:(.*?)\\*/");

  private final Server expected;
  private final Server actual;
  private final String timeZone;

  public Pair(Server expected, Server actual, String timeZone) {
    this.expected = expected;
    this.actual = actual;
    this.timeZone = timeZone;
  }

  /// The major version of the PostgreSQL that gives the expected answers.
  public boolean knowsNewerSql() throws SQLException {
    return expected.knowsNewerSql();
  }

  /// A statement of a case with its two answers.
  public record Finding(String sql, Outcome expected, Outcome actual, Verdict verdict) {
    public String kind() {
      return verdict instanceof Verdict.Different different ? different.kind() : "";
    }
  }

  /// Returns a comment whose text only PostgreSQL runs. It keeps PostgreSQL from a rewrite that it
  /// gets wrong, while MassifDB must find out for itself.
  static String forPostgres(String text) {
    return " /* PostgreSQL: " + text + " */";
  }

  /// Empties both and runs the script in both; the first statement that they answer otherwise.
  public Optional<Finding> create(Tree.Listed script) throws SQLException {
    expected.clear(timeZone);
    actual.clear(timeZone);
    return run(new Case(script, false, false, false, false));
  }

  /// The first statement that is not answered alike, allowed differences included.
  public Optional<Finding> run(Case tested) {
    if (tested.undone()) {
      both("BEGIN");
    }
    try {
      List<Tree> statements = tested.statements().items();
      for (int i = 0; i < statements.size(); i++) {
        String sql = statements.get(i).text();
        if (sql.isBlank()) {
          continue;
        }
        Outcome first = expected.run(FOR_POSTGRES.matcher(sql).replaceAll("$1"));
        Outcome second = actual.run(sql);
        boolean ordered = tested.ordered() && i == statements.size() - 1 && isOrdered(sql);
        Verdict verdict = Comparison.compare(first, second, ordered, tested);
        if (!(verdict instanceof Verdict.Same)) {
          return Optional.of(new Finding(sql, first, second, known(sql, first, second, verdict)));
        }
        if (tested.undone() && first instanceof Outcome.Failure) {
          return Optional.empty();
        }
      }
      return Optional.empty();
    } finally {
      if (tested.undone()) {
        both("ROLLBACK");
      }
    }
  }

  /// Shrinking a query may remove its ORDER BY.
  private static boolean isOrdered(String sql) {
    return sql.lastIndexOf(" ORDER BY 1") > sql.lastIndexOf(')');
  }

  private static Verdict known(String sql, Outcome first, Outcome second, Verdict verdict) {
    return KnownDifferences.name(sql, first, second)
        .map(name -> (Verdict) new Verdict.Allowed(name))
        .orElse(verdict);
  }

  private void both(String sql) {
    expected.run(sql);
    actual.run(sql);
  }

  @Override
  public void close() {
    expected.close();
    actual.close();
  }
}
