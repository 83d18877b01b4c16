package io.massifdb.sqltests.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Counts the statements of PostgreSQL's regression suite whose outcome differs between two
/// servers.
///
/// `play SUITE RECORD PORT SECONDS [FILE...]` plays the files, by default those of the schedule, on
/// a throwaway server on this machine that trusts the superuser `massif`. It skips the files that
/// the folder RECORD has already, and begins none after SECONDS, so a run can be continued.
///
/// `compare EXPECTED ACTUAL` prints a line for each difference in the files that both records have,
/// and then the counts. A statement that only the second record lacks differs.
public final class RegressionSuite {
  private static final String ENDING = ".outcomes";

  private RegressionSuite() {}

  public static void main(String[] arguments) throws IOException {
    if (arguments.length >= 5 && arguments[0].equals("play")) {
      Path suite = Path.of(arguments[1]).toAbsolutePath();
      play(
          suite,
          arguments.length > 5 ? List.of(arguments).subList(5, arguments.length) : schedule(suite),
          Path.of(arguments[2]),
          Integer.parseInt(arguments[3]),
          Integer.parseInt(arguments[4]));
    } else if (arguments.length == 3 && arguments[0].equals("compare")) {
      compare(Path.of(arguments[1]), Path.of(arguments[2]));
    } else {
      System.err.println(
          "usage: play SUITE RECORD PORT SECONDS [FILE...] | compare EXPECTED ACTUAL");
      System.exit(2);
    }
  }

  private static List<String> schedule(Path suite) throws IOException {
    return Files.readAllLines(suite.resolve("parallel_schedule")).stream()
        .filter(line -> line.startsWith("test:"))
        .flatMap(line -> Arrays.stream(line.split("\\s+")).skip(1))
        .toList();
  }

  private static List<String> leftOut() throws IOException {
    try (InputStream list = RegressionSuite.class.getResourceAsStream("/regression-left-out.txt")) {
      return new String(requireNonNull(list).readAllBytes(), UTF_8)
          .lines()
          .map(line -> line.split(" ", 2)[0])
          .toList();
    }
  }

  private static void play(Path suite, List<String> names, Path record, int port, int seconds)
      throws IOException {
    long began = System.nanoTime();
    List<String> leftOut = leftOut();
    Files.createDirectories(record);
    RegressionPlayer.prepare(port);
    for (String name : names) {
      Path file = record.resolve(name + ENDING);
      if (leftOut.contains(name) || Files.exists(file)) {
        continue;
      }
      if (System.nanoTime() - began > seconds * 1_000_000_000L) {
        System.out.println("stopped before " + name);
        return;
      }
      Files.write(
          file,
          new RegressionPlayer(suite, name, port)
              .play().stream().map(RegressionOutcome::line).toList());
    }
    System.out.println("complete");
  }

  private static void compare(Path expected, Path actual) throws IOException {
    List<String> names;
    try (Stream<Path> files = Files.list(expected)) {
      names = files.map(it -> it.getFileName().toString()).sorted().toList();
    }
    List<String> played = new ArrayList<>();
    int statements = 0;
    int differing = 0;
    for (String name : names) {
      if (!Files.exists(actual.resolve(name))) {
        continue;
      }
      played.add(name);
      Map<String, RegressionOutcome> answers = read(actual.resolve(name));
      for (RegressionOutcome wanted : read(expected.resolve(name)).values()) {
        statements++;
        RegressionOutcome got =
            answers.getOrDefault(
                wanted.position(), new RegressionOutcome("", "not sent", 0, "", ""));
        if (!got.outcome().equals(wanted.outcome())) {
          differing++;
          System.out.println(
              String.join(
                  "\t",
                  name.replace(ENDING, ""),
                  wanted.position(),
                  wanted.outcome(),
                  got.outcome(),
                  wanted.sql(),
                  wanted.detail(),
                  got.detail()));
        }
      }
    }
    System.out.printf(
        "%d of %d statements differ, in %d of %d files%n",
        differing, statements, played.size(), names.size());
  }

  private static Map<String, RegressionOutcome> read(Path file) throws IOException {
    Map<String, RegressionOutcome> outcomes = new LinkedHashMap<>();
    for (String line : Files.readAllLines(file)) {
      RegressionOutcome outcome = RegressionOutcome.parse(line);
      outcomes.put(outcome.position(), outcome);
    }
    return outcomes;
  }
}
