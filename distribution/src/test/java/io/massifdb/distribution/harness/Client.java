package io.massifdb.distribution.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Runs programs at one place of a cluster's network. Its environment points psql, pgbench and
/// pg_dump at some of the nodes. Immutable.
///
/// @param wrapper a command that runs its further arguments at that place
/// @param patience how long a program may take
public record Client(
    Path directory, List<String> wrapper, Map<String, String> environment, Duration patience) {
  private static final List<String> PSQL =
      List.of("psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-v", "VERBOSITY=verbose");

  /// The same client with a variable set, such as `PGDATABASE`.
  public Client with(String variable, String value) {
    Map<String, String> changed = new HashMap<>(environment);
    changed.put(variable, value);
    return new Client(directory, wrapper, changed, patience);
  }

  /// The same client with another limit for each program.
  public Client within(Duration limit) {
    return new Client(directory, wrapper, environment, limit);
  }

  /// Starts a program, which the caller must close.
  public Program start(List<String> command) throws IOException {
    return new Program(directory, environment, wrapped(command));
  }

  public Program.Result run(String... command) throws Exception {
    return run(List.of(command));
  }

  public Program.Result run(List<String> command) throws Exception {
    try (Program program = start(command)) {
      return program.await(patience);
    }
  }

  /// Sends each text as one simple query, until one fails. Errors show their SQLSTATE.
  public Program.Result psql(String... queries) throws Exception {
    return run(psqlCommand(queries));
  }

  /// The rows of queries that must succeed: one a line, with bars between the values.
  public String ask(String... queries) throws Exception {
    return psql(queries).succeeded();
  }

  /// Starts [#psql] without waiting for it.
  public Program startPsql(String... queries) throws IOException {
    return start(psqlCommand(queries));
  }

  /// As [#psql], but psql reads the text as a file. It sends each statement on its own, and obeys
  /// backslash commands.
  public Program.Result script(String text) throws Exception {
    return run(concat(PSQL, "-f", file(text).toString()));
  }

  /// Starts a psql whose session stays open for [Program#write].
  public Program converse() throws IOException {
    return new Program("psql", directory, environment, wrapped(PSQL));
  }

  /// A new file with this text.
  Path file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "script", ".sql"), text);
  }

  private List<String> wrapped(List<String> command) {
    return Stream.concat(wrapper.stream(), command.stream()).toList();
  }

  private static List<String> psqlCommand(String... queries) {
    List<String> command = new ArrayList<>(PSQL);
    for (String query : queries) {
      command.addAll(List.of("-c", query));
    }
    return command;
  }

  static List<String> concat(List<String> first, String... rest) {
    return Stream.concat(first.stream(), Stream.of(rest)).toList();
  }
}
