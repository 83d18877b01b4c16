package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.cases.Budget;
import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.cross.CrossGenerator.Copy;
import io.massifdb.fuzzer.cross.CrossRun.Finding;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// `fuzz --schemas`: generates cases that cross features, plays them and reports the differences.
public final class CrossCampaign {
  /// The options of `fuzz` that only this mode has.
  public static final class Options {
    @Option(
        names = "--schemas",
        paramLabel = "N",
        description =
            "Generate N schemas that cross features, with DDL and DML by several roles. Each is a"
                + " batch. Needs --postgres-url, and superusers of the same name.")
    public int schemas;

    @Option(
        names = "--sample",
        paramLabel = "N",
        description =
            "Of every N schemas, compare one by pg_dump, one with its restored backup, one with a"
                + " subscriber in PostgreSQL, one with a standby and one with a clone (default 20,"
                + " at least 5; 0 for none). The servers must run on this machine.")
    public int sample = 20;

    @Option(
        names = "--shrink-attempts",
        paramLabel = "N",
        description =
            "How often a schema or an interleaving is played again to shorten its script (default"
                + " 150).")
    public int attempts = 150;

    @Option(
        names = "--pg-dump",
        paramLabel = "PROGRAM",
        description = "The pg_dump of PostgreSQL's version (default: the one on the PATH).")
    String pgDump = "pg_dump";
  }

  private final Options options;
  private final long seed;
  private final Pattern kinds;
  private final boolean shrinks;
  private final PrintStream out;
  private final Map<String, Integer> counts = new TreeMap<>();

  public CrossCampaign(
      Options options, long seed, Pattern kinds, boolean shrinks, PrintStream out) {
    this.options = options;
    this.seed = seed;
    this.kinds = kinds;
    this.shrinks = shrinks;
    this.out = out;
  }

  /// Returns whether all cases passed.
  public boolean run(String postgresUrl, String url, int firstBatch, Budget budget)
      throws SQLException, IOException {
    boolean passed = true;
    Path backups = Files.createTempDirectory("massif-fuzz-");
    try (CrossServers.Site postgres = new CrossServers.Site(postgresUrl);
        CrossServers.Site massif = new CrossServers.Site(url)) {
      CrossServers servers = new CrossServers(postgres, massif, options.pgDump, backups);
      CrossSubscriber.dropAbandoned(postgres);
      CrossSubscriber.dropAbandoned(massif);
      boolean newerSql = postgres.admin().knowsNewerSql();
      CrossDifference.require(massif.admin(), CrossTtl.HURRY);
      for (int batch = firstBatch; budget.take(); batch++) {
        passed &= batch(servers, batch, newerSql);
        servers.clear();
      }
      CrossDifference.require(massif.admin(), CrossTtl.RELAX);
    } catch (CrossDifference e) {
      throw new SQLException(e.getMessage(), e);
    } finally {
      delete(backups);
    }
    out.println(budget.summary(seed, "schemas"));
    counts.forEach((what, count) -> out.printf("  %s: %d%n", what, count));
    return passed;
  }

  private boolean batch(CrossServers servers, int batch, boolean newerSql) {
    Copy copy = copy(batch);
    boolean vectors =
        servers.postgres().admin().offersVectors() && servers.massif().admin().offersVectors();
    List<Tree> steps = new CrossGenerator(Choices.of(seed, batch), newerSql, vectors).steps(copy);
    if (steps.stream().anyMatch(it -> it.text().equals(CrossEmbeddings.CREATE))) {
      count("cases with embeddings");
    }
    boolean grouped = seed % 2 == 0;
    CrossRun run = new CrossRun(servers, grouped, this::count);
    Optional<Finding> found = run.play(steps);
    if (found.isEmpty()) {
      if (run.hasDiverged()) {
        count("schemas that an allowed difference ended early");
      } else if (copy != Copy.NONE) {
        count("schemas with an equal " + copy.name().toLowerCase(Locale.ROOT));
      }
      return true;
    }
    String kind = found.get().difference().kind();
    count("DIFFERENT: " + kind);
    if (kinds.matcher(kind).find()) {
      Finding small =
          new CrossShrinker(
                  fewer -> new CrossRun(servers, grouped, _ -> {}).play(fewer),
                  found.get(),
                  shrinks ? options.attempts : 0)
              .shrink();
      small.difference().report(out, "seed %d batch %d".formatted(seed, batch), small.script());
    }
    return false;
  }

  private Copy copy(int batch) {
    return switch (options.sample == 0 ? -1 : batch % options.sample) {
      case 0 -> Copy.DUMP;
      case 1 -> Copy.BACKUP;
      case 2 -> Copy.SUBSCRIBER;
      case 3 -> Copy.STANDBY;
      case 4 -> Copy.CLONE;
      default -> Copy.NONE;
    };
  }

  private void count(String what) {
    counts.merge(what, 1, Integer::sum);
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
