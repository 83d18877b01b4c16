package io.massifdb.sqltests.postgresql;

import java.util.ArrayList;
import java.util.List;

/// What is compared of an answer to a [ClientQuery]: the SQLSTATE of a failure; else the names and
/// types of the columns, the command tag, and the rows in sorted order.
///
/// @param lines as [WireClient] has them
record ClientAnswer(List<String> lines) {
  /// In place of rows that are not the same on every server.
  private static final String ANY_ROWS = "= ...";

  static ClientAnswer of(WireClient.Answer answer) {
    String comparable = Answers.comparable(answer.text(), false);
    List<String> lines = new ArrayList<>(comparable.lines().filter(it -> !isRow(it)).toList());
    // The rows tell their number.
    lines.replaceAll(line -> line.replaceFirst("^-- (SELECT|FETCH|COPY) \\d+$", "-- $1"));
    comparable.lines().filter(ClientAnswer::isRow).sorted().forEach(lines::add);
    return new ClientAnswer(lines);
  }

  private static boolean isRow(String line) {
    return line.startsWith("= ") || line.startsWith("> ");
  }

  boolean failed() {
    return !lines.isEmpty() && lines.getFirst().startsWith("ERROR ");
  }

  List<String> rows() {
    return lines.stream().filter(ClientAnswer::isRow).toList();
  }

  ClientAnswer withAnyRows() {
    List<String> kept = new ArrayList<>(lines.stream().filter(it -> !isRow(it)).toList());
    if (!failed()) {
      kept.add(ANY_ROWS);
    }
    return new ClientAnswer(kept);
  }

  /// How another answer differs from this one; empty if it does not.
  List<String> differences(ClientAnswer other) {
    if (failed() || other.failed()) {
      return equals(other) ? List.of() : List.of(other.outcome() + " instead of " + outcome());
    }
    List<String> found = new ArrayList<>();
    List<String> columns = columns();
    List<String> others = other.columns();
    if (columns.size() != others.size()) {
      found.add(others.size() + " columns instead of " + columns.size());
    } else {
      for (int i = 0; i < columns.size(); i++) {
        if (!columns.get(i).equals(others.get(i))) {
          found.add("column " + others.get(i) + " instead of " + columns.get(i));
        }
      }
    }
    if (!tags().equals(other.tags())) {
      found.add("tag " + other.tags() + " instead of " + tags());
    }
    if (!lines.contains(ANY_ROWS) && !rows().equals(other.rows())) {
      long missing = rows().stream().filter(row -> !other.rows().contains(row)).count();
      found.add(
          missing == 0 ? "further rows" : "lacks " + missing + " of " + rows().size() + " rows");
    }
    return found;
  }

  private String outcome() {
    return failed() ? lines.getFirst() : "success";
  }

  private List<String> columns() {
    return behind("# ").stream()
        .flatMap(line -> List.of(line.split(" \\| ", -1)).stream())
        .toList();
  }

  private List<String> tags() {
    return behind("-- ");
  }

  private List<String> behind(String mark) {
    return lines.stream()
        .filter(it -> it.startsWith(mark))
        .map(it -> it.substring(mark.length()))
        .toList();
  }
}
