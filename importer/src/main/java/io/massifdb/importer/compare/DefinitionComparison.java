package io.massifdb.importer.compare;

import io.massifdb.importer.BothSides;
import io.massifdb.importer.ImportException;
import io.massifdb.importer.Server;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Compares the [Definitions] of a standby with those of its primary, one kind at a time.
final class DefinitionComparison {
  private static final int CHARACTERS_SHOWN = 100;
  private static final int CHARACTERS_BEFORE = 30;

  private final Findings findings;

  /// The objects that only one side has. Their parts are not reported too.
  private final Set<String> lone = new HashSet<>();

  /// @param whole the object of which this one is a part, or the empty text
  private record Definition(String whole, List<String> values) {}

  private DefinitionComparison(Findings findings) {
    this.findings = findings;
  }

  /// Returns the number of the primary's definitions.
  static int run(BothSides sides, Findings findings) throws ImportException {
    DefinitionComparison comparison = new DefinitionComparison(findings);
    int count = 0;
    for (Definitions.Kind kind : Definitions.KINDS) {
      BothSides.Pair<Map<String, Definition>> both =
          sides.read("the " + kind.name(), (server, _) -> read(server, kind));
      Set<String> objects = new TreeSet<>(both.original().keySet());
      objects.addAll(both.copy().keySet());
      for (String object : objects) {
        Definition expected = both.original().get(object);
        Definition found = both.copy().get(object);
        if (expected != null && found != null) {
          comparison.compare(object, kind.properties(), expected, found);
        } else if (expected != null) {
          comparison.reportLone(object, expected, "missing on the standby");
        } else if (found != null) {
          comparison.reportExtra(object, found);
        }
      }
      count += both.original().size();
    }
    return count;
  }

  private static Map<String, Definition> read(Server server, Definitions.Kind kind)
      throws ImportException {
    Map<String, Definition> definitions = new TreeMap<>();
    Map<String, Integer> seen = new HashMap<>();
    for (List<String> row : server.rows(kind.query())) {
      // Two objects with one description must not hide each other.
      int number = seen.merge(row.getFirst(), 1, Integer::sum);
      definitions.put(
          row.getFirst() + (number == 1 ? "" : " #" + number),
          new Definition(row.get(1), row.subList(2, row.size())));
    }
    return definitions;
  }

  private void reportExtra(String object, Definition found) {
    // Operators guard a standby against accidents with this setting.
    if (object.startsWith("setting default_transaction_read_only ")) {
      findings.differsAtSwitchover(object, "only on the standby");
    } else {
      reportLone(object, found, "only on the standby");
    }
  }

  private void reportLone(String object, Definition definition, String how) {
    lone.add(object);
    if (!lone.contains(definition.whole())) {
      findings.differs(object, how);
    }
  }

  private void compare(
      String object, List<String> properties, Definition expected, Definition found) {
    for (int i = 0; i < properties.size(); i++) {
      String property = properties.get(i);
      String first = expected.values().get(i);
      String second = found.values().get(i);
      if (!first.equals(second)
          && !(Definitions.SQL_TEXTS.contains(property)
              && DefinitionText.areEquivalent(first, second))) {
        report(object, property, first, second);
      }
    }
  }

  private void report(String object, String property, String expected, String found) {
    if (property.equals(Definitions.LOGIN_LIMIT) && found.equals("0")) {
      findings.notCompared(
          "the connection limit of %s, which is %s on the primary; the standby locks it out"
              .formatted(object, expected));
    } else if (property.equals(Definitions.PASSWORD)) {
      findings.differs(object, "its password verifier is not the primary's");
    } else if (property.equals(Definitions.POPULATED)) {
      findings.differsAtSwitchover(object, contrast(property, expected, found));
    } else {
      findings.differs(object, contrast(property, expected, found));
    }
  }

  /// Shows long texts from just before their first difference.
  private static String contrast(String property, String expected, String found) {
    int same = 0;
    while (same < Math.min(expected.length(), found.length())
        && expected.charAt(same) == found.charAt(same)) {
      same++;
    }
    boolean fits = Math.max(expected.length(), found.length()) <= CHARACTERS_SHOWN;
    int from = fits ? 0 : Math.max(0, same - CHARACTERS_BEFORE);
    return "%s: %s on the primary, %s on the standby"
        .formatted(property, excerpt(expected, from), excerpt(found, from));
  }

  private static String excerpt(String text, int from) {
    if (text.isEmpty()) {
      return "none";
    }
    int to = Math.min(text.length(), from + CHARACTERS_SHOWN);
    return (from > 0 ? "..." : "") + text.substring(from, to) + (to < text.length() ? "..." : "");
  }
}
