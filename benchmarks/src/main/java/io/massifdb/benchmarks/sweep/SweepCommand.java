package io.massifdb.benchmarks.sweep;

import io.massifdb.benchmarks.sweep.Script.Trait;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `massif workload sweep`: exit code 1 when a script fails, is stopped, or the answers differ.
@Command(
    name = "sweep",
    description =
        "Short scripts of every feature on MassifDB and PostgreSQL, at two sizes; prints a Markdown"
            + " table with the worst first. In both it installs extensions, and drops the schema"
            + " sweep and the role sweep_user.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class SweepCommand implements Callable<Integer> {
  private static final List<String> EXTENSIONS =
      List.of("btree_gist", "citext", "hstore", "ltree", "pg_trgm", "vector");
  private static final Pattern ADDRESS = Pattern.compile(".+:\\d+");

  @Option(
      names = "--massif",
      required = true,
      paramLabel = "HOST:PORT",
      description = "MassifDB, whose database massif is used")
  private String massifAddress = "";

  @Option(
      names = "--postgres",
      required = true,
      paramLabel = "HOST:PORT",
      description = "PostgreSQL 18 with pgvector, whose database postgres is used")
  private String postgresAddress = "";

  @Option(
      names = "--scratch",
      required = true,
      paramLabel = "DIR",
      description = "a folder for dumps and the embedded database")
  private Path scratch = Path.of("");

  @Option(names = "--user", description = "superuser of both (default ${DEFAULT-VALUE})")
  private String user = "massif";

  @Option(
      names = "--launcher",
      paramLabel = "FILE",
      description = "runs MassifDB's shell (default ${DEFAULT-VALUE}, on the PATH)")
  private String launcher = "massif";

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "scripts to run instead of the built-in ones")
  private @Nullable Path file;

  @Option(
      names = "--scripts",
      paramLabel = "REGEX",
      description = "only the scripts in whose name this is found")
  private Pattern names = Pattern.compile("");

  @Option(
      names = "--warm-up",
      paramLabel = "N",
      description = "passes on MassifDB before the one that counts (default ${DEFAULT-VALUE})")
  private int warmUp = 1;

  @Option(
      names = "--runs",
      paramLabel = "N",
      description = "times that each script runs; the median counts (default ${DEFAULT-VALUE})")
  private int runs = 1;

  @Option(
      names = "--limit",
      paramLabel = "S",
      description = "seconds after which a part of a script is stopped (default ${DEFAULT-VALUE})")
  private int limit = 20;

  /// For the command line.
  public SweepCommand() {}

  @Override
  public Integer call() throws SQLException, IOException, InterruptedException {
    if (warmUp < 0) {
      return refuse("--warm-up takes 0 or more, not " + warmUp);
    }
    if (runs < 1 || limit < 1) {
      return refuse("--runs and --limit take 1 or more, not " + Math.min(runs, limit));
    }
    if (!ADDRESS.matcher(massifAddress).matches() || !ADDRESS.matcher(postgresAddress).matches()) {
      return refuse("--massif and --postgres take HOST:PORT");
    }
    List<Script> all;
    try {
      all = file == null ? Scripts.builtIn() : Scripts.parse(Files.readString(file));
    } catch (NoSuchFileException _) {
      return refuse(file + ": no such file");
    } catch (CharacterCodingException _) {
      return refuse(file + ": not in UTF-8");
    } catch (IOException | IllegalArgumentException e) {
      return refuse(file + ": " + e.getMessage());
    }
    List<Script> scripts =
        all.stream().filter(script -> names.matcher(script.name()).find()).toList();
    if (scripts.isEmpty()) {
      return refuse("--scripts matches no script");
    }
    // The shell runs in the scratch folder.
    String shell =
        launcher.contains("/") ? Path.of(launcher).toAbsolutePath().toString() : launcher;
    Server massif = prepared(massifAddress, "massif", shell);
    Server postgres = prepared(postgresAddress, "postgres", "");
    List<Result> results = sweep(scripts, postgres, massif);
    System.out.print(Report.of(results));
    return results.stream().anyMatch(result -> result.fault().isPresent()) ? 1 : 0;
  }

  private static int refuse(String reason) {
    System.err.println("massif workload: " + reason);
    return 2;
  }

  private Server prepared(String address, String database, String ownLauncher)
      throws SQLException, IOException {
    Path folder = Files.createDirectories(scratch.resolve(database)).toAbsolutePath();
    Server server = new Server(address, database, user, ownLauncher, folder);
    try (Connection connection = server.connect(Set.of());
        Statement statement = connection.createStatement()) {
      for (String extension : EXTENSIONS) {
        statement.execute("CREATE EXTENSION IF NOT EXISTS " + extension);
      }
    }
    return server;
  }

  private List<Result> sweep(List<Script> scripts, Server postgres, Server massif)
      throws SQLException, IOException, InterruptedException {
    for (int pass = 0; pass < warmUp; pass++) {
      for (Script script : scripts) {
        var _ = run(massif, script, script.size());
      }
    }
    System.err.println(Report.HEAD);
    List<Result> results = new ArrayList<>();
    for (Script script : scripts) {
      List<Result.Pair> usual = new ArrayList<>();
      List<Result.Pair> large = new ArrayList<>();
      for (int run = 0; run < runs; run++) {
        // The large run comes first, so that code which is still cold cannot hide growth.
        large.add(pair(postgres, massif, script, Result.FACTOR * script.size()));
        usual.add(pair(postgres, massif, script, script.size()));
      }
      results.add(new Result(script, Result.Pair.median(usual), Result.Pair.median(large)));
      System.err.println(Report.row(results.getLast()));
    }
    return results;
  }

  private Result.Pair pair(Server postgres, Server massif, Script script, int size)
      throws SQLException, IOException, InterruptedException {
    return new Result.Pair(
        script.is(Trait.ALONE) ? null : run(postgres, script, size), run(massif, script, size));
  }

  private Outcome run(Server server, Script script, int size)
      throws SQLException, IOException, InterruptedException {
    return ScriptRun.of(server, script, size, Duration.ofSeconds(limit));
  }
}
