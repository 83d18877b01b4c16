package io.massifdb.distribution.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// A span of the wall clock, which all processes of a test share.
public record Interval(Instant from, Instant to) {
  /// The times without a success that `massif workload --gaps` has written to this file.
  public static List<Interval> readGaps(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.split("\t"))
        .map(fields -> ofMillis(Long.parseLong(fields[0]), Long.parseLong(fields[1])))
        .toList();
  }

  public static Interval ofMillis(long from, long to) {
    return new Interval(Instant.ofEpochMilli(from), Instant.ofEpochMilli(to));
  }

  public Duration length() {
    return Duration.between(from, to);
  }

  public boolean overlaps(Interval other) {
    return to.isAfter(other.from) && from.isBefore(other.to);
  }
}
