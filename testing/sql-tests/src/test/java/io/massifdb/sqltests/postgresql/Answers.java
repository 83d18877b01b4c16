package io.massifdb.sqltests.postgresql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/// Runs scripts and keeps what was answered. An `.answers` file has each statement behind `>>> `,
/// then the lines of its answer.
final class Answers {
  private static final String MARK = ">>> ";

  private Answers() {}

  /// How statements are sent.
  enum Protocol {
    SIMPLE,
    EXTENDED;

    /// Only a simple query holds several statements.
    WireClient.Answer ask(WireClient client, Script.Step step) throws IOException {
      boolean several = step.sql().strip().matches("(?s).*;.+");
      if (this != EXTENDED || several) {
        return client.query(step.sql(), step.copyLines());
      }
      // A Flush keeps a change from committing by itself. So the operators run what a write
      // program runs in the simple query.
      return step.sql().strip().matches("(?is)(UPDATE|DELETE)\\s.*")
          ? withTagAfterCommit(client.execute(step.sql(), step.copyLines(), true))
          : client.execute(step.sql(), step.copyLines());
    }

    /// A simple query commits before it sends its tag, and sends none if that fails.
    private static WireClient.Answer withTagAfterCommit(WireClient.Answer answer) {
      List<String> lines = new ArrayList<>(answer.lines());
      for (int i = 0; i + 1 < lines.size(); i++) {
        if (lines.get(i).matches("-- (UPDATE|DELETE) \\d+")) {
          if (lines.get(i + 1).startsWith("ERROR ")) {
            lines.remove(i);
          } else if (lines.get(i + 1).matches("(?s)(NOTICE|WARNING|INFO) .*")) {
            Collections.swap(lines, i, i + 1);
          }
        }
      }
      return new WireClient.Answer(lines);
    }
  }

  /// One answer per step, in a new database of the server.
  static List<String> run(
      Script script, Protocol protocol, String host, int port, String user, String admin)
      throws IOException {
    String database = "corpus_" + script.name().replace('-', '_').toLowerCase(Locale.ROOT);
    try (WireClient client = new WireClient(host, port, user, admin)) {
      client.query("DROP DATABASE IF EXISTS " + database, List.of());
      WireClient.Answer created = client.query("CREATE DATABASE " + database, List.of());
      if (created.text().contains("ERROR")) {
        throw new IOException(created.text());
      }
    }
    List<String> answers = new ArrayList<>();
    try (WireClient client = new WireClient(host, port, user, database)) {
      for (Script.Step step : script.steps()) {
        answers.add(protocol.ask(client, step).text());
      }
    }
    try (WireClient client = new WireClient(host, port, user, admin)) {
      client.query("DROP DATABASE " + database, List.of());
    }
    return answers;
  }

  static void write(Path file, Script script, List<String> answers) throws IOException {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < answers.size(); i++) {
      lines.add(MARK + oneLine(script.steps().get(i).sql()));
      if (!answers.get(i).isEmpty()) {
        lines.addAll(answers.get(i).lines().toList());
      }
    }
    Files.write(file, lines);
  }

  /// The recorded answers; an error when the file is not of this script's statements.
  static List<String> read(Path file, Script script) throws IOException {
    List<List<String>> blocks = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(MARK)) {
        String sql = oneLine(script.steps().get(blocks.size()).sql());
        if (!line.substring(MARK.length()).equals(sql)) {
          throw new IOException(file + " is not of this script: record it again. " + line);
        }
        blocks.add(new ArrayList<>());
      } else {
        blocks.getLast().add(line);
      }
    }
    if (blocks.size() != script.steps().size()) {
      throw new IOException(file + " is not of this script: record it again");
    }
    return blocks.stream().map(lines -> String.join("\n", lines)).toList();
  }

  private static String oneLine(String sql) {
    return sql.replaceAll("\\s+", " ").trim();
  }

  /// What must be equal: everything but the wording of errors and notices. Of a statement that
  /// failed only the SQLSTATE counts: how much of the rows was sent before is nobody's business.
  static String comparable(String answer, boolean unordered) {
    List<String> lines = new ArrayList<>();
    int error = answer.startsWith("ERROR ") ? 0 : answer.indexOf("\nERROR ") + 1;
    if (error > 0 || answer.startsWith("ERROR ")) {
      return answer.substring(error, error + "ERROR 00000".length());
    }
    for (String line : answer.lines().toList()) {
      if (!line.startsWith("NOTICE") && !line.startsWith("WARNING")) {
        lines.add(line);
      }
    }
    if (unordered) {
      lines.sort(null);
    }
    return String.join("\n", lines);
  }
}
