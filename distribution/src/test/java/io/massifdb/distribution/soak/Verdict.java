package io.massifdb.distribution.soak;

import java.util.ArrayList;
import java.util.List;

/// The lines that a judge writes for the report, and those among them that fail the soak.
record Verdict(List<String> lines, List<String> failures) {
  Verdict() {
    this(new ArrayList<>(), new ArrayList<>());
  }

  void note(String line) {
    lines.add(line);
  }

  void fail(String line) {
    lines.add(line);
    failures.add(line);
  }
}
