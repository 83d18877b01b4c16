package io.massifdb.fuzzer.orm;

import io.massifdb.fuzzer.cases.Budget;
import io.massifdb.fuzzer.cases.Case;
import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Reducer;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.Comparison;
import io.massifdb.fuzzer.compare.Comparison.Verdict;
import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import io.massifdb.fuzzer.orm.MeteredPair.Result;
import io.massifdb.sqllogictest.everyday.NamedQuery;
import io.massifdb.sqllogictest.everyday.QueryFile;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// `fuzz --orm` and `fuzz --query-file`: runs an application's kind of queries on both servers, and
/// reports each that MassifDB answers otherwise or for which it reads over ten times the rows.
public final class OrmCampaign {
  /// The exit code when all answers are right but some queries read too much.
  static final int READS_TOO_MUCH = 3;

  private static final int CASES_PER_BATCH = 500;
  private static final int SHRINK_ATTEMPTS = 150;
  private static final String READS = "reads too much";
  private static final Verdict TIES = new Verdict.Allowed("ties in ORDER BY or LIMIT");

  private final String postgresUrl;
  private final String url;
  private final Pattern kinds;
  private final boolean countsRows;
  private final PrintStream out;
  private final Map<String, Integer> counts = new TreeMap<>();
  private boolean different;
  private boolean costly;

  public OrmCampaign(
      String postgresUrl, String url, Pattern kinds, boolean countsRows, PrintStream out) {
    this.countsRows = countsRows;
    this.postgresUrl = postgresUrl;
    this.url = url;
    this.kinds = kinds;
    this.out = out;
  }

  /// Runs generated cases and returns the exit code. Of each kind of finding, the first in a batch
  /// is made small.
  public int generate(long seed, int firstBatch, Budget budget, boolean shrinks)
      throws SQLException {
    for (int batch = firstBatch; budget.hasMore(); batch++) {
      try (MeteredPair pair = pair("fuzz")) {
        batch(pair, seed, batch, budget, shrinks);
      }
    }
    out.println(budget.summary(seed, "cases"));
    return summary();
  }

  /// Runs the queries of a file on the tables that the databases have, and returns the exit code.
  public int replay(QueryFile file) throws SQLException {
    try (MeteredPair pair = pair("\"$user\", public")) {
      pair.prepare(file.prologue(), List.of());
      for (NamedQuery query : file.queries()) {
        Case tested = asCase(query, query.sql(), query.isOrdered());
        Result result = pair.run(tested);
        if (differsInTies(pair, query, result)) {
          result = new Result(result.expected(), result.actual(), TIES);
        }
        Optional<String> kind = count(result, READS);
        if (kind.isPresent() && kinds.matcher(kind.get()).find()) {
          report(pair, "query " + query.name() + ": " + kind.get(), tested, result);
        }
      }
    }
    out.printf("%d queries%n", file.queries().size());
    return summary();
  }

  private static Case asCase(NamedQuery query, String sql, boolean ordered) {
    List<Tree> statements = new ArrayList<>();
    query.setUp().forEach(setUp -> statements.add(Tree.word(setUp)));
    statements.add(Tree.word(sql));
    return new Case(new Tree.Listed(";\n", statements, 1), true, ordered, false, false);
  }

  /// Whether the query has several right answers, because its ORDER BY or LIMIT leaves ties, and
  /// the servers agree once the ties are broken in either direction.
  private static boolean differsInTies(MeteredPair pair, NamedQuery query, Result result) {
    if (!(result.verdict() instanceof Verdict.Different
        && result.expected().outcome() instanceof Outcome.Rows expected
        && result.actual().outcome() instanceof Outcome.Rows actual
        && Comparison.bare(expected.columns()).equals(Comparison.bare(actual.columns()))
        && expected.rows().size() == actual.rows().size())) {
      return false;
    }
    int columns = expected.columns().size();
    Result up = pair.run(asCase(query, query.withTiesBroken(columns, false), true));
    Result down = pair.run(asCase(query, query.withTiesBroken(columns, true), true));
    return !(up.verdict() instanceof Verdict.Different)
        && !(down.verdict() instanceof Verdict.Different)
        && up.expected().outcome() instanceof Outcome.Rows
        && !up.expected().outcome().equals(down.expected().outcome());
  }

