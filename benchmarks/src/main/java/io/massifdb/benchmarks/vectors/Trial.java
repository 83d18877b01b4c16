package io.massifdb.benchmarks.vectors;

import static io.massifdb.benchmarks.vectors.Report.number;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.benchmarks.comparison.Meter;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Runs the phases on one server and reports each as it ends.
final class Trial {
  /// What a row takes in pgvector's graph beside its vector, generously, at up to `m = 32`.
  private static final int GRAPH_BYTES_PER_ROW = 1536;

  private static final int BUILD_MEBIBYTES_MIN = 64;

  private final VectorOptions options;
  private final Embeddings embeddings;
  private final Queries queries;
  private final Endpoint endpoint;
  private final Meter meter;
  private final Report report;

  Trial(
      VectorOptions options,
      Embeddings embeddings,
      Queries queries,
      Endpoint endpoint,
      Meter meter,
      Report report) {
    this.options = options;
    this.embeddings = embeddings;
    this.queries = queries;
    this.endpoint = endpoint;
    this.meter = meter;
    this.report = report;
  }

  /// Returns a figure for each phase: the seconds that it took, or for a search the queries a
  /// second at the recall. That is NaN if the index does not reach the recall.
  List<Double> run() throws SQLException, IOException, InterruptedException {
    try (Connection connection = endpoint.connect()) {
      VectorTable table = new VectorTable(connection, embeddings);
      String version = table.answer("SELECT version()");
      boolean postgres = !version.contains("MassifDB");
      report.line(
          postgres ? version + "; shared_buffers " + table.answer("SHOW shared_buffers") : version);
      List<Double> figures = new ArrayList<>();
      for (Phase phase : options.phases) {
        report.line("");
        figures.add(
            switch (phase) {
              case LOAD -> load(table);
              case CREATE -> create(table);
              case INDEX -> index(table, postgres);
              case INSERT, REPLACE -> write(table, phase);
              case SEARCH -> search(table, postgres);
              case VACUUM -> vacuum(table);
            });
        reportMemory();
      }
      return figures;
    }
  }

  private double load(VectorTable table) throws SQLException, IOException {
    queries.requireRoomFor(options.rows);
    table.drop();
    long start = System.nanoTime();
    table.load(options.rows);
    double seconds = secondsSince(start);
    table.execute("VACUUM ANALYZE " + VectorTable.NAME);
    report.line(
        "load: %d rows in %s s; the table has %s MiB."
            .formatted(
                options.rows, number(seconds, 1), number(table.mebibytes(VectorTable.NAME), 1)));
    return seconds;
  }

  private double create(VectorTable table) throws SQLException, IOException {
    table.drop();
    long start = System.nanoTime();
    table.create();
    report.line("create: the table is empty.");
    return secondsSince(start);
  }

  private double index(VectorTable table, boolean postgres) throws SQLException, IOException {
    table.execute("DROP INDEX IF EXISTS " + VectorTable.INDEX);
    String memory = "";
    if (postgres) {
      // pgvector builds many times slower once its graph outgrows this setting.
      long rows = Long.parseLong(table.answer("SELECT count(*) FROM " + VectorTable.NAME));
      long bytes = rows * (GRAPH_BYTES_PER_ROW + (long) Float.BYTES * embeddings.dimensions());
      long mebibytes = BUILD_MEBIBYTES_MIN + (bytes >> 20);
      table.execute("SET maintenance_work_mem = '" + mebibytes + "MB'");
      memory = " with " + mebibytes + " MiB of maintenance_work_mem";
    }
    long start = System.nanoTime();
    table.createIndex(options.indexParameters);
    double seconds = secondsSince(start);
    report.line("index: built in %s s%s; %s".formatted(number(seconds, 1), memory, size(table)));
    return seconds;
  }

