package io.massifdb.sqlfrontend.plpgsql;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The names of errors, as appendix A of PostgreSQL's manual lists them.
public final class Conditions {
  /// A few names have two codes.
  private static final Map<String, List<String>> STATES = load();

  private Conditions() {}

  static boolean isState(String text) {
    return text.matches("[0-9A-Z]{5}");
  }

  /// @param condition a name or an SQLSTATE
  public static SqlState state(String condition) {
    return new SqlState(isState(condition) ? condition : states(condition).getFirst());
  }

  static List<String> states(String name) {
    List<String> states = STATES.get(name);
    if (states == null) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "unrecognized exception condition \"" + name + "\"");
    }
    return states;
  }

  private static Map<String, List<String>> load() {
    Map<String, List<String>> states = new HashMap<>();
    try (java.io.InputStream in =
        Objects.requireNonNull(Conditions.class.getResourceAsStream("conditions.txt"))) {
      new String(in.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8)
          .lines()
          .forEach(line ->
              states
                  .computeIfAbsent(line.substring(6), _ -> new ArrayList<>())
                  .add(line.substring(0, 5)));
    } catch (java.io.IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
    return states;
  }
}