  private void batch(MeteredPair pair, long seed, int batch, Budget budget, boolean shrinks)
      throws SQLException {
    OrmSchema schema = new OrmSchema(Choices.of(seed, batch * 1000L));
    List<String> splits = batch % 2 == 1 ? schema.splits() : List.of();
    pair.clear(seed % 2 == 0);
    pair.prepare(schema.script(), splits);
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < CASES_PER_BATCH && budget.take(); i++) {
      OrmGenerator.Generated generated =
          new OrmGenerator(Choices.of(seed, batch * 1000L + i + 1), schema).generate();
      String reads = READS + ": " + generated.shape();
      Case tested = generated.tested();
      Result result = pair.run(tested);
      Optional<String> kind = count(result, reads);
      if (kind.isEmpty() || !kinds.matcher(kind.get()).find()) {
        continue;
      }
      if (seen.isEmpty()) {
        out.printf("---- seed %d batch %d: the schema%n", seed, batch);
        schema.script().forEach(sql -> out.println(sql + ";"));
        splits.forEach(sql -> out.println(sql + "; -- on MassifDB only"));
      }
      if (seen.add(kind.get()) && shrinks) {
        Reducer reducer =
            new Reducer(
                tree ->
                    kind(pair.run(generated.tested().with((Tree.Listed) tree)), reads).equals(kind),
                SHRINK_ATTEMPTS);
        tested = tested.with((Tree.Listed) reducer.reduce(tested.statements()));
        result = pair.run(tested);
      }
      report(
          pair,
          "seed %d batch %d case %d: %s".formatted(seed, batch, i, kind.get()),
          tested,
          result);
    }
  }

  private static Optional<String> kind(Result result, String reads) {
    if (result.verdict() instanceof Verdict.Different difference) {
      return Optional.of("DIFFERENT: " + difference.kind());
    }
    return result.readsTooMuch() ? Optional.of(reads) : Optional.empty();
  }

  private Optional<String> count(Result result, String reads) {
    // A query that PostgreSQL does not finish in time has no answer to compare with.
    if (result.expected().outcome() instanceof Outcome.Failure failure
        && failure.state().equals("57014")) {
      counts.merge("too slow for PostgreSQL", 1, Integer::sum);
      return Optional.empty();
    }
    Optional<String> kind = kind(result, reads);
    kind.ifPresent(name -> counts.merge(name, 1, Integer::sum));
    if (result.verdict() instanceof Verdict.Different) {
      different = true;
    } else if (result.verdict() instanceof Verdict.Allowed allowed) {
      counts.merge("allowed: " + allowed.why(), 1, Integer::sum);
    } else if (result.expected().outcome() instanceof Outcome.Failure failure) {
      counts.merge("refused by both with " + failure.state(), 1, Integer::sum);
    } else if (result.expected().outcome() instanceof Outcome.Rows rows && rows.rows().isEmpty()) {
      counts.merge("without rows", 1, Integer::sum);
    }
    costly |= result.readsTooMuch();
    return kind;
  }

  private void report(MeteredPair pair, String title, Case tested, Result result) {
    out.println("---- " + title);
    out.println(tested.statements().text() + ";");
    if (result.verdict() instanceof Verdict.Different) {
      comment("PostgreSQL: " + result.expected().outcome().text());
      comment("MassifDB:   " + result.actual().outcome().text());
    }
    comment("PostgreSQL" + rowsRead(result.expected()) + pair.expectedPlan(tested));
    comment("MassifDB" + rowsRead(result.actual()) + pair.actualPlan(tested));
  }

  private String rowsRead(MeteredPair.Run run) {
    return countsRows ? " read " + run.rowsRead() + " rows:\n" : " planned:\n";
  }

  private void comment(String text) {
    out.println("-- " + text.replace("\n", "\n--   "));
  }

  private int summary() {
    counts.forEach((what, count) -> out.printf("  %s: %d%n", what, count));
    return different ? 1 : costly ? READS_TOO_MUCH : 0;
  }

  private MeteredPair pair(String searchPath) {
    return new MeteredPair(
        new Server(postgresUrl, Server.properties(), searchPath),
        new Server(url, Server.properties(), searchPath),
        countsRows);
  }
}
