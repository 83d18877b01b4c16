package io.massifdb.importer;

import io.massifdb.shell.input.SqlToken;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Finds the constants that the source reads and the target does not. The target may read one only
/// when a statement runs, and newer versions of PostgreSQL take more intervals and JSON paths.
final class Constants {
  /// In `interval := '1 day'`, the type is so many tokens from the constant.
  private static final int REACH = 3;

  private static final Pattern PATH_WITH_METHOD =
      Pattern.compile("\\s*(strict|lax)?\\s*\\$.*\\.\\w+\\(.*", Pattern.DOTALL);

  private final Server source;
  private final Trial trial;

  /// What the target says about each probe, or the empty text if nothing is amiss.
  private final Map<String, String> refusals = new HashMap<>();

  Constants(Server source, Trial trial) {
    this.source = source;
    this.trial = trial;
  }

  /// Returns the target's errors, each with its line of the text.
  List<String> refusedIn(String sql) throws ImportException {
    List<String> findings = new ArrayList<>();
    List<SqlToken> tokens = SqlToken.all(sql);
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      if (!token.text().startsWith("'")) {
        continue;
      }
      boolean path = PATH_WITH_METHOD.matcher(token.value()).matches();
      if (path
          || tokens.subList(Math.max(0, i - REACH), Math.min(tokens.size(), i + REACH + 1)).stream()
              .anyMatch(it -> it.is("interval"))) {
        String refusal =
            refusal("SELECT " + Sql.literal(token.value()) + (path ? "::jsonpath" : "::interval"));
        if (!refusal.isEmpty()) {
          findings.add(refusal + Excerpt.around(sql, token.start()));
        }
      }
    }
    return findings;
  }

  private String refusal(String probe) throws ImportException {
    if (!refusals.containsKey(probe)) {
      refusals.put(probe, "");
      if (sourceTakes(probe)) {
        trial.attempt(probe, _ -> {}, failure -> refusals.put(probe, failure.text()));
      }
    }
    return refusals.getOrDefault(probe, "");
  }

  private boolean sourceTakes(String probe) throws ImportException {
    try {
      source.run(probe);
      return true;
    } catch (ImportException e) {
      if (e.isPassing()) {
        throw e;
      }
      return false;
    }
  }
}
