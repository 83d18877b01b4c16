package io.massifdb.catalog.name;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Names the array types of a schema. An array type's name is its element's name, prefixed with as
/// many underscores (at least one) as it takes to differ from all types and earlier array types.
public final class ArrayTypeNames {
  private ArrayTypeNames() {}

  /// The name of the arrays of a type, or of a table's row type.
  public static String of(long elementId, CatalogSnapshot catalog) {
    Relation wanted = catalog.relation(elementId).orElseThrow();
    List<Relation> rivals =
        Each.filter(
            catalog.namedAlike(wanted.schemaId(), wanted.name()),
            it -> it instanceof TypeDescriptor || it instanceof TableDescriptor);
    Set<String> taken = new HashSet<>(Each.map(rivals, Relation::name));
    for (Relation element : rivals) {
      String name = "_" + element.name();
      while (!taken.add(name)) {
        name = "_" + name;
      }
      if (element.id() == elementId) {
        return name;
      }
    }
    throw new IllegalArgumentException("neither a type nor a table: " + wanted.name());
  }

  /// The type or table whose arrays have this name.
  static Optional<Relation> element(List<String> parts, SearchOrder order) {
    List<String> shorter = new ArrayList<>(parts);
    while (shorter.getLast().startsWith("_")) {
      shorter.add(shorter.removeLast().substring(1));
      Optional<Relation> found =
          order.type(shorter).filter(it -> parts.getLast().equals(of(it.id(), order.catalog())));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
