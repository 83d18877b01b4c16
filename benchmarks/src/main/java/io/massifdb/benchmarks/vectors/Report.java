package io.massifdb.benchmarks.vectors;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Prints Markdown line by line, so that a run that is cut short keeps its figures.
final class Report {
  private final @Nullable Path file;

  Report(@Nullable Path file) throws IOException {
    this.file = file;
    if (file != null) {
      Files.writeString(file, "");
    }
  }

  void line(String line) throws IOException {
    System.out.println(line);
    if (file != null) {
      Files.writeString(file, line + "\n", StandardOpenOption.APPEND);
    }
  }

  void row(String... cells) throws IOException {
    line("| " + String.join(" | ", cells) + " |");
  }

  /// Returns a dash for NaN, which stands for a figure that is not known.
  static String number(double value, int decimals) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%." + decimals + "f", value);
  }
}
