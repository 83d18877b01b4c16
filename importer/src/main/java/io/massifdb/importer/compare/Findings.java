package io.massifdb.importer.compare;

import io.massifdb.importer.Output;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Prints what a check of a standby finds, as it is found, and counts the differences.
final class Findings {
  private final Map<String, Pattern> ignored = new LinkedHashMap<>();
  private final Set<String> used = new HashSet<>();
  private final boolean switchover;
  private final Output out;
  private int differences;
  private int pending;

  /// @param ignored names of objects, in which `*` stands for any text
  Findings(List<String> ignored, boolean switchover, Output out) {
    ignored.forEach(name -> this.ignored.put(name, pattern(name)));
    this.switchover = switchover;
    this.out = out;
  }

  private static Pattern pattern(String name) {
    return Pattern.compile(
        Arrays.stream(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")),
        Pattern.DOTALL);
  }

  boolean ignores(String object) {
    List<String> matching =
        ignored.entrySet().stream()
            .filter(it -> it.getValue().matcher(object).matches())
            .map(Map.Entry::getKey)
            .toList();
    used.addAll(matching);
    return !matching.isEmpty();
  }

  void differs(String object, String how) {
    if (ignores(object)) {
      out.line("Ignored: " + object + ": " + how);
    } else {
      differences++;
      out.line("Differs: " + object + ": " + how);
    }
  }

  /// Reports what is normal while the standby follows, but must be put right before it takes over.
  void differsAtSwitchover(String object, String how) {
    if (switchover || ignores(object)) {
      differs(object, how);
    } else {
      pending++;
      out.line("Before a switchover: " + object + ": " + how);
    }
  }

  /// Adds a line to the last finding.
  void detail(String text) {
    out.line("  " + text);
  }

  void notCompared(String what) {
    out.line("Not compared: " + what);
  }

  /// Prints the verdict, and returns whether nothing differs.
  boolean conclude(String compared) {
    ignored.keySet().stream()
        .filter(name -> !used.contains(name))
        .forEach(name -> out.line("Unused: --ignore '" + name + "' has matched nothing"));
    if (differences > 0) {
      out.line("The standby differs from the primary: " + Output.count(differences, "difference"));
    } else if (pending > 0) {
      out.line(
          "The standby matches the primary, apart from %s to settle before a switchover: %s"
              .formatted(Output.count(pending, "point"), compared));
    } else {
      out.line("The standby matches the primary: " + compared);
    }
    return differences == 0;
  }
}
