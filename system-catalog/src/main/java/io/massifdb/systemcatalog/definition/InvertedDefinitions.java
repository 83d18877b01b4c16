package io.massifdb.systemcatalog.definition;

import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.text.Quoting;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Prints the USING clause of an inverted index or an exclusion constraint.
final class InvertedDefinitions {
  private InvertedDefinitions() {}

  /// `USING gin (a, b jsonb_path_ops) INCLUDE (c) WITH (fastupdate=off)`.
  ///
  /// @param keys the text of each key column
  /// @param asConstraint with the operators of EXCLUDE
  static String of(
      TableIndex found,
      IndexMethod method,
      List<String> keys,
      boolean asConstraint,
      DatabaseView database) {
    List<String> elements = new ArrayList<>();
    for (int place = 0; place < keys.size(); place++) {
      OperatorClass named = method.operatorClass(place);
      elements.add(
          keys.get(place)
              + (named == null || named.isDefault() ? "" : " " + name(named, database))
              + (asConstraint ? " WITH " + method.operators().get(place) : ""));
    }
    String text =
        "USING %s (%s)%s"
            .formatted(
                method.name(), String.join(", ", elements), ObjectDefinitions.included(found));
    return method.options().isEmpty()
        ? text
        : text
            + method.optionValues().entrySet().stream()
                .map(InvertedDefinitions::option)
                .collect(Collectors.joining(", ", " WITH (", ")"));
  }

  private static String name(OperatorClass named, DatabaseView database) {
    Extension owner = Extension.named(named.extension());
    return (owner == null
            ? ""
            : ExtensionCatalog.names(database).qualifier(owner, database.searchPath()))
        + named.name();
  }

  private static String option(Map.Entry<String, String> option) {
    String value = option.getValue();
    return option.getKey()
        + "="
        + (Quoting.identifier(value).equals(value) ? value : Quoting.literal(value));
  }
}
