package io.massifdb.catalog.descriptor;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The place of a table among those that inherit from each other. Columns and constraints
/// correspond by name. The three sets name what the table has only because a parent has it, and so
/// loses with that parent's.
///
/// @param parentIds in the order of their declaration
/// @param childIds ascending. The parent lists them so that its version changes with its children
/// @param notNulls the names of the columns
public record Inheritance(
    List<Long> parentIds,
    List<Long> childIds,
    Set<String> columns,
    Set<String> checks,
    Set<String> notNulls) {
  public static final Inheritance NONE =
      new Inheritance(List.of(), List.of(), Set.of(), Set.of(), Set.of());

  public Inheritance {
    parentIds = List.copyOf(parentIds);
    childIds = childIds.stream().sorted().toList();
    columns = sorted(columns);
    checks = sorted(checks);
    notNulls = sorted(notNulls);
  }

  private static Set<String> sorted(Set<String> names) {
    return names.isEmpty() ? Set.of() : Collections.unmodifiableSet(new TreeSet<>(names));
  }

  public boolean hasParents() {
    return !parentIds.isEmpty();
  }

  public boolean hasChildren() {
    return !childIds.isEmpty();
  }

  public Inheritance withParents(List<Long> ids) {
    return new Inheritance(ids, childIds, columns, checks, notNulls);
  }

  public Inheritance withChildren(List<Long> ids) {
    return new Inheritance(parentIds, ids, columns, checks, notNulls);
  }

  public Inheritance withColumn(String name, boolean onlyInherited) {
    return new Inheritance(
        parentIds, childIds, with(columns, name, onlyInherited), checks, notNulls);
  }

  public Inheritance withCheck(String name, boolean onlyInherited) {
    return new Inheritance(
        parentIds, childIds, columns, with(checks, name, onlyInherited), notNulls);
  }

  public Inheritance withNotNull(String column, boolean onlyInherited) {
    return new Inheritance(
        parentIds, childIds, columns, checks, with(notNulls, column, onlyInherited));
  }

  public Inheritance withColumnRenamed(String from, String to) {
    return withColumn(from, false)
        .withNotNull(from, false)
        .withColumn(to, columns.contains(from))
        .withNotNull(to, notNulls.contains(from));
  }

  public Inheritance withCheckRenamed(String from, String to) {
    return withCheck(from, false).withCheck(to, checks.contains(from));
  }

  private static Set<String> with(Set<String> names, String name, boolean present) {
    Set<String> changed = new TreeSet<>(names);
    if (present) {
      changed.add(name);
    } else {
      changed.remove(name);
    }
    return changed;
  }
}
