package io.massifdb.systemcatalog.informationschema;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.dependency.DependencyGraph;
import io.massifdb.systemcatalog.dependency.Dependent;
import io.massifdb.systemcatalog.dependency.Referenced;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The views of `information_schema` that tell what views, routines, checks and generated columns
/// use. A role sees the uses of the objects that it owns.
public final class InformationDependencies {
  /// @param columnId 0 for the object as a whole
  private record Use(Relation user, String part, Relation used, int columnId) {}

  /// The definitions of one kind of user, and how a row names such a user.
  private enum User {
    VIEW,
    ROUTINE,
    CHECK,
    GENERATED_COLUMN;

    /// The name of the part that has the definition, empty for the whole; null for another kind.
    @Nullable String part(Definition it) {
      Relation owner = it.owner();
      return switch (this) {
        case VIEW ->
            it.kind() == Definition.Kind.QUERY
                    && owner instanceof TableDescriptor view
                    && view.isView()
                ? ""
                : null;
        // As in PostgreSQL, a body that is given as a string does not count.
        case ROUTINE ->
            owner instanceof RoutineDescriptor routine
                    && (it.kind() == Definition.Kind.PARAMETER_DEFAULT
                        || (it.isBody() && routine.body().isStandard()))
                ? ""
                : null;
        case CHECK ->
            switch (it.kind()) {
              case CHECK -> ((TableDescriptor) owner).checks().get(it.number()).name();
              case DOMAIN_CHECK ->
                  requireNonNull(((TypeDescriptor) owner).type().domain())
                      .checks()
                      .get(it.number())
                      .name();
              default -> null;
            };
        case GENERATED_COLUMN ->
            it.kind() == Definition.Kind.GENERATED
                ? ((TableDescriptor) owner).column(it.number()).name()
                : null;
      };
    }
  }

  private interface Filler {
    void fill(RowSet.Row row, Use use, DatabaseView database);
  }

  private InformationDependencies() {}

  public static List<SystemTable> tables() {
    Predicate<Relation> tables =
        it -> it instanceof TableDescriptor table && !table.isMaterializedView();
    Predicate<Relation> routines =
        it -> it instanceof RoutineDescriptor routine && !routine.isOperator();
    Filler ofView =
        (row, use, database) ->
            table(StandardView.name(row, "view", use.user(), database), use, database);
    Filler ofRoutine =
        (row, use, database) -> table(routine(row, use.user(), database), use, database);
    return List.of(
        view("view_table_usage", User.VIEW, tables, false, ofView),
        view("view_column_usage", User.VIEW, tables, true, ofView),
        view(
            "view_routine_usage",
            User.VIEW,
            routines,
            false,
            (row, use, database) ->
                StandardView.name(
                    specific(row, use.used(), database), "table", use.user(), database)),
        view("routine_table_usage", User.ROUTINE, tables, false, ofRoutine),
        view("routine_column_usage", User.ROUTINE, tables, true, ofRoutine),
        view(
            "routine_sequence_usage",
            User.ROUTINE,
            SequenceDescriptor.class::isInstance,
            false,
            (row, use, database) ->
                StandardView.name(
                    routine(row, use.user(), database), "sequence", use.used(), database)),
        view(
            "routine_routine_usage",
            User.ROUTINE,
            routines.and(it -> ((RoutineDescriptor) it).kind() != RoutineDescriptor.Kind.AGGREGATE),
            false,
            (row, use, database) ->
                StandardView.name(
                        specific(row, use.user(), database), "routine", use.used(), database)
                    .set(
                        "routine_name", StandardView.specificName((RoutineDescriptor) use.used()))),
        view(
            "check_constraint_routine_usage",
            User.CHECK,
            routines,
            false,
            (row, use, database) ->
                StandardView.name(
                        specific(row, use.used(), database), "constraint", use.user(), database)
                    .set("constraint_name", use.part())),
        view(
            "column_column_usage",
            User.GENERATED_COLUMN,
            tables,
            true,
            (row, use, database) -> table(row, use, database).set("dependent_column", use.part())));
  }

  private static SystemTable view(
      String name, User user, Predicate<Relation> wanted, boolean byColumn, Filler filler) {
    return new StandardView(
        name,
        (rows, database) ->
            Stream.of(database.tables(), database.types(), database.routines())
                .<Relation>flatMap(List::stream)
                .flatMap(it -> uses(it, user, byColumn, database).stream())
                .filter(it ->
                    wanted.test(it.used()) && database.context().rights().ownsRelation(it.used()))
                .forEach(it -> filler.fill(rows.add(), it, database)));
  }

  private static List<Use> uses(
      Relation owner, User user, boolean byColumn, DatabaseView database) {
    if (Definition.of(owner).stream().allMatch(it -> user.part(it) == null)) {
      return List.of();
    }
    Map<List<Object>, Use> uses = new LinkedHashMap<>();
    for (DependencyGraph.Edge edge : new DependencyGraph(database.catalog()).edges(owner)) {
      String part =
          edge.from() instanceof Dependent.OfDefinition it && !isCopy(it.definition(), database)
              ? user.part(it.definition())
              : null;
      if (part != null
          && edge.to() instanceof Referenced.OfRelation(long id, int column)
          && (column != 0 || !byColumn)) {
        int columnId = byColumn ? column : 0;
        database
            .catalog()
            .relation(id)
            .ifPresent(used ->
                uses.put(List.of(part, id, columnId), new Use(owner, part, used, columnId)));
      }
    }
    return List.copyOf(uses.values());
  }

  /// A domain holds copies of the checks of the domain below it.
  private static boolean isCopy(Definition definition, DatabaseView database) {
    return definition.kind() == Definition.Kind.DOMAIN_CHECK
        && DomainConstraint.of(List.of(definition.owner()), database).stream()
            .noneMatch(it -> it.condition().number() == definition.number());
  }

  private static RowSet.Row table(RowSet.Row row, Use use, DatabaseView database) {
    StandardView.name(row, "table", use.used(), database);
    return use.columnId() == 0
        ? row
        : row.set("column_name", ((TableDescriptor) use.used()).column(use.columnId()).name());
  }

  private static RowSet.Row routine(RowSet.Row row, Relation routine, DatabaseView database) {
    return StandardView.name(specific(row, routine, database), "routine", routine, database);
  }

  private static RowSet.Row specific(RowSet.Row row, Relation routine, DatabaseView database) {
    return StandardView.specific(row, (RoutineDescriptor) routine, database);
  }
}
