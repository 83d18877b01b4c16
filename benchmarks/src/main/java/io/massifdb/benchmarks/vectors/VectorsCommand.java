package io.massifdb.benchmarks.vectors;

import static io.massifdb.benchmarks.vectors.Report.number;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.benchmarks.comparison.Meter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `massif workload vectors`: exit code 1 when a statement fails, a search does not use the index
/// or returns a row that is gone, or MassifDB does not reach the recall.
@Command(
    name = "vectors",
    description =
        "Builds a vector index and searches it for 10 neighbours, on MassifDB and then on"
            + " PostgreSQL with pgvector; prints Markdown.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class VectorsCommand implements Callable<Integer> {
  @Option(names = "--massif", paramLabel = "JDBC-URL", description = "MassifDB, if it is to run")
  private @Nullable String massifUrl;

  @Option(
      names = "--postgres",
      paramLabel = "JDBC-URL",
      description = "PostgreSQL with pgvector, if it is to run")
  private @Nullable String postgresUrl;

  @Option(names = "--user", description = "superuser of both (default ${DEFAULT-VALUE})")
  private String user = "massif";

  @Mixin private VectorOptions options = new VectorOptions();

  @Option(
      names = "--metrics",
      split = ",",
      paramLabel = "URL",
      description = "the /metrics of MassifDB's nodes, for their memory after each phase")
  private List<URI> metrics = new ArrayList<>();

  @Option(names = "--out", paramLabel = "FILE", description = "file to which the lines go as well")
  private @Nullable Path out;

  /// For the command line.
  public VectorsCommand() {}

  @Override
  public Integer call() throws SQLException, IOException, InterruptedException {
    String problem =
        massifUrl == null && postgresUrl == null
            ? "give --massif, --postgres or both"
            : options.problem();
    if (problem != null) {
      System.err.println("massif workload: " + problem);
      return 2;
    }
    Embeddings embeddings =
        options.file == null ? new GeneratedEmbeddings(options.seed) : FvecsFile.open(options.file);
    if (embeddings.count() <= options.queries) {
      System.err.println("massif workload: the file must have more vectors than --queries");
      return 2;
    }
    Queries queries = new Queries(embeddings, options.queries);
    Report report = new Report(out);
    List<Double> massif = run(massifUrl, metrics, embeddings, queries, report);
    List<Double> postgres = run(postgresUrl, List.of(), embeddings, queries, report);
    if (!massif.isEmpty() && !postgres.isEmpty()) {
      compare(massif, postgres, report);
    }
    return massif.contains(Double.NaN) ? 1 : 0;
  }

  private List<Double> run(
      @Nullable String url, List<URI> pages, Embeddings embeddings, Queries queries, Report report)
      throws SQLException, IOException, InterruptedException {
    if (url == null) {
      return List.of();
    }
    Endpoint endpoint = Endpoint.of(url, user, List.of());
    Meter meter = new Meter(List.of(), pages);
    List<Double> figures = new Trial(options, embeddings, queries, endpoint, meter, report).run();
    report.line("");
    return figures;
  }

  private void compare(List<Double> massif, List<Double> postgres, Report report)
      throws IOException {
    report.row("phase", "pgvector", "MassifDB", "MassifDB's speed");
    report.line("|---|--:|--:|--:|");
    for (int i = 0; i < massif.size(); i++) {
      Phase phase = options.phases.get(i);
      boolean rate = phase == Phase.SEARCH;
      double ratio = massif.get(i) / postgres.get(i);
      report.row(
          phase.label() + (rate ? ", queries/s at the recall " + options.recall : ", s"),
          number(postgres.get(i), rate ? 0 : 1),
          number(massif.get(i), rate ? 0 : 1),
          number(rate ? ratio : 1 / ratio, 2));
    }
  }
}
