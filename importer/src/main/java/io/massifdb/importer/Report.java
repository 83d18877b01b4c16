package io.massifdb.importer;

import java.util.LinkedHashSet;
import java.util.Set;

/// What would not work, found before anything is changed.
final class Report {
  private final Set<String> blockers = new LinkedHashSet<>();
  private final Set<String> warnings = new LinkedHashSet<>();
  private final boolean fewerRights;

  /// @param fewerRights whether the user lets roles arrive with fewer rights than they have
  Report(boolean fewerRights) {
    this.fewerRights = fewerRights;
  }

  /// Reports a right that the target cannot express, and that the import would leave out.
  void lose(String finding, String remedy) {
    if (fewerRights) {
      warn("a right is left out: " + finding);
    } else {
      block(finding + "; " + remedy + ", or pass " + Omissions.FEWER_RIGHTS);
    }
  }

  /// Fails if something blocks an import that has begun.
  void requireNoBlocker() throws ImportException {
    if (!blockers.isEmpty()) {
      throw new ImportException("the import cannot go on: " + String.join(". Also, ", blockers));
    }
  }

  Set<String> blockers() {
    return blockers;
  }

  Set<String> warnings() {
    return warnings;
  }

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
