package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.cases.Budget;
import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.compare.CrossDifference;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Dumps generated schemas, drops or truncates a table, restores it and dumps again. RESTORE must
/// have named each difference. Case N of a seed is the same whatever ran before.
///
/// It drops and creates the database `fuzz_case` and roles whose names begin with `fuzz_`.
public final class UndoCampaign {
  static final String READER = "fuzz_reader";

  private final String pgDump;
  private final Path backups;
  private final long seed;
  private final PrintStream out;
  private final SortedMap<String, Integer> counts = new TreeMap<>();
  private final Set<String> shown = new HashSet<>();

  /// @param backups an empty directory that the server reaches
  public UndoCampaign(String pgDump, Path backups, long seed, PrintStream out) {
    this.pgDump = pgDump;
    this.backups = backups;
    this.seed = seed;
    this.out = out;
  }

  /// Returns how often each outcome occurred; those of differences begin with `DIFFERENT`.
  ///
  /// @param url the JDBC URL of any MassifDB, with a superuser
  public Map<String, Integer> run(String url, int firstCase, Budget budget) throws SQLException {
    out.printf("seed %d, from case %d%n", seed, firstCase);
    try (CrossServers.Site site = new CrossServers.Site(url)) {
      clear(site);
      boolean newerSql = site.admin().knowsNewerSql();
      for (int number = firstCase; budget.take(); number++) {
        play(site, number, newerSql);
        clear(site);
      }
    } catch (CrossDifference e) {
      throw new SQLException(e.getMessage(), e);
    }
    out.println(budget.summary(seed, "cases"));
    counts.forEach((what, count) -> out.printf("  %s: %d%n", what, count));
    return counts;
  }

  private void play(CrossServers.Site site, int number, boolean newerSql) {
    Choices choices = Choices.of(seed, number);
    UndoRun run =
        new UndoRun(
            site, pgDump, backups.resolve("case" + number), choices.aside().aside(), this::count);
    try {
      run.play(
          new CrossGenerator(choices, newerSql, site.admin().offersVectors()).stepsBeforeMistakes(),
          seed % 2 == 0,
          it -> report(it, number, run));
    } catch (CrossDifference difference) {
      report(difference, number, run);
    }
  }

  private void report(CrossDifference difference, int number, UndoRun run) {
    count("DIFFERENT: " + difference.kind());
    // A script is long, and the seed and the number give it again.
    String script = shown.add(difference.kind()) ? run.script() : "";
    difference.report(out, "seed %d case %d".formatted(seed, number), script);
  }

  private static void clear(CrossServers.Site site) throws CrossDifference {
    site.drop(CrossServers.DATABASE);
    CrossDifference.require(
        site.admin(), "DROP ROLE IF EXISTS " + READER + ", " + CrossTables.everybody());
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }
}
