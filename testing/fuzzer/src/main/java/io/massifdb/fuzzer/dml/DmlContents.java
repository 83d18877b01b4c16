package io.massifdb.fuzzer.dml;

import java.util.List;
import java.util.stream.Collectors;

/// The rows of all tables for generated DML, as literals and in a fixed order.
///
/// @param rows the name of the table, then its columns
record DmlContents(List<List<String>> rows) {
  static String query(List<DmlTable> tables) {
    return tables.stream()
        .map(table -> "SELECT '%s', * FROM %s".formatted(table.name(), table.name()))
        .collect(Collectors.joining(" UNION ALL ", "", " ORDER BY 1, 2"));
  }

  /// The values of [DmlTable#COLUMNS] in each row.
  List<List<String>> of(DmlTable table) {
    return rows.stream()
        .filter(row -> row.getFirst().equals("'" + table.name() + "'"))
        .map(row -> row.subList(1, 1 + DmlTable.COLUMNS.size()))
        .toList();
  }

  /// The values of a column that are not NULL.
  List<String> values(DmlTable table, String column) {
    return of(table).stream()
        .map(row -> row.get(DmlTable.COLUMNS.indexOf(column)))
        .filter(value -> !value.equals("NULL"))
        .map(value -> column.equals("s") ? value : value.replace("'", ""))
        .toList();
  }

  /// A script that makes the table and its rows.
  String script(DmlTable table) {
    String definition = String.join(";\n", table.definition()) + ";\n";
    if (of(table).isEmpty()) {
      return definition;
    }
    return of(table).stream()
        .map(row -> "(" + String.join(", ", row).replaceAll("'(\\d+)'", "$1") + ")")
        .collect(
            Collectors.joining(
                ", ", definition + "INSERT INTO " + table.name() + " VALUES ", ";\n"));
  }
}
