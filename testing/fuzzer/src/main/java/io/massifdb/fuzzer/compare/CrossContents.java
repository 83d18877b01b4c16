package io.massifdb.fuzzer.compare;

import static io.massifdb.fuzzer.compare.CrossDifference.require;

import java.util.List;
import java.util.stream.Collectors;

/// Reads and checks the tables of a case.
public final class CrossContents {
  private CrossContents() {}

  /// The tables and materialized views that are no partitions.
  public static List<String> tables(Server server) throws CrossDifference {
    return require(
        server,
        "SELECT 'public.' || relname FROM pg_class WHERE relnamespace = 'public'::regnamespace"
            + " AND relkind IN ('r', 'p', 'm') AND NOT relispartition ORDER BY relname");
  }

  /// A query for all rows, each with the name of the table or partition that holds it.
  public static String query(List<String> tables) {
    return tables.stream()
            .map(table -> "SELECT concat(tableoid::regclass, ' ', r) FROM " + table + " r")
            .collect(Collectors.joining(" UNION ALL "))
        + " ORDER BY 1";
  }

  public static List<String> rows(Server server, List<String> tables) throws CrossDifference {
    return tables.isEmpty() ? List.of() : require(server, query(tables));
  }

  public static void check(Server massif, List<String> tables, String kind) throws CrossDifference {
    if (tables.isEmpty()) {
      return;
    }
    String sql = "CHECK TABLE " + String.join(", ", tables);
    Outcome problems = massif.run(sql);
    if (!(problems instanceof Outcome.Rows rows && rows.rows().isEmpty())) {
      throw new CrossDifference(kind, sql + "\n" + problems.text());
    }
  }
}
