package io.massifdb.benchmarks.sweep;

import io.massifdb.benchmarks.sweep.Script.Purpose;
import io.massifdb.benchmarks.sweep.Script.Section;
import io.massifdb.benchmarks.sweep.Script.Trait;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads files of scripts, whose form `docs/internals/benchmarks.md` describes.
final class Scripts {
  private static final List<String> FAMILIES =
      List.of(
          "clients",
          "constraints",
          "growth",
          "indexes",
          "partitions",
          "routines",
          "schemas",
          "transactions",
          "values",
          "writes");
  private static final Pattern SCRIPT_START = Pattern.compile("(?m)^(?=-- script:)");
  private static final Pattern HEAD =
      Pattern.compile("-- script: ([^;\\n]+); size ([1-9]\\d{0,7})((?:; \\w+)*)\\n");
  private static final Pattern SECTION_START = Pattern.compile("(?m)^(?=-- )");
  private static final Pattern SECTION_HEAD =
      Pattern.compile("-- (set-up|timed|check|finally)(, each)?\\n");

  /// Further lines of a statement are indented, so the bodies of routines need no parsing.
  private static final Pattern STATEMENT_START = Pattern.compile("(?m)^(?=\\S)");

  private Scripts() {}

  static List<Script> builtIn() throws IOException {
    List<Script> all = new ArrayList<>();
    for (String family : FAMILIES) {
      try (InputStream file = Scripts.class.getResourceAsStream(family + ".sql")) {
        byte[] bytes = Objects.requireNonNull(file, family).readAllBytes();
        all.addAll(parse(new String(bytes, StandardCharsets.UTF_8)));
      }
    }
    return all;
  }

  /// @throws IllegalArgumentException if a line is out of place, or a script times nothing
  static List<Script> parse(String text) {
    // Some editors begin a file with a byte order mark.
    String lines =
        text.replaceFirst("^\uFEFF", "")
            .lines()
            .map(String::stripTrailing)
            .collect(Collectors.joining("\n"));
    if (lines.isBlank()) {
      throw new IllegalArgumentException("there is no script");
    }
    return SCRIPT_START.splitAsStream(lines.strip() + "\n").map(Scripts::script).toList();
  }

  private static Script script(String text) {
    Matcher head = head(HEAD, text, "-- script: NAME; size N");
    String name = head.group(1);
    List<Section> sections =
        SECTION_START
            .splitAsStream("-- set-up\n" + text.substring(head.end()))
            .map(Scripts::section)
            .toList();
    if (sections.stream().noneMatch(section -> section.purpose() == Purpose.TIMED)) {
      throw new IllegalArgumentException("the script \"" + name + "\" times nothing");
    }
    return new Script(
        name,
        Integer.parseInt(head.group(2)),
        Arrays.stream(head.group(3).split("; "))
            .filter(word -> !word.isEmpty())
            .map(word -> constant(Trait.class, word))
            .collect(Collectors.toUnmodifiableSet()),
        sections);
  }

  private static Section section(String text) {
    Matcher head = head(SECTION_HEAD, text, "-- set-up, -- timed, -- check or -- finally");
    return new Section(
        constant(Purpose.class, head.group(1)),
        head.group(2) != null,
        STATEMENT_START
            .splitAsStream(text.substring(head.end()))
            .map(String::strip)
            .filter(sql -> !sql.isEmpty())
            .toList());
  }

  private static Matcher head(Pattern pattern, String text, String expected) {
    Matcher head = pattern.matcher(text);
    if (!head.lookingAt()) {
      throw new IllegalArgumentException(
          "expected %s, not: %s".formatted(expected, text.lines().findFirst().orElse("")));
    }
    return head;
  }

  private static <E extends Enum<E>> E constant(Class<E> type, String word) {
    return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
