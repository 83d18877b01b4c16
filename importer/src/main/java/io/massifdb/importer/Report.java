package io.massifdb.importer;

import java.util.LinkedHashSet;
import java.util.Set;

/// What would not work, found before anything is changed.
final class Report {
  private final Set<String> blockers = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  void block(String finding) {
    blockers.add(finding);
  }

  void warn(String finding) {
    warnings.add(finding);
  }

  /// Prints the findings, and fails if one of them blocks the import.
  void conclude(Output out) throws ImportException {
    print(out, "Warnings:", warnings);
    print(out, "Blocks the import:", blockers);
    if (!blockers.isEmpty()) {
      throw new ImportException(
          "the report has " + Output.count(blockers.size(), "blocker") + "; nothing was changed");
    }
    out.line("Nothing blocks the import");
  }

  private static void print(Output out, String heading, Set<String> findings) {
    if (!findings.isEmpty()) {
      out.line(heading);
      findings.forEach(finding -> out.line("  - " + finding));
    }
  }
}
