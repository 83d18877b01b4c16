package io.massifdb.planner.explain;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;

/// A part of the result of EXPLAIN in the structured formats, which all print the same tree.
public sealed interface Field {
  record Text(String value) implements Field {}

  /// A number or a truth value, which no format quotes.
  record Literal(String value) implements Field {}

  /// A list of texts or literals.
  record Values(List<Field> items) implements Field {}

  /// @param itemName the name of each item's element in XML
  record Groups(String itemName, List<Group> items) implements Field {}

  /// Named fields in their order.
  record Group(SequencedMap<String, Field> members) implements Field {
    public Group() {
      this(new LinkedHashMap<>());
    }

    public Group add(String name, Field value) {
      members.put(name, value);
      return this;
    }

    public Group add(String name, String value) {
      return add(name, new Text(value));
    }

    public Group add(String name, long value) {
      return add(name, new Literal(Long.toString(value)));
    }

    public Group addMillis(String name, double nanos) {
      return add(name, new Literal(String.format(Locale.ROOT, "%.3f", nanos / 1e6)));
    }
  }
}
