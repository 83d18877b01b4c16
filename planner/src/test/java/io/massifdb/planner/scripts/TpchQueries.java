package io.massifdb.planner.scripts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/// The queries that the TPC-H benchmark runs, from the jar of its generator.
final class TpchQueries {
  private TpchQueries() {}

  /// The view of query 15 becomes a CTE, since scripts define no views.
  static String text(String number) {
    String name = "/io/trino/tpch/queries/q" + number + ".sql";
    try (InputStream in =
        Objects.requireNonNull(TpchQueries.class.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), UTF_8)
          .replaceFirst("(?s)CREATE OR REPLACE VIEW (\\w+) AS(.*?);", "WITH $1 AS ($2)");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
