package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.Consumer;

/// A CHECK constraint: an expression over the row that must not be false.
///
/// @param columnIds the columns that the expression reads
/// @param validated false for NOT VALID: rows that were there before may violate it
/// @param enforced false for NOT ENFORCED: any row may violate it, so it is not validated either
/// @param noInherit NO INHERIT: the tables that inherit from this one do not get it
public record CheckConstraint(
    String name,
    String expressionSql,
    List<Integer> columnIds,
    boolean validated,
    boolean enforced,
    boolean noInherit) {
  public CheckConstraint(String name, String expressionSql, List<Integer> columnIds) {
    this(name, expressionSql, columnIds, true, true, false);
  }

  public CheckConstraint {
    requireNonNull(name);
    requireNonNull(expressionSql);
    columnIds = List.copyOf(columnIds);
    validated &= enforced;
  }

  public CheckConstraint withName(String newName) {
    return edit(copy -> copy.name = newName);
  }

  public CheckConstraint withValidated(boolean newValidated) {
    return edit(copy -> copy.validated = newValidated);
  }

  public CheckConstraint withEnforced(boolean newEnforced) {
    return edit(copy -> copy.enforced = newEnforced);
  }

  public CheckConstraint withNoInherit(boolean newNoInherit) {
    return edit(copy -> copy.noInherit = newNoInherit);
  }

  public CheckConstraint withExpression(String sql, List<Integer> readColumnIds) {
    return new CheckConstraint(name, sql, readColumnIds, validated, enforced, noInherit);
  }

  private CheckConstraint edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    String name = name();
    boolean validated = validated();
    boolean enforced = enforced();
    boolean noInherit = noInherit();

    CheckConstraint build() {
      return new CheckConstraint(name, expressionSql, columnIds, validated, enforced, noInherit);
    }
  }
}
