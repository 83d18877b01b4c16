package io.massifdb.sqltests.postgresql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rows of a file such as `matrix.txt`, whose head describes the format, and how they run on a
/// server.
///
/// @param objects the script that creates what the rows act on
record PrivilegeMatrix(Path file, Path objects, List<String> lines, List<Row> rows) {
  private static final Path FOLDER = Path.of("src/test/resources/privileges");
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

  /// The statements that PostgreSQL 15 has too, and MassifDB's own.
  static PrivilegeMatrix common() throws IOException {
    return read("matrix.txt", "objects.sql");
  }

  /// The statements of PostgreSQL 16 to 18. They run after the common ones, on the same server.
  static PrivilegeMatrix newer() throws IOException {
    return read("newer-matrix.txt", "newer-objects.sql");
  }

  private static PrivilegeMatrix read(String name, String objects) throws IOException {
    List<String> lines = Files.readAllLines(FOLDER.resolve(name));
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
    return new PrivilegeMatrix(FOLDER.resolve(name), FOLDER.resolve(objects), lines, rows);
  }

  /// Writes this server's outcomes into the rows.
  void record(int port) throws IOException {
    List<String> changed = new ArrayList<>(lines);
    recorded(port)
        .forEach((row, given) -> changed.set(row.line(), words(given, "%-5s") + BAR + row.text()));
    Files.write(file, changed);
  }

  private SequencedMap<Row, List<Outcome>> recorded(int port) throws IOException {
    List<Row> recorded = rows.stream().filter(row -> !row.differs()).toList();
    List<List<Outcome>> outcomes = run(recorded, port);
    SequencedMap<Row, List<Outcome>> byRow = new LinkedHashMap<>();
    for (int i = 0; i < recorded.size(); i++) {
      byRow.put(recorded.get(i), outcomes.get(i));
    }
    return byRow;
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

  private List<List<Outcome>> run(List<Row> rows, int port) throws IOException {
    List<WireClient> clients = new ArrayList<>();
    // Its session also owns the temporary schema that is foreign to the five roles.
    try (WireClient administrator = new WireClient("127.0.0.1", port, "massif", "massif")) {
      for (Script.Step step : Script.read(objects).steps()) {
        require(administrator, step.sql());
      }
      String foreign =
          require(administrator, "SELECT pg_my_temp_schema()::regnamespace::text")
              .get(1)
              .substring(2);
      String version =
          require(administrator, "SELECT left(current_setting('server_version'), 2)")
              .get(1)
              .substring(2);
      UnaryOperator<String> filled =
          sql -> sql.replace("$TEMP", foreign).replace("$VERSION", version);
      for (String role : ROLES) {
        clients.add(new WireClient("127.0.0.1", port, role, "massif"));
      }
      List<List<Outcome>> all = new ArrayList<>();
      for (Row row : rows) {
        List<Outcome> outcomes = new ArrayList<>();
        for (WireClient client : clients) {
          outcomes.add(run(row, client, administrator, filled));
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

  private static Outcome run(
      Row row, WireClient client, WireClient administrator, UnaryOperator<String> filled)
      throws IOException {
    List<String> undo = row.undo();
    if (undo == null) {
      require(client, "BEGIN");
    }
    Outcome outcome = new Outcome("ok", "");
    for (String sql : row.statements()) {
      outcome = outcome(client.query(filled.apply(sql), List.of()).lines());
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
    if (answer.stream().anyMatch(line -> line.matches("WARNING .*(privileges|skipping).*"))) {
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
