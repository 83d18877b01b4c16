package io.massifdb.benchmarks.sweep;

import io.massifdb.benchmarks.client.Endpoint;
import io.massifdb.benchmarks.sweep.Script.Trait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// One of the two systems, and the ways into it.
///
/// @param address `HOST:PORT`
/// @param launcher MassifDB's, or an empty text for PostgreSQL
/// @param scratch a folder of this server's own, in which programs run
record Server(String address, String database, String user, String launcher, Path scratch) {
  static final String SEARCH_PATH = "sweep,public";

  Connection connect(Set<Trait> traits) throws SQLException, IOException {
    boolean massif = !launcher.isEmpty();
    String url;
    if (massif && traits.contains(Trait.EMBEDDED)) {
      url = "jdbc:massif:embedded:file:" + scratch.resolve("embedded") + "?keepOpen=true";
    } else {
      String driver = massif && traits.contains(Trait.DRIVER) ? "massif" : "postgresql";
      boolean extended = traits.contains(Trait.PREPARED) || traits.contains(Trait.BATCH);
      url =
          "jdbc:%s://%s/%s%s"
              .formatted(driver, address, database, extended ? "" : "?preferQueryMode=simple");
    }
    return Endpoint.of(url, user, List.of()).connect();
  }

  /// Runs the text as a file in this system's own shell.
  void runInShell(String text, Duration limit)
      throws IOException, InterruptedException, TimeoutException {
    Files.writeString(scratch.resolve("shell.sql"), text);
    List<String> command =
        new ArrayList<>(launcher.isEmpty() ? List.of("psql", "-X") : List.of(launcher, "sql"));
    command.addAll(List.of("-v", "ON_ERROR_STOP=1", "-f", "shell.sql"));
    run(command, limit);
  }

  /// Runs a program that finds its server as libpq does.
  void run(List<String> command, Duration limit)
      throws IOException, InterruptedException, TimeoutException {
    Path errors = scratch.resolve("errors");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(scratch.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(errors.toFile());
    int colon = address.lastIndexOf(':');
    builder
        .environment()
        .putAll(
            Map.of(
                "PGHOST",
                address.substring(0, colon),
                "PGPORT",
                address.substring(colon + 1),
                "PGUSER",
                user,
                "PGDATABASE",
                database,
                "PGOPTIONS",
                "-c search_path=" + SEARCH_PATH));
    Process process = builder.start();
    try {
      if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new TimeoutException();
      }
      if (process.exitValue() != 0) {
        throw new IOException(command.getFirst() + " failed: " + Files.readString(errors));
      }
    } finally {
      process.destroyForcibly();
    }
  }
}
