package io.massifdb.fuzzer.compare;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/// Ends a case at its first difference. The message shows the two sides.
public final class CrossDifference extends Exception {
  private static final long serialVersionUID = 1;
  private static final int LINES_SHOWN = 8;

  private final String kind;

  /// @param kind what a shorter case must show too to count as the same difference
  public CrossDifference(String kind, String message) {
    super(message);
    this.kind = kind;
  }

  public String kind() {
    return kind;
  }

  /// Prints a script for psql. The difference comes first, since a log may cut a long script short.
  public void report(PrintStream out, String caseName, String script) {
    out.printf("---- %s: %s%n", caseName, kind);
    String.valueOf(getMessage()).lines().forEach(line -> out.println("-- " + line));
    out.print(script);
  }

  /// Runs a statement that must succeed, and returns its first column.
  public static List<String> require(Server server, String sql) throws CrossDifference {
    return switch (server.run(sql)) {
      case Outcome.Failure failure ->
          throw new CrossDifference(
              verb(sql) + " fails with " + failure.state(), sql + "\n" + failure.text());
      case Outcome.Count _ -> List.of();
      case Outcome.Rows rows ->
          rows.rows().stream().map(row -> row.getFirst().replaceAll("^'|'$", "")).toList();
    };
  }

  /// Compares two multisets of lines.
  public static void requireEqual(
      String kind, String firstName, List<String> first, String secondName, List<String> second)
      throws CrossDifference {
    String message = only(firstName, first, second) + only(secondName, second, first);
    if (!message.isEmpty()) {
      throw new CrossDifference(kind, message.strip());
    }
  }

  private static String only(String name, List<String> lines, List<String> others) {
    List<String> rest = new ArrayList<>(lines);
    others.forEach(rest::remove);
    return rest.isEmpty()
        ? ""
        : "%d only in %s:\n%s\n"
            .formatted(
                rest.size(),
                name,
                String.join("\n", rest.stream().sorted().limit(LINES_SHOWN).toList()));
  }

  public static String verb(String sql) {
    return sql.replaceFirst("(?s)^((CREATE |ALTER |DROP )?\\w+).*", "$1");
  }
}
