package io.massifdb.systemcatalog.definition;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The SQL text of a trigger and of its parts.
public record TriggerTexts(DatabaseView database, TableDescriptor table, Trigger trigger) {
  private static final List<Trigger.Event> EVENT_ORDER =
      List.of(
          Trigger.Event.INSERT, Trigger.Event.DELETE, Trigger.Event.UPDATE, Trigger.Event.TRUNCATE);

  /// `pg_get_triggerdef`; null for an unknown oid.
  public static @Nullable String definition(DatabaseView database, long oid, boolean pretty) {
    return find(database, oid).map(it -> it.definition(pretty)).orElse(null);
  }

  /// `pg_get_constraintdef` of a constraint trigger.
  public static Optional<String> constraint(DatabaseView database, long oid) {
    return find(database, oid)
        .map(it -> it.trigger().constraint())
        .map(it -> "TRIGGER" + ObjectDefinitions.timing(it.timing()));
  }

  private static Optional<TriggerTexts> find(DatabaseView database, long oid) {
    return database
        .tableOfTrigger(oid)
        .flatMap(table ->
            table.triggers().list().stream()
                .filter(it -> it.oid() == oid)
                .findFirst()
                .map(it -> new TriggerTexts(database, table, it)));
  }

  private String definition(boolean pretty) {
    Trigger.Constraint constraint = trigger.constraint();
    StringJoiner text =
        new StringJoiner(" ")
            .add(constraint == null ? "CREATE TRIGGER" : "CREATE CONSTRAINT TRIGGER")
            .add(Quoting.identifier(trigger.name()))
            .add(trigger.time().sql())
            .add(events())
            .add("ON")
            .add(name(table, pretty));
    if (constraint != null) {
      database
          .table(constraint.referencedTableId())
          .ifPresent(it -> text.add("FROM").add(name(it, true)));
      text.add(constraint.timing().isDeferrable() ? "DEFERRABLE" : "NOT DEFERRABLE")
          .add(
              constraint.timing() == ForeignKey.Timing.INITIALLY_DEFERRED
                  ? "INITIALLY DEFERRED"
                  : "INITIALLY IMMEDIATE");
    }
    if (!trigger.oldTable().isEmpty() || !trigger.newTable().isEmpty()) {
      text.add("REFERENCING");
    }
    if (!trigger.oldTable().isEmpty()) {
      text.add("OLD TABLE AS").add(Quoting.identifier(trigger.oldTable()));
    }
    if (!trigger.newTable().isEmpty()) {
      text.add("NEW TABLE AS").add(Quoting.identifier(trigger.newTable()));
    }
    text.add(trigger.forEachRow() ? "FOR EACH ROW" : "FOR EACH STATEMENT");
    String condition = condition(pretty);
    if (condition != null) {
      text.add("WHEN (" + condition + ")");
    }
    return text.add(action()).toString();
  }

  private String events() {
    return EVENT_ORDER.stream()
        .filter(trigger.events()::contains)
        .map(event ->
            event == Trigger.Event.UPDATE && !trigger.columnIds().isEmpty()
                ? "UPDATE OF " + ObjectDefinitions.columnNames(table, trigger.columnIds())
                : event.name())
        .collect(Collectors.joining(" OR "));
  }

  private String name(TableDescriptor relation, boolean shorten) {
    String schema = database.schemaName(relation.schemaId());
    return shorten
        ? new ObjectDefinitions(database).visibleName(schema, relation.name())
        : ObjectDefinitions.qualified(schema, relation.name());
  }

  public @Nullable String condition(boolean pretty) {
    if (trigger.conditionSql() == null) {
      return null;
    }
    String query =
        new ObjectDefinitions(database).expression(Definition.of(table, trigger), pretty);
    return query.equals(DatabaseView.HIDDEN) ? query : Trigger.conditionOf(query);
  }

  public String action() {
    return "EXECUTE FUNCTION "
        + function()
        + "("
        + String.join(", ", Each.map(arguments(), it -> "'" + it.replace("'", "''") + "'"))
        + ")";
  }

  private List<String> arguments() {
    return Each.map(trigger.action().arguments(), it -> database.shown(table, it));
  }

  private String function() {
    Trigger.BuiltIn builtIn = trigger.action().builtIn();
    if (builtIn != null) {
      Extension owner = builtIn.extension();
      return owner == null
          ? builtIn.sqlName()
          : ExtensionCatalog.names(database).qualifier(owner, database.searchPath())
              + builtIn.sqlName();
    }
    RoutineDescriptor routine =
        database.catalog().routine(trigger.action().functionId()).orElseThrow();
    boolean visible =
        CatalogRoutines.visible(
                List.of(routine.name()),
                database.catalog(),
                table.databaseId(),
                database.searchPath())
            .contains(routine);
    return visible
        ? Quoting.identifier(routine.name())
        : ObjectDefinitions.qualified(database.schemaName(routine.schemaId()), routine.name());
  }
}
