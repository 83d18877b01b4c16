package io.massifdb.ddl.trigger;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.tree.EventTriggerChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Implements CREATE, ALTER and DROP EVENT TRIGGER. The function of an event trigger runs as
/// whoever runs DDL, so only a superuser may create one or become its owner.
public final class EventTriggers {
  private EventTriggers() {}

  public static SchemaChange define(EventTriggerChange change, DdlContext context) {
    return switch (change) {
      case EventTriggerChange.Create it -> create(it, context);
      case EventTriggerChange.SetMode it ->
          alter(it.name(), old -> old.withMode(it.mode()), context);
      case EventTriggerChange.SetOwner it ->
          alter(it.name(), old -> handedOver(old, context.roleName(it.owner()), context), context);
      case EventTriggerChange.Rename it ->
          alter(it.name(), old -> old.withName(free(it.newName(), context)), context);
      case EventTriggerChange.Drop it -> drop(it, context);
    };
  }

  private static SchemaChange create(EventTriggerChange.Create create, DdlContext context) {
    if (!context.rights().isUnrestricted()) {
      throw new SqlException(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "permission denied to create event trigger \"" + create.name() + "\"")
          .withHint("Must be superuser to create an event trigger.");
    }
    EventTrigger.Event event = event(create.event());
    List<String> tags = Each.map(tags(create.filters()), it -> EventTags.checked(it, event));
    List<EventTrigger> all = new ArrayList<>(context.database().eventTriggers());
    all.add(
        new EventTrigger(
            context.newId().getAsLong(),
            free(create.name(), context),
            Owner.named(context.user()),
            event,
            tags,
            TriggerFunctions.returning(TypeKind.EVENT_TRIGGER, create.function(), context).id(),
            Trigger.Mode.ORIGIN));
    return SchemaChange.of(context.catalog().with(context.database().withEventTriggers(all)));
  }

  private static EventTrigger.Event event(String name) {
    if (name.equals(EventTrigger.Event.LOGIN.sql())) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "event triggers on login are not supported");
    }
    return Arrays.stream(EventTrigger.Event.values())
        .filter(it -> it.sql().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new SqlException(SqlState.SYNTAX_ERROR, "unrecognized event name \"" + name + "\""));
  }

  private static List<String> tags(List<EventTriggerChange.Filter> filters) {
    List<String> tags = List.of();
    for (EventTriggerChange.Filter filter : filters) {
      if (!filter.variable().equals("tag")) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "unrecognized filter variable \"" + filter.variable() + "\"");
      }
      if (!tags.isEmpty()) {
        throw new SqlException(
            SqlState.SYNTAX_ERROR, "filter variable \"tag\" specified more than once");
      }
      tags = filter.values();
    }
    return tags;
  }

  private static String free(String name, DdlContext context) {
    if (find(name, context).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT, "event trigger \"" + name + "\" already exists");
    }
    return name;
  }

  private static Optional<EventTrigger> find(String name, DdlContext context) {
    return context.database().eventTriggers().stream()
        .filter(it -> it.name().equals(name))
        .findFirst();
  }

  /// Returns a trigger that exists and belongs to the user.
  public static EventTrigger owned(String name, DdlContext context) {
    EventTrigger found =
        find(name, context)
            .orElseThrow(() -> new SqlException(SqlState.UNDEFINED_OBJECT, absence(name)));
    context.requireOwner(EventTrigger.KIND, name, found.owner());
    return found;
  }

  private static String absence(String name) {
    return "event trigger \"" + name + "\" does not exist";
  }

  private static SchemaChange alter(
      String name, UnaryOperator<EventTrigger> change, DdlContext context) {
    long id = owned(name, context).id();
    return SchemaChange.of(
        replaced(
            context.database(), it -> it.id() == id ? change.apply(it) : it, context.catalog()));
  }

  private static EventTrigger handedOver(EventTrigger trigger, String owner, DdlContext context) {
    if (trigger.owner().name(context.catalog()).equals(owner)) {
      return trigger;
    }
    if (!context.role(owner).superuser()) {
      throw new SqlException(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "permission denied to change owner of event trigger \"" + trigger.name() + "\"")
          .withHint("The owner of an event trigger must be a superuser.");
    }
    return trigger.withOwner(Owner.named(owner));
  }

  /// The part of REASSIGN OWNED about the event triggers of the current database.
  public static CatalogSnapshot reassigned(RoleDescriptor role, String owner, DdlContext context) {
    return replaced(
        context.database(),
        it -> it.owner().is(role) ? handedOver(it, owner, context) : it,
        context.catalog());
  }

  private static CatalogSnapshot replaced(
      DatabaseDescriptor database, UnaryOperator<EventTrigger> change, CatalogSnapshot catalog) {
    return with(Each.map(database.eventTriggers(), change), database, catalog);
  }

  private static SchemaChange drop(EventTriggerChange.Drop drop, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (String name : drop.names()) {
      if (drop.ifExists() && find(name, context).isEmpty()) {
        change = change.with(new SchemaChange.Notice("00000", absence(name) + ", skipping"));
      } else {
        long id = owned(name, context).id();
        change =
            change.then(
                SchemaChange.of(without(it -> it.id() == id, context.with(change.catalog()))));
      }
    }
    return change;
  }

  /// Removes the triggers of the current database that pass the test.
  public static CatalogSnapshot without(Predicate<EventTrigger> test, DdlContext context) {
    DatabaseDescriptor database = context.database();
    return with(Each.filter(database.eventTriggers(), test.negate()), database, context.catalog());
  }

  private static CatalogSnapshot with(
      List<EventTrigger> triggers, DatabaseDescriptor database, CatalogSnapshot catalog) {
    return triggers.equals(database.eventTriggers())
        ? catalog
        : catalog.with(database.withEventTriggers(triggers));
  }
}
