package io.massifdb.catalog.descriptor;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Gives the names of NOT NULL constraints. A descriptor need not store a default name, so the
/// tables of earlier releases have names too.
public final class NotNullNames {
  private static final String LABEL = "not_null";

  private NotNullNames() {}

  /// Returns the names by column id, in the order of the columns.
  public static Map<Integer, String> of(TableDescriptor table) {
    if (table.kind() != TableDescriptor.Kind.TABLE) {
      return Map.of();
    }
    Map<Integer, String> names = new LinkedHashMap<>();
    for (ColumnDescriptor column : table.visibleColumns()) {
      NotNullConstraint constraint = column.notNull();
      if (constraint != null) {
        names.put(column.id(), constraint.name());
      }
    }
    Set<String> taken = new HashSet<>(names.values());
    Predicate<String> isTaken = name -> table.hasConstraint(name) || !taken.add(name);
    names.replaceAll((id, name) ->
        name.isEmpty()
            ? GeneratedNames.choose(table.name(), List.of(table.column(id).name()), LABEL, isTaken)
            : name);
    return Collections.unmodifiableMap(names);
  }

  /// Finds the column whose NOT NULL constraint has this name.
  public static Optional<ColumnDescriptor> column(TableDescriptor table, String name) {
    return of(table).entrySet().stream()
        .filter(it -> it.getValue().equals(name))
        .findFirst()
        .map(it -> table.column(it.getKey()));
  }

  /// Returns the name of a domain's NOT NULL, which may be that of its base domain alone.
  public static Optional<String> of(TypeDescriptor type) {
    DomainType domain = type.type().domain();
    if (domain == null || !domain.notNull()) {
      return Optional.empty();
    }
    Predicate<String> isTaken = name -> Each.any(domain.checks(), it -> it.name().equals(name));
    return Optional.of(
        type.notNull().isNamed()
            ? type.notNull().name()
            : GeneratedNames.choose(type.name(), List.of(), LABEL, isTaken));
  }
}
