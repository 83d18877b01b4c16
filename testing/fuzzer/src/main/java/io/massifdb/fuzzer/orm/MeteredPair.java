package io.massifdb.fuzzer.orm;

import io.massifdb.fuzzer.cases.Case;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.Comparison;
import io.massifdb.fuzzer.compare.Comparison.Verdict;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import io.massifdb.sqllogictest.everyday.RowsRead;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The two servers, asked for the answer to a query and for the rows that they read to find it.
/// Each case runs in a transaction that is rolled back, and its last statement is the query.
final class MeteredPair implements AutoCloseable {
  private final Server postgres;
  private final Server massif;
  private final boolean countsRows;

  /// The result on one server. `rowsRead` is 0 after a failure, and when rows are not counted.
  record Run(Outcome outcome, long rowsRead) {}

  record Result(Run expected, Run actual, Verdict verdict) {
    boolean readsTooMuch() {
      return !(expected.outcome() instanceof Outcome.Failure)
          && actual.rowsRead() > RowsRead.bound(expected.rowsRead());
    }
  }

  MeteredPair(Server postgres, Server massif, boolean countsRows) {
    this.countsRows = countsRows;
    this.postgres = postgres;
    this.massif = massif;
  }

  /// Empties the schema `fuzz` of both.
  ///
  /// @param grouped whether MassifDB puts the next partitioned tables into tenant groups
  void clear(boolean grouped) throws SQLException {
    massif.useTenantGroups(grouped);
    postgres.clear("UTC");
    massif.clear("UTC");
  }

  /// Runs statements that must succeed, outside of a transaction.
  void prepare(List<String> onBoth, List<String> onMassif) throws SQLException {
    execute("PostgreSQL", postgres, RowsRead.POSTGRESQL.settings());
    execute("PostgreSQL", postgres, onBoth);
    execute("MassifDB", massif, onBoth);
    execute("MassifDB", massif, onMassif);
  }

  Result run(Case tested) {
    Run expected = run(postgres, RowsRead.POSTGRESQL, tested);
    Run actual = run(massif, RowsRead.MASSIF, tested);
    Verdict verdict = compare(expected, actual, tested);
    if (verdict instanceof Verdict.Different
        && compare(expectedWithoutPruning(tested), actual, tested) instanceof Verdict.Same) {
      verdict = new Verdict.Allowed("PostgreSQL agrees without partition pruning");
    }
    return new Result(expected, actual, verdict);
  }

  /// PostgreSQL 15 can prune a default partition that holds matching rows, if the range key has two
  /// columns.
  private Run expectedWithoutPruning(Case tested) {
    postgres.run("SET enable_partition_pruning = off");
    try {
      return run(postgres, RowsRead.POSTGRESQL, tested);
    } finally {
      postgres.run("RESET enable_partition_pruning");
    }
  }

  private static Verdict compare(Run expected, Run actual, Case tested) {
    return Comparison.compare(expected.outcome(), actual.outcome(), tested.ordered(), tested);
  }

  String expectedPlan(Case tested) {
    return plan(postgres, tested, "EXPLAIN (COSTS OFF) ");
  }

  String actualPlan(Case tested) {
    return plan(massif, tested, "EXPLAIN ");
  }

  private Run run(Server server, RowsRead counter, Case tested) {
    return afterSetUp(
        server,
        tested,
        query -> {
          if (!countsRows) {
            return new Run(server.run(query), 0);
          }
          long before = total(server, counter);
          Outcome outcome = server.run(query);
          return new Run(
              outcome, outcome instanceof Outcome.Failure ? 0 : total(server, counter) - before);
        });
  }

  private static String plan(Server server, Case tested, String explain) {
    Outcome plan =
        afterSetUp(server, tested, query -> new Run(server.runUntyped(explain + query), 0))
            .outcome();
    return plan instanceof Outcome.Rows lines
        ? lines.rows().stream().map(MeteredPair::value).collect(Collectors.joining("\n"))
        : plan.text();
  }

  private static Run afterSetUp(Server server, Case tested, Function<String, Run> query) {
    List<Tree> statements = tested.statements().items();
    server.run("BEGIN");
    try {
      for (Tree statement : statements.subList(0, statements.size() - 1)) {
        if (server.runUntyped(statement.text()) instanceof Outcome.Failure failure) {
          return new Run(failure, 0);
        }
      }
      return query.apply(statements.getLast().text());
    } finally {
      server.run("ROLLBACK");
    }
  }

  private static long total(Server server, RowsRead counter) {
    Outcome total = server.runUntyped(counter.total());
    if (total instanceof Outcome.Rows rows) {
      return Long.parseLong(value(rows.rows().getFirst()));
    }
    throw new IllegalStateException("the rows read cannot be counted: " + total.text());
  }

  /// The first value of a row, without the quotes that [Server] puts around it.
  private static String value(List<String> row) {
    return row.getFirst().substring(1, row.getFirst().length() - 1);
  }

  private static void execute(String name, Server server, List<String> statements)
      throws SQLException {
    for (String sql : statements) {
      if (server.runUntyped(sql) instanceof Outcome.Failure failure) {
        throw new SQLException(name + " refused " + sql + ": " + failure.text(), failure.state());
      }
    }
  }

  @Override
  public void close() {
    postgres.close();
    massif.close();
  }
}
