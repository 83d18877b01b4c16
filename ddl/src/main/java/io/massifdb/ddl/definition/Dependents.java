package io.massifdb.ddl.definition;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Quoting;
import io.massifdb.systemcatalog.dependency.Dependent;
import java.util.List;
import java.util.stream.Stream;

/// Handles the definitions that refer to a dropped object. RESTRICT lists them in an error, and
/// CASCADE drops them too.
public final class Dependents {
  private Dependents() {}

  /// Returns the definitions that read the column: those of other objects, and the table's own
  /// policies.
  public static List<Definition> ofColumn(
      TableDescriptor table, int columnId, CatalogSnapshot catalog) {
    return Stream.concat(
            Definition.of(table).stream().filter(Definition::isOfPolicy),
            catalog.dependents(table.id()).stream())
        .filter(it -> it.dependsOn(table.id(), columnId))
        .toList();
  }

  public static List<Definition> triggersOf(TableDescriptor table, int columnId) {
    return table.triggers().list().stream()
        .map(it -> Definition.of(table, it))
        .filter(it -> it.dependsOn(table.id(), columnId))
        .toList();
  }

  /// Returns the table's expiration expression if it reads the column.
  public static List<Definition> ttlOf(TableDescriptor table, int columnId) {
    return table.ttl() != null && Definition.ttlOf(table).dependsOn(table.id(), columnId)
        ? List.of(Definition.ttlOf(table))
        : List.of();
  }

  /// Returns one line per dependent, for the detail of an error.
  public static List<String> lines(List<Definition> dependents, String object) {
    return dependents.stream()
        .map(it -> describe(it) + " depends on " + object)
        .distinct()
        .toList();
  }

  public static SqlException refusal(String object, List<String> lines) {
    return new SqlException(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        "cannot drop " + object + " because other objects depend on it",
        lines.isEmpty() ? null : String.join("\n", lines),
        "Use DROP ... CASCADE to drop the dependent objects too.");
  }

  public static String describe(Dependent dependent) {
    return switch (dependent) {
      case Dependent.OfDefinition it -> describe(it.definition());
      case Dependent.OfColumn it -> "column " + it.column().name() + " of " + describe(it.table());
      case Dependent.OfIndex it -> "index " + it.index().name();
      case Dependent.Whole it -> describe(it.relation());
    };
  }

  private static String describe(Definition definition) {
    Relation owner = definition.owner();
    if (owner instanceof RoutineDescriptor routine) {
      return describe(routine);
    }
    String name = owner.kindName() + " " + Quoting.identifier(owner.name());
    int number = definition.number();
    if (!(owner instanceof TableDescriptor table)) {
      return definition.kind() == Definition.Kind.DOMAIN_CHECK
          ? "constraint "
              + requireNonNull(((TypeDescriptor) owner).type().domain()).checks().get(number).name()
          : name;
    }
    return switch (definition.kind()) {
      case QUERY, PARAMETER_DEFAULT, ROUTINE, DOMAIN_DEFAULT, DOMAIN_CHECK -> name;
      case DEFAULT -> "default value for column " + table.column(number).name() + " of " + name;
      case GENERATED -> "column " + table.column(number).name() + " of " + name;
      case CHECK -> "constraint " + table.checks().get(number).name() + " on " + name;
      case TRIGGER -> "trigger " + definition.trigger().name() + " on " + name;
      case POLICY_USING, POLICY_CHECK -> "policy " + definition.policy().name() + " on " + name;
      case TTL -> "the TTL of " + name;
      case INDEXED ->
          table.indexes().stream()
              .filter(it -> it.uses(number))
              .findFirst()
              .map(it -> "index " + it.name())
              .orElse(name);
    };
  }

  /// Returns the definitions that a change of the table makes invalid although they refer to
  /// nothing that it removes, such as a view that groups by a dropped primary key.
  ///
  /// @param context the context before the change
  public static List<Definition> brokenBy(CatalogSnapshot after, long tableId, DdlContext context) {
    return after.dependents(tableId).stream()
        .filter(it -> it.kind() != Definition.Kind.ROUTINE)
        .filter(it -> !context.with(after).deparser().isValid(it) && context.deparser().isValid(it))
        .toList();
  }

  /// Names the relation as dependency messages do, which call procedures and aggregates functions.
  public static String describe(Relation relation) {
    return relation instanceof RoutineDescriptor routine
        ? (routine.isOperator() ? "operator " : "function ") + routine.signature()
        : relation.kindName() + " " + relation.name();
  }
}
