package io.massifdb.sqltests.postgresql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A statement that a real client sent. A recording has each shape of a statement once and not the
/// whole course of a session, so that PostgreSQL refuses some of it in a replay too.
///
/// @param place the recording's file and the statement's number in it
record ClientQuery(String place, String sql) {
  private static final int TITLE_LENGTH_MAX = 70;

  /// The statements of each file, in the order of their names.
  static List<List<ClientQuery>> recordings(Path folder) throws IOException {
    List<List<ClientQuery>> recordings = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        recordings.add(read(file));
      }
    }
    return recordings;
  }

  private static List<ClientQuery> read(Path file) throws IOException {
    List<ClientQuery> queries = new ArrayList<>();
    StringBuilder sql = new StringBuilder();
    for (String line : Files.readAllLines(file)) {
      if (sql.isEmpty() && (line.startsWith("--") || line.isBlank())) {
        continue;
      }
      sql.append(sql.isEmpty() ? "" : "\n").append(line);
      if (line.endsWith(";")) {
        String place = file.getFileName() + " " + (queries.size() + 1);
        queries.add(new ClientQuery(place, sql.substring(0, sql.length() - 1)));
        sql.setLength(0);
      }
    }
    return queries;
  }

  /// Runs each recording in a session of its own; one answer for each statement.
  static List<ClientAnswer> replay(List<List<ClientQuery>> recordings, int port)
      throws IOException {
    try (WireClient client = new WireClient("127.0.0.1", port, "massif", "massif")) {
      // Who recorded.
      client.query("CREATE ROLE app LOGIN SUPERUSER", List.of());
    }
    List<ClientAnswer> answers = new ArrayList<>();
    for (List<ClientQuery> recording : recordings) {
      try (WireClient client = new WireClient("127.0.0.1", port, "massif", "massif")) {
        for (ClientQuery query : recording) {
          answers.add(query.ask(client));
        }
      }
    }
    return answers;
  }

  private ClientAnswer ask(WireClient client) throws IOException {
    // Parameters have no values here: such a statement is prepared only.
    boolean parameters = sql.matches("(?s).*\\$\\d.*") && !sql.contains("$$");
    ClientAnswer answer =
        ClientAnswer.of(parameters ? client.prepare(sql) : client.query(sql, List.of()));
    if (answer.failed()) {
      client.query("ROLLBACK", List.of());
    }
    return answer;
  }

  /// Whether it has a number that may be the OID of an object of the recorded session.
  boolean namesOid() {
    return sql.matches("(?s).*\\b(1[6-9]|2\\d)\\d{3}\\b.*");
  }

  /// The place and the beginning of the text.
  String title() {
    String line = sql.replaceAll("\\s+", " ");
    return place + ": " + line.substring(0, Math.min(line.length(), TITLE_LENGTH_MAX)).strip();
  }
}
