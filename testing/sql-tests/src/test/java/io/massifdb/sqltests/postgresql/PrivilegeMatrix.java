package io.massifdb.sqltests.postgresql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rows of `matrix.txt`, whose head describes the format, and how they run on a server.
record PrivilegeMatrix(List<String> lines, List<Row> rows) {
  static final Path FILE = Path.of("src/test/resources/privileges/matrix.txt");
  private static final String DIFFERS = "# differs: ";
  private static final String BAR = " | ";
  private static final List<String> ROLES =
      List.of("m_owner", "m_grantee", "m_member", "m_stranger", "massif");

  /// @param line index in the file
  /// @param differs the outcomes are MassifDB's own and are not recorded
  record Row(int line, String outcomes, String text, boolean differs) {
    List<String> statements() {
      return List.of(text.split(" UNDO ", -1)[0].split("; ", -1));
    }

    /// Null for a row that runs in a transaction block and is rolled back.
    @Nullable List<String> undo() {
      String[] parts = text.split(" UNDO ", -1);
      return parts.length == 1 ? null : List.of(parts[1].split("; ", -1));
    }
  }

  static PrivilegeMatrix read() throws IOException {
    List<String> lines = Files.readAllLines(FILE);
    List<Row> rows = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!line.isBlank() && !line.startsWith("#")) {
        int bar = line.indexOf(BAR);
        rows.add(
            new Row(
                i,
                line.substring(0, bar).strip().replaceAll(" +", " "),
                line.substring(bar + BAR.length()),
                lines.get(i - 1).startsWith(DIFFERS)));
      }
    }
    return new PrivilegeMatrix(lines, rows);
  }

  /// Writes this server's outcomes into the file.
  void record(int port) throws IOException {
    List<Row> recorded = rows.stream().filter(row -> !row.differs()).toList();
    List<List<Outcome>> outcomes = run(recorded, port);
    List<String> changed = new ArrayList<>(lines);
    for (int i = 0; i < recorded.size(); i++) {
      Row row = recorded.get(i);
      changed.set(row.line(), words(outcomes.get(i), "%-5s") + BAR + row.text());
    }
    Files.write(FILE, changed);
  }

  List<String> differences(int port) throws IOException {
    List<List<Outcome>> outcomes = run(rows, port);
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      String actual = words(outcomes.get(i), "%s");
      if (!actual.equals(row.outcomes())) {
        List<String> errors =
            outcomes.get(i).stream()
                .map(Outcome::error)
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList();
        differences.add(
            "%s%n  expected %s, got %s %s".formatted(row.text(), row.outcomes(), actual, errors));
      }
    }
    return differences;
  }

  private record Outcome(String word, String error) {}

  private static String words(List<Outcome> outcomes, String format) {
    return outcomes.stream()
        .map(outcome -> String.format(format, outcome.word()))
        .collect(Collectors.joining(" "));
  }

  private static List<List<Outcome>> run(List<Row> rows, int port) throws IOException {
    List<WireClient> clients = new ArrayList<>();
    // Its session also owns the temporary schema that is foreign to the five roles.
    try (WireClient administrator = new WireClient("127.0.0.1", port, "massif", "massif")) {
      for (Script.Step step : Script.read(FILE.resolveSibling("objects.sql")).steps()) {
        require(administrator, step.sql());
      }
      String foreign =
          require(administrator, "SELECT pg_my_temp_schema()::regnamespace::text")
              .get(1)
              .substring(2);
      for (String role : ROLES) {
        clients.add(new WireClient("127.0.0.1", port, role, "massif"));
      }
      List<List<Outcome>> all = new ArrayList<>();
      for (Row row : rows) {
        List<Outcome> outcomes = new ArrayList<>();
        for (WireClient client : clients) {
          outcomes.add(run(row, client, administrator, foreign));
        }
        all.add(outcomes);
      }
      return all;
    } finally {
      for (WireClient client : clients) {
        client.close();
      }
    }
  }

  private static Outcome run(Row row, WireClient client, WireClient administrator, String foreign)
      throws IOException {
    List<String> undo = row.undo();
    if (undo == null) {
      require(client, "BEGIN");
    }
    Outcome outcome = new Outcome("ok", "");
    for (String sql : row.statements()) {
      outcome = outcome(client.query(sql.replace("$TEMP", foreign), List.of()).lines());
      if (!outcome.error().isEmpty()) {
        break;
      }
    }
    require(client, "ROLLBACK");
    for (String sql : undo == null ? List.<String>of() : undo) {
      require(administrator, sql);
    }
    return outcome;
  }

  private static Outcome outcome(List<String> answer) {
    for (String line : answer) {
      if (line.startsWith("ERROR ")) {
        return new Outcome(line.substring(6, 11), line.substring(12));
      }
    }
    if (answer.stream().anyMatch(line -> line.matches("WARNING (.*privileges|skipping).*"))) {
      return new Outcome("warn", "");
    }
    boolean shown = answer.size() == 3 && answer.getFirst().startsWith("# shown:");
    return new Outcome(shown ? answer.get(1).substring(2) : "ok", "");
  }

  private static List<String> require(WireClient client, String sql) throws IOException {
    List<String> answer = client.query(sql, List.of()).lines();
    if (answer.stream().anyMatch(line -> line.startsWith("ERROR "))) {
      throw new AssertionError(sql + ": " + answer);
    }
    return answer;
  }
}
