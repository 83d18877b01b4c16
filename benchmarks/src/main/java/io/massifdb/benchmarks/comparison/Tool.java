package io.massifdb.benchmarks.comparison;

import io.massifdb.benchmarks.client.Endpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A load made by another program, which prints a line of progress each second. A window begins at
/// its first line, when it has connected and prepared, and lasts whole seconds.
abstract class Tool implements Subject {
  /// The clients are dealt to as many processes for every system, since each knows one host.
  private static final int PROCESSES = 3;

  private static final Duration LOAD_PATIENCE = Duration.ofMinutes(10);
  private static final Duration RUN_PATIENCE = Duration.ofMinutes(1);

  /// Where to connect, as a JDBC URL with one host says.
  record Address(String host, int port, String database, String user) {
    static Address of(Endpoint endpoint) {
      URI uri = URI.create(endpoint.url().substring("jdbc:".length()));
      return new Address(
          uri.getHost(),
          uri.getPort() < 0 ? 5432 : uri.getPort(),
          uri.getPath().substring(1),
          endpoint.user());
    }
  }

  /// The commands that make the tables anew.
  abstract List<List<String>> loadCommands(Address address);

  abstract List<String> runCommand(Address address, int clients, long seconds);

  /// Finds a line of progress, with the groups `done` and `retries` of that second.
  abstract Pattern progress();

  @Override
  public void prepare(Endpoint endpoint) throws IOException, InterruptedException, SQLException {
    for (List<String> command : loadCommands(Address.of(endpoint))) {
      try (Running running = new Running(command, LOAD_PATIENCE)) {
        running.finish();
      }
    }
  }

  @Override
  public final Clients open(List<Endpoint> endpoints, int connections) {
    return (length, meter) -> {
      long seconds = Math.max(1, Math.ceilDiv(length.toMillis(), 1000));
      List<Running> processes = new ArrayList<>();
      try {
        for (int i = 0; i < Math.min(PROCESSES, connections); i++) {
          Address address = Address.of(endpoints.get(i % endpoints.size()));
          int clients = Math.ceilDiv(connections - i, PROCESSES);
          Duration limit = RUN_PATIENCE.plusSeconds(seconds);
          processes.add(new Running(runCommand(address, clients, limit.toSeconds()), limit));
        }
        return measure(processes, seconds, meter);
      } finally {
        processes.forEach(Running::close);
      }
    };
  }

  private Window measure(List<Running> processes, long seconds, Meter meter) throws IOException {
    for (Running process : processes) {
      var _ = process.next(progress());
    }
    Meter.Reading start = meter.start();
    // Seconds in which a process had the servers to itself, while others still started.
    for (Running process : processes) {
      process.skipPrinted();
    }
    double done = 0;
    double retries = 0;
    for (long second = 0; second < seconds; second++) {
      for (Running process : processes) {
        Matcher line = process.next(progress());
        done += Double.parseDouble(line.group("done"));
        retries += Double.parseDouble(line.group("retries"));
      }
    }
    return new Window(
        done / seconds, done, retries, Window.noLatencies(), meter.end().since(start, seconds));
  }

  private static final class Running implements AutoCloseable {
    private static final Pattern TROUBLE = Pattern.compile("^FATAL|^pgbench: (error|fatal)");

    private final String name;
    private final Process process;
    private final BufferedReader output;
    private String last = "no output";

    Running(List<String> command, Duration limit) throws IOException {
      name = command.getFirst();
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
      output = process.inputReader(StandardCharsets.UTF_8);
      var _ =
          process
              .onExit()
              .orTimeout(limit.toSeconds(), TimeUnit.SECONDS)
              .whenComplete((_, _) -> process.toHandle().destroyForcibly());
    }

    Matcher next(Pattern pattern) throws IOException {
      for (String line = read(); line != null; line = read()) {
        Matcher matcher = pattern.matcher(line);
        if (matcher.find()) {
          return matcher;
        }
      }
      throw new IOException(name + " ended early: " + last);
    }

    void skipPrinted() throws IOException {
      while (output.ready() && read() != null) {
        // Only trouble is of interest.
      }
    }

    void finish() throws IOException, InterruptedException {
      while (read() != null) {
        // Only trouble is of interest.
      }
      if (process.waitFor() != 0) {
        throw new IOException(name + " failed: " + last);
      }
    }

    /// Fails at the first error: pgbench would go on with the clients that are left.
    private @Nullable String read() throws IOException {
      String line = output.readLine();
      if (line != null && !line.isBlank()) {
        last = line;
        if (TROUBLE.matcher(line).find()) {
          throw new IOException(line);
        }
      }
      return line;
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }
}
