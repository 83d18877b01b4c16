package io.massifdb.server.log;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// The names that loggers had in earlier releases. Operators have them in their command lines.
final class FormerNames {
  private static final List<List<String>> LINES = read();

  private FormerNames() {}

  /// Whether a release had a class or package of this name.
  static boolean contains(String name) {
    return successors(name).findAny().isPresent();
  }

  /// Returns the present names of the classes that a release had under this name.
  static Stream<String> successors(String name) {
    return LINES.stream()
        .filter(line -> (line.getFirst() + ".").startsWith(name + "."))
        .map(List::getLast);
  }

  /// Returns the earlier names of a class that logs.
  static Stream<String> of(String present) {
    return LINES.stream().filter(line -> line.getLast().equals(present)).map(List::getFirst);
  }

  private static List<List<String>> read() {
    try (InputStream file =
        requireNonNull(FormerNames.class.getResourceAsStream("former-names.txt"))) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.startsWith("#"))
          .map(line -> List.of(line.split(" ")))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
