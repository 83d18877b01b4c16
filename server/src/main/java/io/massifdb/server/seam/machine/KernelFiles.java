package io.massifdb.server.seam.machine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/// Reads the small text files under `/proc` and `/sys`. One that cannot be read has no lines, as on
/// another operating system.
///
/// @param root `/`, except in tests
record KernelFiles(Path root) {
  List<String> lines(String file) {
    try {
      return Files.readAllLines(Path.of(root.toString(), file), ISO_8859_1);
    } catch (IOException | InvalidPathException _) {
      return List.of();
    }
  }

  /// The rest of the first line that begins with `prefix`; empty if there is none.
  String text(String file, String prefix) {
    return lines(file).stream()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()).strip())
        .findFirst()
        .orElse("");
  }

  /// As [#text]; NaN if that is no number.
  double number(String file, String prefix) {
    return number(text(file, prefix));
  }

  /// Returns at least one part.
  static List<String> split(char separator, String text) {
    return List.of(text.split(String.valueOf(separator), -1));
  }

  static double number(String text) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException _) {
      return Double.NaN;
    }
  }
}
