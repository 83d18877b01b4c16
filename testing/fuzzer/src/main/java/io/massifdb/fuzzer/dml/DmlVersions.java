package io.massifdb.fuzzer.dml;

import io.massifdb.fuzzer.compare.Outcome;
import io.massifdb.fuzzer.compare.Server;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/// Follows the `xmin` of all rows on one server. Two servers never have the same values, but must
/// change those of the same rows.
final class DmlVersions {
  private final Server server;
  private final String query;
  private List<List<String>> known = List.of();

  DmlVersions(Server server, List<DmlTable> tables) {
    this.server = server;
    this.query =
        tables.stream()
            .map(it -> "SELECT '%s', id, xmin::text FROM %1$s".formatted(it.name()))
            .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY 1, 2"));
  }

  /// Names the rows whose `xmin` is new since the last call, and counts those values.
  String written() throws SQLException {
    Outcome outcome = server.runUntyped(query);
    if (!(outcome instanceof Outcome.Rows rows)) {
      throw new SQLException("cannot read xmin: " + outcome.text());
    }
    List<List<String>> written = rows.rows().stream().filter(it -> !known.contains(it)).toList();
    known = rows.rows();
    return "%s by %d transactions"
        .formatted(
            written.stream().map(it -> it.subList(0, 2)).toList(),
            written.stream().map(List::getLast).distinct().count());
  }
}
