package io.massifdb.ddl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.table.ColumnChanges;
import io.massifdb.ddl.table.ExpressionColumns;
import io.massifdb.ddl.table.TableAlterations;
import io.massifdb.ddl.trigger.Triggers;
import io.massifdb.ddl.type.Domains;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Quoting;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.dependency.DependencyGraph;
import io.massifdb.sqlfrontend.dependency.Dependent;
import io.massifdb.sqlfrontend.dependency.Referenced;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The definitions that refer to what is dropped: RESTRICT names them, CASCADE takes them along. */
public final class Dependents {
  private Dependents() {}

  /** Those of other objects, and of the policies of its table, that read a column. */
  public static List<Definition> ofColumn(
      TableDescriptor table, int columnId, CatalogSnapshot catalog) {
    return Stream.concat(
            Definition.of(table).stream().filter(Definition::isOfPolicy),
            catalog.dependents(table.id()).stream())
        .filter(it -> it.dependsOn(table.id(), columnId))
        .toList();
  }

  /** The table's own triggers that name a column. */
  public static List<Definition> triggersOf(TableDescriptor table, int columnId) {
    return table.triggers().list().stream()
        .map(it -> Definition.of(table, it))
        .filter(it -> it.dependsOn(table.id(), columnId))
        .toList();
  }

  /** One line for each, as the detail of an error has it. */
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
      case Dependent.OfColumn it ->
          "column " + it.column().name() + " of " + Dependencies.describe(it.table());
      case Dependent.OfIndex it -> "index " + it.index().name();
      case Dependent.Whole it -> Dependencies.describe(it.relation());
    };
  }

  private static String describe(Definition definition) {
    Relation owner = definition.owner();
    if (owner instanceof RoutineDescriptor routine) {
      return Dependencies.describe(routine);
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
      case INDEXED ->
          table.indexes().stream()
              .filter(it -> it.uses(number))
              .findFirst()
              .map(it -> "index " + it.name())
              .orElse(name);
    };
  }

  /**
   * The catalog without the definitions that refer to an object, and without what cannot stand
   * without them.
   *
   * @param columnId 0 for any use of the object
   */
  public static CatalogSnapshot without(long objectId, int columnId, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (Definition found : context.catalog().dependents(objectId)) {
      // Removing one may have removed or renumbered others.
      Definition present =
          catalog.relation(found.owner().id()).stream()
              .flatMap(owner -> Definition.of(owner).stream())
              .filter(it -> it.dependsOn(objectId, columnId))
              .findFirst()
              .orElse(null);
      if (present != null) {
        catalog = without(present, context.with(catalog));
      }
    }
    return catalog;
  }

  /** The catalog without the parts of one relation that depend on a dropped object. */
  public static CatalogSnapshot withoutPartsOf(
      long relationId, Predicate<Referenced> dropped, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    while (true) {
      Work.checkpoint();
      // Removing one may have removed or renumbered others.
      DependencyGraph graph = new DependencyGraph(catalog);
      List<Dependent> left =
          catalog.relation(relationId).map(it -> graph.dependents(it, dropped)).orElse(List.of());
      if (left.isEmpty()) {
        return catalog;
      }
      catalog = without(left.getFirst(), context.with(catalog));
    }
  }

  private static CatalogSnapshot without(Dependent dependent, DdlContext context) {
    return switch (dependent) {
      case Dependent.OfDefinition it -> without(it.definition(), context);
      case Dependent.OfColumn it ->
          it.table().kind() == TableDescriptor.Kind.TABLE
              ? ColumnChanges.withoutColumn(it.table(), it.column().id(), context).catalog()
              : Dependencies.withoutRelation(it.table(), true, context);
      case Dependent.OfIndex it ->
          TableAlterations.store(
                  ExpressionColumns.withoutUnused(it.table().withoutIndex(it.index().id())),
                  context)
              .catalog();
      case Dependent.Whole it -> Dependencies.withoutRelation(it.relation(), true, context);
    };
  }

  public static CatalogSnapshot without(Definition definition, DdlContext context) {
    Relation owner = definition.owner();
    int number = definition.number();
    return switch (definition.kind()) {
      case QUERY, PARAMETER_DEFAULT, ROUTINE, DOMAIN_DEFAULT ->
          Dependencies.withoutRelation(owner, true, context);
      case DOMAIN_CHECK -> Domains.withoutCheck((TypeDescriptor) owner, number, context).catalog();
      case DEFAULT ->
          TableAlterations.store(
                  ((TableDescriptor) owner).withColumn(number, it -> it.withDefault(null)), context)
              .catalog();
      case TRIGGER ->
          Triggers.without((TableDescriptor) owner, definition.trigger(), context).catalog();
      case GENERATED, INDEXED ->
          ColumnChanges.withoutColumn((TableDescriptor) owner, number, context).catalog();
      case POLICY_USING, POLICY_CHECK ->
          TableAlterations.store(
                  Policies.without(definition.policy(), (TableDescriptor) owner), context)
              .catalog();
      case CHECK -> {
        TableDescriptor table = (TableDescriptor) owner;
        List<CheckConstraint> checks = new ArrayList<>(table.checks());
        checks.remove(number);
        yield TableAlterations.store(table.withChecks(checks), context).catalog();
      }
    };
  }

  /**
   * The views over a table that its change leaves without meaning, though they refer to nothing
   * that it removes: one that groups by a primary key that is gone, say.
   *
   * @param context before the change
   */
  public static List<Definition> brokenBy(CatalogSnapshot after, long tableId, DdlContext context) {
    return after.dependents(tableId).stream()
        .filter(it -> it.kind() != Definition.Kind.ROUTINE)
        .filter(it -> !context.with(after).deparser().isValid(it) && context.deparser().isValid(it))
        .toList();
  }
}
