package io.massifdb.benchmarks.vectors;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options that say what runs on each server.
final class VectorOptions {
  private static final int ROWS_MAX = 100_000_000;
  private static final int QUERIES_MAX = 100_000;
  private static final int CLIENTS_MAX = 1000;
  private static final int BATCH_MAX = 100_000;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "vectors in the fvecs format: the rows, then their replacements, and at its end the"
              + " queries (default: generated ones of 384 dimensions)")
  @Nullable Path file;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "of the generated vectors and the replaced rows (default ${DEFAULT-VALUE})")
  long seed = 1;

  @Option(
      names = "--rows",
      paramLabel = "N",
      description = "that load and insert write (default ${DEFAULT-VALUE})")
  int rows = 100_000;

  @Option(
      names = "--phases",
      split = ",",
      paramLabel = "PHASE",
      defaultValue = "load,index,search,replace,vacuum,search",
      description =
          "in their order, of load, create, index, insert, search, replace, vacuum; load and create"
              + " drop the table vector_items first (default ${DEFAULT-VALUE})")
  List<Phase> phases = List.of();

  @Option(
      names = "--with",
      paramLabel = "PARAMETERS",
      description = "of the index, such as 'm = 24, ef_construction = 100' (default none)")
  String indexParameters = "";

  @Option(
      names = "--queries",
      paramLabel = "N",
      description = "different vectors that are searched for (default ${DEFAULT-VALUE})")
  int queries = 1000;

  @Option(
      names = "--ef-search",
      split = ",",
      paramLabel = "N",
      defaultValue = "10,20,30,40,60,100,200",
      description = "values of hnsw.ef_search (default ${DEFAULT-VALUE})")
  List<Integer> efSearch = List.of();

  @Option(
      names = "--recall",
      paramLabel = "R",
      description = "at which the rates are compared (default ${DEFAULT-VALUE})")
  double recall = 0.95;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "that search or write at once (default ${DEFAULT-VALUE})")
  int clients = 4;

  @Option(
      names = "--batch",
      paramLabel = "N",
      description = "rows in a transaction of insert and replace (default ${DEFAULT-VALUE})")
  int batch = 10;

  @Option(
      names = "--warm-up",
      paramLabel = "S",
      description = "seconds of searches before those that count (default ${DEFAULT-VALUE})")
  int warmUp = 20;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description = "of searches for each value of --ef-search (default ${DEFAULT-VALUE})")
  int seconds = 3;

  /// Returns what is wrong with the values, if anything.
  @Nullable String problem() {
    if (rows < ExactNeighbours.COUNT || rows > ROWS_MAX) {
      return "--rows takes " + ExactNeighbours.COUNT + " to " + ROWS_MAX;
    }
    if (queries < 1 || queries > QUERIES_MAX) {
      return "--queries takes 1 to " + QUERIES_MAX;
    }
    if (clients < 1 || clients > CLIENTS_MAX || batch < 1 || batch > BATCH_MAX) {
      return "--clients takes 1 to " + CLIENTS_MAX + ", --batch 1 to " + BATCH_MAX;
    }
    if (warmUp < 0 || seconds < 0) {
      return "--warm-up and --seconds take 0 or more";
    }
    if (efSearch.isEmpty() || efSearch.stream().anyMatch(value -> value < 1)) {
      return "--ef-search takes values of 1 or more";
    }
    return recall > 0 && recall <= 1 ? null : "--recall takes more than 0 and at most 1";
  }
}