  private double write(VectorTable table, Phase phase)
      throws SQLException, IOException, InterruptedException {
    Contents before = table.contents();
    boolean inserts = phase == Phase.INSERT;
    Writes writes =
        inserts
            ? Writes.inserting(embeddings, before, options.rows)
            : Writes.replacingHalf(embeddings, before, options.seed);
    queries.requireRoomFor(writes.end());
    double seconds;
    try (Connections clients = Connections.open(endpoint, options.clients)) {
      seconds = clients.run(connection -> writes.run(connection, options.batch));
    }
    int expected = before.size() + (inserts ? writes.count() : 0);
    int rows = table.contents().size();
    if (rows != expected) {
      throw new IllegalStateException("the table has " + rows + " rows instead of " + expected);
    }
    table.execute("ANALYZE " + VectorTable.NAME);
    report.line(
        "%s: %d rows in %s s, %s a second, with %d aborts (40001 or 40P01)."
            .formatted(
                phase.label(),
                writes.count(),
                number(seconds, 1),
                number(writes.count() / seconds, 0),
                writes.aborts()));
    return seconds;
  }

  private double vacuum(VectorTable table) throws SQLException, IOException {
    long start = System.nanoTime();
    table.execute("VACUUM " + VectorTable.NAME);
    double seconds = secondsSince(start);
    report.line("vacuum: " + number(seconds, 1) + " s.");
    return seconds;
  }

  private double search(VectorTable table, boolean postgres)
      throws SQLException, IOException, InterruptedException {
    Contents contents = table.contents();
    if (contents.size() < ExactNeighbours.COUNT) {
      throw new IllegalStateException("the table has only " + contents.size() + " rows");
    }
    queries.requireRoomFor(contents.firstUnused());
    List<Integer> values = options.efSearch.stream().sorted().distinct().toList();
    List<Curve.Point> points = new ArrayList<>();
    try (Connections clients = Connections.open(endpoint, options.clients)) {
      if (postgres) {
        // PostgreSQL would scan a small table at a large ef_search.
        var _ =
            clients.run(it -> new VectorTable(it, embeddings).execute("SET enable_seqscan = off"));
      }
      Searches searches = new Searches(clients, queries, contents);
      var _ = searches.measure(values.get(values.size() / 2), Duration.ofSeconds(options.warmUp));
      report.line(
          "search: %d rows, %d clients; %s"
              .formatted(contents.size(), options.clients, size(table)));
      report.line("");
      report.row("ef_search", "recall", "queries/s", "p50 ms", "p99 ms");
      report.line("|--:|--:|--:|--:|--:|");
      for (int value : values) {
        Curve.Point point = searches.measure(value, Duration.ofSeconds(options.seconds));
        points.add(point);
        report.row(
            Integer.toString(value),
            number(point.recall(), 4),
            number(point.rate(), 0),
            number(point.medianMillis(), 2),
            number(point.p99Millis(), 2));
      }
    }
    double rate = new Curve(points).rateAt(options.recall).orElse(Double.NaN);
    report.line("");
    report.line(
        Double.isNaN(rate)
            ? "No value reaches the recall " + options.recall + "."
            : "At the recall " + options.recall + ": " + number(rate, 0) + " queries a second.");
    return rate;
  }

  private void reportMemory() throws IOException {
    if (!meter.metrics().isEmpty()) {
      report.line(
          "The fullest node has %s MiB resident, %s of heap past collections, and %s of block cache."
              .formatted(
                  mebibytes("process_resident_memory_bytes"),
                  mebibytes("jvm_memory_pool_used_bytes\\{.*(Old|Tenured|Survivor).*"),
                  mebibytes("massif_rocksdb_cache_used_bytes")));
    }
  }

  private String mebibytes(String series) throws IOException {
    return number(meter.highest(series) / (1 << 20), 0);
  }

  private static String size(VectorTable table) throws SQLException {
    return "the index has " + number(table.mebibytes(VectorTable.INDEX), 1) + " MiB.";
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
