package io.massifdb.distribution.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A run of pgbench that logs each transaction.
public final class Pgbench implements AutoCloseable {
  private static final Pattern RATE = Pattern.compile("(?m)^tps = (\\d+)");

  private final Path logs;
  private final Duration patience;
  private final Program program;

  /// A line of the log.
  ///
  /// @param script the index of its script
  /// @param succeeded false if it failed or was skipped; it then took no time
  /// @param took with its retries
  public record Transaction(int script, boolean succeeded, Duration took, Instant end) {
    public Interval interval() {
      return new Interval(end.minus(took), end);
    }

    private static Transaction parse(String line) {
      String[] fields = line.split(" ");
      boolean succeeded = Character.isDigit(fields[2].charAt(0));
      return new Transaction(
          Integer.parseInt(fields[3]),
          succeeded,
          Duration.of(succeeded ? Long.parseLong(fields[2]) : 0, ChronoUnit.MICROS),
          Instant.ofEpochSecond(Long.parseLong(fields[4]), 1000 * Long.parseLong(fields[5])));
    }
  }

  /// Starts pgbench, without its VACUUM.
  ///
  /// @param scripts the texts of the scripts
  public Pgbench(Client client, List<String> scripts, String... options) throws IOException {
    this.logs = Files.createTempDirectory(client.directory(), "pgbench");
    this.patience = client.patience();
    List<String> command = command(client, scripts, options);
    command.addAll(List.of("--log", "--log-prefix", logs.resolve("log").toString()));
    this.program = client.start(command);
  }

  /// How often a second one client runs the script. Nothing is logged meanwhile.
  public static long rate(Client client, String script, int seconds) throws Exception {
    String report = client.run(command(client, List.of(script), "-T" + seconds)).succeeded();
    Matcher rate = RATE.matcher(report);
    assertThat(rate.find()).as("a rate in %s", report).isTrue();
    return Long.parseLong(rate.group(1));
  }

  private static List<String> command(Client client, List<String> scripts, String... options)
      throws IOException {
    List<String> command = new ArrayList<>(Client.concat(List.of("pgbench", "-n"), options));
    for (String script : scripts) {
      command.addAll(List.of("-f", client.file(script).toString()));
    }
    return command;
  }

  public Program program() {
    return program;
  }

  /// Waits for the end, as long as the client allows.
  public Program.Result await() throws Exception {
    return program.await(patience);
  }

  /// The log is complete only after pgbench has ended by itself.
  public List<Transaction> transactions() throws IOException {
    List<Transaction> transactions = new ArrayList<>();
    try (Stream<Path> files = Files.list(logs)) {
      for (Path file : files.toList()) {
        Files.readAllLines(file).forEach(line -> transactions.add(Transaction.parse(line)));
      }
    }
    return transactions;
  }

  @Override
  public void close() {
    program.close();
  }
}
