package io.massifdb.sqltests.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Plays one file of the regression suite in a session of its own. Of psql's commands it follows
/// those that decide which SQL is sent, and skips those that describe objects or format output.
final class RegressionPlayer {
  static final String DATABASE = "regression";
  private static final String RESULTS = "/nonexistent";
  private static final Pattern COPY_OF_FILE =
      Pattern.compile("(?is)(copy\\b.*\\b(from|to)\\s+)'(/[^']*)'(.*)");
  private static final Pattern SETS_STRINGS =
      Pattern.compile("(?i)(?:re)?set\\s+standard_conforming_strings\\W*(?:to\\s+)?(\\w*)");
  private static final List<String> SETTINGS =
      List.of(
          "SET statement_timeout = '5s'",
          "SET TimeZone = 'America/Los_Angeles'",
          "SET DateStyle = 'Postgres, MDY'",
          "SET IntervalStyle = postgres_verbose");

  private final Path suite;
  private final int port;
  private final Map<String, String> variables = new HashMap<>();
  private final Map<String, List<String>> written = new HashMap<>();
  private final Deque<Boolean> conditions = new ArrayDeque<>();
  private final List<RegressionOutcome> outcomes = new ArrayList<>();
  private final PsqlScript script;
  private WireClient client;

  RegressionPlayer(Path suite, String name, int port) throws IOException {
    this.suite = suite;
    this.port = port;
    this.script =
        new PsqlScript(
            new String(Files.readAllBytes(suite.resolve("sql/" + name + ".sql")), UTF_8),
            variables);
    this.client = connect(port);
    variables.putAll(
        Map.of(
            "abs_srcdir",
            suite.toString(),
            "abs_builddir",
            RESULTS,
            "libdir",
            RESULTS,
            "dlsuffix",
            ".so"));
  }

  /// Makes the database, with the settings of `pg_regress` as its defaults, so that RESET finds
  /// them.
  static void prepare(int port) throws IOException {
    try (WireClient client = new WireClient("127.0.0.1", port, "massif", "postgres")) {
      client.query("CREATE DATABASE " + DATABASE, List.of());
      for (String setting : SETTINGS) {
        String answer =
            client.query("ALTER DATABASE " + DATABASE + " " + setting, List.of()).text();
        if (answer.contains("ERROR")) {
          throw new IOException(answer);
        }
      }
    }
  }

  private static WireClient connect(int port) throws IOException {
    return new WireClient(
        "127.0.0.1",
        port,
        List.of("user", "massif", "database", DATABASE, "client_encoding", "UTF8"));
  }

  /// A suite that is newer than the server has statements that crash PostgreSQL, which then
  /// restarts.
  private boolean reconnect() {
    try {
      client = connect(port);
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  List<RegressionOutcome> play() throws IOException {
    try {
      for (PsqlScript.Step step; (step = script.next()) != null; ) {
        List<String> words = script.words(step.command());
        String command = words.isEmpty() ? "" : words.getFirst();
        switch (command) {
          case "if" -> conditions.push(List.of("t", "true", "on").contains(words.getLast()));
          case "else" -> conditions.push(!conditions.pop());
          case "endif" -> conditions.pop();
          default -> {
            if (!conditions.contains(false)) {
              if (command.equals("quit")) {
                return outcomes;
              }
              run(step, command, words);
            }
          }
        }
      }
      return outcomes;
    } finally {
      client.close();
    }
  }

  private void run(PsqlScript.Step step, String command, List<String> words) throws IOException {
    List<String> answer = step.sql().isEmpty() ? List.of() : send(step.position(), step.sql());
    switch (command) {
      case "set" -> variables.put(words.get(1), String.join("", words.subList(2, words.size())));
      case "c" -> {
        client.close();
        client = connect(port);
      }
      case "copy" -> send(step.position(), step.command().replaceFirst(";$", ""));
      case "gset" -> {
        List<String> names = fields(answer, "# ", " \\| ");
        List<String> values = fields(answer, "= ", "(?<!\\\\)\\|");
        for (int i = 0; i < values.size(); i++) {
          String name = names.get(i).substring(0, names.get(i).lastIndexOf(':'));
          variables.put((words.size() > 1 ? words.get(1) : "") + name, unescaped(values.get(i)));
        }
      }
      case "gexec" -> {
        List<String> rows = answer.stream().filter(it -> it.startsWith("= ")).toList();
        for (int i = 0; i < rows.size(); i++) {
          send(step.position() + "." + i, unescaped(rows.get(i).substring(2)));
        }
      }
      default -> {}
    }
  }

  private static List<String> fields(List<String> answer, String prefix, String separator) {
    return answer.stream()
        .filter(it -> it.startsWith(prefix))
        .findFirst()
        .map(it -> List.of(it.substring(prefix.length()).split(separator, -1)))
        .orElse(List.of());
  }

  private static String unescaped(String value) {
    return Pattern.compile("\\\\(.)")
        .matcher(value)
        .replaceAll(it -> it.group(1).equals("n") ? "\n" : Matcher.quoteReplacement(it.group(1)));
  }

  /// A COPY of a file goes through the connection instead, so that no server touches a file.
  private List<String> send(String position, String sql) throws IOException {
    Matcher copy = COPY_OF_FILE.matcher(sql);
    if (!copy.matches()) {
      return exchange(position, sql, script.copyData(sql));
    }
    String file = copy.group(3);
    if (copy.group(2).equalsIgnoreCase("from")) {
      return exchange(
          position,
          copy.group(1) + "STDIN" + copy.group(4),
          Path.of(file).startsWith(suite)
              ? Files.readAllLines(Path.of(file))
              : written.getOrDefault(file, List.of()));
    }
    List<String> answer = exchange(position, copy.group(1) + "STDOUT" + copy.group(4), List.of());
    written.put(
        file,
        answer.stream()
            .filter(it -> it.startsWith("> "))
            .map(it -> unescaped(it.substring(2)).replaceFirst("\n\\z", ""))
            .toList());
    return answer;
  }

  private List<String> exchange(String position, String sql, List<String> data) throws IOException {
    long began = System.nanoTime();
    List<String> answer;
    try {
      answer = client.query(sql, data).lines();
    } catch (IOException e) {
      answer = List.of("ERROR 08006 " + e);
      Await.await("the server is back").until(this::reconnect);
    }
    outcomes.add(
        RegressionOutcome.of(position, sql, answer, (System.nanoTime() - began) / 1_000_000));
    Matcher strings = SETS_STRINGS.matcher(sql);
    if (strings.lookingAt()) {
      variables.put("standard_conforming_strings", strings.group(1));
    }
    return answer;
  }
}
