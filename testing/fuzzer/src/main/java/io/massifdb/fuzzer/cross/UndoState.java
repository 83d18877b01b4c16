package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;

import io.massifdb.fuzzer.compare.CrossContents;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// A dump of a database, which can be compared with a later one under the warnings of a RESTORE.
///
/// @param schema the lines of pg_dump, each behind the name of its object
/// @param rows each behind the name of the table or partition that holds it
/// @param positions by sequence, the last value in the direction of its increment
record UndoState(List<String> schema, List<String> rows, Map<String, Long> positions) {
  private static final Pattern QUOTED = Pattern.compile("\"(?:\\w+\\.)?(\\w+)\"");

  /// What follows the subject of a warning names the objects that it needed, which are not lost.
  private static final Pattern END_OF_SUBJECT = Pattern.compile(" (used|is|are|was|has|\\().*");

  private static final String POSITIONS =
      "SELECT sequencename || ' ' || sign(increment_by)::int * coalesce(last_value, start_value -"
          + " increment_by) FROM pg_sequences";

  static UndoState of(String pgDump, CrossServers.Site site, Server server) throws CrossDifference {
    // The loss of a column or a check renumbers the lines of its table, and moves a comma.
    List<String> schema =
        CrossDump.lines(pgDump, site, "--schema-only", CrossServers.DATABASE).stream()
            .filter(line -> !line.startsWith("SET default_table"))
            .map(line -> line.replaceFirst(" #\\d+: ", "\t").replaceFirst("[,;]$", ""))
            .toList();
    // Triggers write to this table when another is truncated.
    List<String> tables = new ArrayList<>(CrossContents.tables(server));
    tables.remove("public.audit");
    Map<String, Long> positions = new TreeMap<>();
    for (String line : require(server, POSITIONS)) {
      int split = line.indexOf(' ');
      positions.put(line.substring(0, split), Long.valueOf(line.substring(split + 1)));
    }
    return new UndoState(schema, CrossContents.rows(server, tables), positions);
  }

  /// Fails on a difference that no warning names.
  void requireNamed(UndoState after, List<String> warnings) throws CrossDifference {
    for (Map.Entry<String, Long> before : positions.entrySet()) {
      String name = before.getKey();
      Long position = after.positions.get(name);
      if (position != null
          && position < before.getValue()
          && warnings.stream().noneMatch(it -> namesSequence(it, name))) {
        throw new CrossDifference(
            "unnamed: numbers", "%s is behind by %d".formatted(name, before.getValue() - position));
      }
    }
    requireEqual(
        "schema", schema, after.schema, line -> warnings.stream().anyMatch(it -> names(it, line)));
    requireEqual(
        "rows", rows, after.rows, row -> warnings.stream().anyMatch(it -> namesRow(it, row)));
  }

  private static void requireEqual(
      String what, List<String> before, List<String> after, Predicate<String> named)
      throws CrossDifference {
    CrossDifference.requireEqual(
        "unnamed: " + what,
        "the first dump",
        before.stream().filter(named.negate()).toList(),
        "the second",
        after.stream().filter(named.negate()).toList());
  }

  private static List<String> subject(String warning) {
    return QUOTED
        .matcher(END_OF_SUBJECT.matcher(warning).replaceFirst(""))
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  private static boolean names(String warning, String line) {
    List<String> names = subject(warning);
    String object = line.substring(0, Math.max(0, line.indexOf('\t')));
    if (names.isEmpty()
        || warning.matches("(the rows|check these) .*|sequence .* (may|behind) .*")) {
      return false;
    }
    if (warning.startsWith("index") || warning.startsWith("statistics")) {
      return hasWord(object, names.getFirst());
    }
    if (names.size() > 1) {
      return names.stream().allMatch(it -> hasWord(line, it));
    }
    // The indexes of a materialized view go with it.
    return !warning.startsWith("table")
        && (hasWord(object, names.getFirst())
            || line.contains(" ON public." + names.getFirst() + " USING "));
  }

  private static boolean namesRow(String warning, String row) {
    List<String> names = subject(warning);
    return warning.matches("(the rows of|column|materialized view) .*")
        && row.startsWith(names.getLast() + " ");
  }

  /// TRUNCATE ... CASCADE also restarts the sequences of tables whose rows stay lost.
  private static boolean namesSequence(String warning, String sequence) {
    return warning.startsWith("the rows of")
        ? sequence.startsWith(subject(warning).getFirst().replaceFirst("_.*", "") + "_")
        : warning.contains("sequence") && hasWord(warning, sequence);
  }

  private static boolean hasWord(String text, String word) {
    return Pattern.compile("\\b" + word + "\\b").matcher(text).find();
  }
}
