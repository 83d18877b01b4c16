package io.massifdb.distribution.harness;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;

/// What a test has measured, as Markdown in `target/NAME.md`. Each line is written at once, so the
/// file shows the progress of a long run and survives its failure.
public final class Report {
  private final String name;
  private final Path file;

  /// Replaces the report of an earlier run.
  public Report(String name) throws IOException {
    this.name = name;
    this.file = Files.createDirectories(Path.of("target")).resolve(name + ".md").toAbsolutePath();
    Files.writeString(file, "# " + name + "\n");
  }

  /// The path `target/NAME-SUFFIX`, for a file that belongs to the report.
  public Path attachment(String suffix) {
    return file.resolveSibling(name + "-" + suffix);
  }

  /// Keeps the nodes' logs, because the cluster's directory is removed after a success.
  public void attachLogs(Cluster cluster) throws IOException {
    for (int node : cluster.nodes()) {
      if (cluster.node(node).starts() > 0) {
        Files.writeString(attachment("node" + node + ".log"), cluster.node(node).logs());
      }
    }
  }

  /// Adds a paragraph.
  public void say(String text) {
    append("\n" + text + "\n");
  }

  /// Begins a table.
  public void header(String... titles) {
    append("\n| " + String.join(" | ", titles) + " |\n" + "|---".repeat(titles.length) + "|\n");
  }

  /// Adds a row to the table. A [Duration] is shown in seconds.
  public void row(Object... cells) {
    append(Stream.of(cells).map(Report::show).collect(joining(" | ", "| ", " |\n")));
  }

  private static String show(Object cell) {
    return cell instanceof Duration time
        ? String.format(Locale.ROOT, "%.2f", time.toMillis() / 1000.0)
        : cell.toString();
  }

  private void append(String text) {
    try {
      Files.writeString(file, text, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
