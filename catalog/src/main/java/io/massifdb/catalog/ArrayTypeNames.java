package io.massifdb.catalog;

import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The names of the array types in a schema. Each is its element's with an underscore in front, or
/// with as many as it takes to reach a name that no type and no earlier array type has.
public final class ArrayTypeNames {
  private ArrayTypeNames() {}

  /// By the id of the element's type or table.
  public static Map<Long, String> of(long schemaId, CatalogSnapshot catalog) {
    List<Relation> elements =
        catalog.relationsIn(schemaId).stream()
            .filter(it -> it instanceof TypeDescriptor || it instanceof TableDescriptor)
            .sorted(Comparator.comparingLong(Relation::id))
            .toList();
    Set<String> taken = new HashSet<>(Each.map(elements, Relation::name));
    Map<Long, String> names = new TreeMap<>();
    for (Relation element : elements) {
      String name = "_" + element.name();
      while (!taken.add(name)) {
        name = "_" + name;
      }
      names.put(element.id(), name);
    }
    return names;
  }

  /// The type or table whose arrays have this name.
  static Optional<Relation> element(List<String> parts, SearchOrder order) {
    List<String> shorter = new ArrayList<>(parts);
    while (shorter.getLast().startsWith("_")) {
      shorter.add(shorter.removeLast().substring(1));
      Optional<Relation> found =
          order
              .type(shorter)
              .filter(
                  it -> parts.getLast().equals(of(it.schemaId(), order.catalog()).get(it.id())));
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
