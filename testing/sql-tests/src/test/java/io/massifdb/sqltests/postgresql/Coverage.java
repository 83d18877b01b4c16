package io.massifdb.sqltests.postgresql;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Counts statements per section and prints them as a table.
final class Coverage {
  private final Map<String, int[]> sections = new LinkedHashMap<>();
  private final StringBuilder differences = new StringBuilder();
  private final Map<String, ScriptCounts> scripts = new LinkedHashMap<>();

  /// The size of each section of a script, and the numbers of the statements that differ.
  private static final class ScriptCounts {
    private final Map<String, Integer> sizes = new LinkedHashMap<>();
    private final List<Integer> differing = new ArrayList<>();
    private int statements;

    void add(String section, boolean same) {
      sizes.merge(section, 1, Integer::sum);
      statements++;
      if (!same) {
        differing.add(statements);
      }
    }

    @Override
    public String toString() {
      return "statements " + List.copyOf(sizes.values()) + ", differing " + differing;
    }
  }

  void add(String script, Script.Step step, boolean same) {
    scripts.computeIfAbsent(script, _ -> new ScriptCounts()).add(step.section(), same);
    int[] counts =
        sections.computeIfAbsent("| " + script + " | " + step.section(), _ -> new int[2]);
    counts[0]++;
    if (same) {
      counts[1]++;
    } else if (!step.differs().isEmpty()) {
      differences
          .append("| `")
          .append(step.sql().replaceAll("\\s+", " ").replace("|", "\\|"))
          .append("` | ")
          .append(step.differs())
          .append(" |\n");
    }
  }

  /// The lines of `postgresql-counts.txt`.
  List<String> counts() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "# For each script: the statements in each section, and the numbers of those that differ.");
    lines.add(
        "# RecordedCorpusTest compares this file, and writes it with -Dmassif.corpus.accept=true.");
    scripts.forEach((script, counts) -> lines.add(script + ": " + counts));
    return lines;
  }

  String table() {
    StringBuilder text = new StringBuilder();
    text.append("# Statements compared with PostgreSQL\n\n");
    text.append(
        "Made by `RecordedCorpusTest` from its run; not to be edited. A statement counts as\n");
    text.append(
        "the same when rows, column names, column types, command tag and SQLSTATE are equal.\n\n");
    text.append("| script | section | statements | the same |\n|---|---|---|---|\n");
    int all = 0;
    int same = 0;
    for (Map.Entry<String, int[]> section : sections.entrySet()) {
      int[] counts = section.getValue();
      all += counts[0];
      same += counts[1];
      text.append(section.getKey() + " | " + counts[0] + " | " + counts[1] + " |\n");
    }
    text.append("| | all | " + all + " | " + same + " |\n");
    text.append("\n## Not the same\n\n| statement | why |\n|---|---|\n").append(differences);
    return text.toString();
  }
}
