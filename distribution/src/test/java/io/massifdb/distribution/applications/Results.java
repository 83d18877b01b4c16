package io.massifdb.distribution.applications;

import io.massifdb.distribution.harness.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// The figures of all applications, gathered into the tables of the report. Each addition writes
/// the report anew, so it shows the progress of the run and survives its failure.
final class Results {
  static final String NAME = "applications";

  private final List<List<Object>> withoutFaults = new ArrayList<>();
  private final List<List<Object>> withKill = new ArrayList<>();
  private final List<List<Object>> suites = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  /// @param reference the figures of PostgreSQL, unless it was left out
  void withoutFaults(String release, Trial.Figures figures, Optional<Trial.Figures> reference)
      throws IOException {
    Function<Function<Trial.Figures, Object>, Object> ofReference =
        figure -> reference.map(figure).orElse("");
    withoutFaults.add(
        List.of(
            release,
            failed(figures.load()),
            ofReference.apply(it -> failed(it.load())),
            figures.exited().size(),
            figures.conflicts(),
            figures.installation(),
            ofReference.apply(Trial.Figures::installation),
            figures.time(),
            ofReference.apply(Trial.Figures::time),
            ofReference.apply(it -> ratio(figures.time(), it.time()))));
    write();
  }

  private static String ratio(Duration time, Duration reference) {
    return String.format(Locale.ROOT, "%.2f", (double) time.toNanos() / reference.toNanos());
  }

  void withKill(String release, Trial.Figures figures, int acknowledged, int lost)
      throws IOException {
    withKill.add(
        List.of(
            release,
            failed(figures.load()),
            figures.exited().isEmpty() ? "none" : String.join(", ", figures.exited()),
            acknowledged,
            lost));
    write();
  }

  void suite(String name, String summary, Duration time) throws IOException {
    suites.add(List.of(name, summary, time));
    write();
  }

  void failed(String name, Throwable cause) throws IOException {
    List<String> lines = cause.toString().lines().limit(12).toList();
    failures.add("FAILED: " + name + "\n\n    " + String.join("\n    ", lines));
    write();
  }

  private static String failed(Load.Outcome load) {
    return String.format(
        Locale.ROOT,
        "%d of %d (%.1f %%)",
        load.failures().size(),
        load.requests(),
        load.percentFailed());
  }

  private void write() throws IOException {
    Report report = new Report(NAME);
    table(
        report,
        "Without faults, with %d clients at the scale %s. Times are in seconds."
            .formatted(Load.CLIENTS, Load.SCALE),
        withoutFaults,
        "application",
        "failed requests",
        "on PostgreSQL",
        "exits",
        "log lines with conflicts",
        "installation",
        "on PostgreSQL",
        "load",
        "on PostgreSQL",
        "ratio");
    table(
        report,
        "While a node is killed. The writes are those of both loads.",
        withKill,
        "application",
        "failed requests",
        "exits",
        "acknowledged writes",
        "lost");
    table(report, "Test suites.", suites, "suite", "outcome", "seconds");
    failures.forEach(report::say);
  }

  private static void table(
      Report report, String caption, List<List<Object>> rows, String... titles) {
    if (!rows.isEmpty()) {
      report.say(caption);
      report.header(titles);
      rows.forEach(row -> report.row(row.toArray()));
    }
  }
}
