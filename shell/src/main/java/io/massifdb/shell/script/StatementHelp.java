package io.massifdb.shell.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Answers `\h` from the topics of `statements.txt`.
final class StatementHelp {
  static final List<Topic> TOPICS = read();

  private static final int COLUMN_WIDTH = 36;

  /// @param names the first one is listed, and the others lead to it too
  /// @param page its path in the manual, or empty
  record Topic(List<String> names, String purpose, String syntax, String examples, String page) {
    String name() {
      return names.getFirst();
    }

    private String text() {
      return "%s\n%s\n\nSyntax:\n%s\nExamples:\n%s%s"
          .formatted(
              name(),
              purpose,
              syntax.indent(2).replaceAll("(?m) +$", ""),
              examples.indent(2),
              page.isEmpty() ? "" : "\nManual: docs/" + page + "\n");
    }
  }

  private StatementHelp() {}

  private static List<Topic> read() {
    try (InputStream in = StatementHelp.class.getResourceAsStream("statements.txt")) {
      String text = new String(Objects.requireNonNull(in).readAllBytes(), UTF_8);
      return Stream.of(text.split("(?m)^== ")).skip(1).map(StatementHelp::topic).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Topic topic(String text) {
    List<String> lines = text.strip().lines().toList();
    return new Topic(
        List.of(lines.getFirst().split(" \\| ")),
        lines.get(1),
        lines.stream()
            .skip(2)
            .takeWhile(line -> !line.startsWith("> "))
            .collect(Collectors.joining("\n")),
        marked(lines, "> "),
        marked(lines, "@ "));
  }

  private static String marked(List<String> lines, String mark) {
    return lines.stream()
        .filter(line -> line.startsWith(mark))
        .map(line -> line.substring(mark.length()))
        .collect(Collectors.joining("\n"));
  }

  /// Shows the topic of that name, or else those that have the words in theirs. Words at the end
  /// that match nothing are left out, so that the beginning of a statement finds its topic.
  static String about(String words) {
    String asked = words.replace(";", " ").strip();
    if (asked.isEmpty()) {
      return list();
    }
    List<String> wanted = List.of(asked.toUpperCase(Locale.ROOT).split("\\s+"));
    for (int count = wanted.size(); count > 0; count--) {
      String phrase = String.join(" ", wanted.subList(0, count));
      List<Topic> named = topics(phrase::equals);
      // A plural finds its singular too: JOBS leads to PAUSE JOB.
      String stem = " " + phrase.replaceFirst("(?<=\\w{3})S$", "");
      List<Topic> related = topics(name -> (" " + name).contains(stem));
      if (!named.isEmpty()) {
        return named.getFirst().text().stripTrailing() + seeAlso(related, named.getFirst());
      }
      // CREATE ROLE must not be answered with all that begins with CREATE.
      if (!related.isEmpty() && (count == wanted.size() || related.size() == 1)) {
        return related.stream().map(Topic::text).collect(Collectors.joining("\n\n")).strip();
      }
    }
    return "No help for \"" + asked + "\". Try \\h.";
  }

  private static List<Topic> topics(Predicate<String> name) {
    return TOPICS.stream()
        .filter(
            topic -> topic.names().stream().map(it -> it.toUpperCase(Locale.ROOT)).anyMatch(name))
        .toList();
  }

  private static String seeAlso(List<Topic> related, Topic shown) {
    List<String> others =
        related.stream().filter(it -> !it.equals(shown)).map(Topic::name).toList();
    return others.isEmpty() ? "" : "\n\nSee also:\n" + columns(others).stripTrailing();
  }

  private static String list() {
    return "Help is there for:\n"
        + columns(TOPICS.stream().map(Topic::name).toList())
        + "\nAll other statements are as in the manual of PostgreSQL 15.";
  }

  private static String columns(List<String> names) {
    StringBuilder text = new StringBuilder();
    int rows = Math.ceilDiv(names.size(), 2);
    for (int row = 0; row < rows; row++) {
      String right = row + rows < names.size() ? names.get(row + rows) : "";
      String line = ("  %-" + COLUMN_WIDTH + "s  %s").formatted(names.get(row), right);
      text.append(line.stripTrailing()).append('\n');
    }
    return text.toString();
  }
}
