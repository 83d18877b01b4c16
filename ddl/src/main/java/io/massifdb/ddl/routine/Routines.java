package io.massifdb.ddl.routine;

import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.cascade.Cascades;
import io.massifdb.ddl.cascade.Dependencies;
import io.massifdb.ddl.grant.GrantAuthority;
import io.massifdb.ddl.grant.Grants;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.OmittedNames;
import io.massifdb.expression.type.UserType;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The entry point of this package. Its methods are pure.
public final class Routines {
  private Routines() {}

  /// @param settings validates a SET clause by its name and values, which are empty for FROM
  ///   CURRENT
  public static SchemaChange define(
      RoutineChange change,
      DdlContext context,
      GrantAuthority authority,
      BiFunction<String, List<String>, DefaultSetting> settings) {
    OptionChanges options = new OptionChanges(context.rights(), settings);
    SchemaChange made =
        switch (change) {
          case RoutineChange.Create it -> RoutineDefinition.create(it, options, context);
          case RoutineChange.CreateAggregate it -> AggregateDefinition.create(it, options, context);
          case RoutineChange.CreateOperator it -> OperatorDefinition.create(it, context);
          case RoutineChange.Alter it ->
              SchemaChange.of(context.catalog().with(altered(it, options, context)));
          case RoutineChange.Drop it -> drop(it, context);
          case RoutineChange.Comment it ->
              SchemaChange.of(
                  context.catalog().with(owned(it.routine(), context).withComment(it.text())));
          case RoutineChange.Grant it -> grant(it, authority, context);
        };
    return made.then(SchemaChange.of(ChangedPredicates.marked(context, made.catalog())));
  }

  private static RoutineDescriptor owned(RoutineChange.Name name, DdlContext context) {
    RoutineDescriptor routine = Signatures.existing(name, context);
    context.requireOwner(routine);
    return routine;
  }

  private static RoutineDescriptor altered(
      RoutineChange.Alter alter, OptionChanges options, DdlContext context) {
    RoutineDescriptor routine = owned(alter.routine(), context);
    return switch (alter) {
      case RoutineChange.SetOptions it -> {
        requireNoAggregate(routine, "ALTER");
        yield routine.withOptions(options.applied(it.options(), routine.options(), routine.kind()));
      }
      case RoutineChange.Rename it ->
          moved(routine.withName(routine.schemaId(), it.newName()), context);
      case RoutineChange.SetSchema it -> {
        long schemaId = context.destination(routine, DdlContext.last(it.schema())).id();
        yield schemaId == routine.schemaId()
            ? routine
            : moved(routine.withName(schemaId, routine.name()), context);
      }
      case RoutineChange.SetOwner it -> {
        Owner owner = context.newOwner(it.owner(), routine.owner());
        if (!context.rights().isUnrestricted()) {
          requireCreate(context.rights().ofRole(owner.name(context.catalog())), routine);
        }
        yield routine.withOwner(owner);
      }
    };
  }

  private static RoutineDescriptor moved(RoutineDescriptor routine, DdlContext context) {
    requireCreate(context.rights(), routine);
    if (Signatures.namesake(routine, context) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_FUNCTION,
          "function %s already exists in schema \"%s\""
              .formatted(
                  routine.signature(),
                  context.catalog().schema(routine.schemaId()).orElseThrow().name()));
    }
    return routine;
  }

  private static void requireCreate(Rights rights, RoutineDescriptor routine) {
    SchemaDescriptor schema = rights.catalog().schema(routine.schemaId()).orElseThrow();
    if (!rights.may("create", schema)) {
      throw Rights.denied("schema", schema.name());
    }
  }

  private static void requireNoAggregate(RoutineDescriptor routine, String verb) {
    if (routine.kind() == RoutineDescriptor.Kind.AGGREGATE) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + routine.name() + "\" is an aggregate function",
          null,
          "Use "
              + verb
              + " AGGREGATE to "
              + verb.toLowerCase(Locale.ROOT)
              + " aggregate functions.");
    }
  }

  private static SchemaChange drop(RoutineChange.Drop drop, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    Set<Long> leaving = new LinkedHashSet<>();
    for (RoutineChange.Name name : drop.routines()) {
      RoutineDescriptor routine;
      try {
        routine = Signatures.existing(name, context);
      } catch (SqlException e) {
        if (!drop.ifExists() || !(isAboutMissing(e.state()) || hasOmittedType(name))) {
          throw e;
        }
        change = change.with(new SchemaChange.Notice("00000", e.getMessage() + ", skipping"));
        continue;
      }
      if (name.word() == RoutineChange.Word.FUNCTION) {
        requireNoAggregate(routine, "DROP");
      }
      Rights rights = context.rights();
      if (!rights.owns(rights.owner(context.catalog().schema(routine.schemaId()).orElseThrow()))) {
        context.requireOwner(routine);
      }
      leaving.add(routine.id());
    }
    if (!drop.cascade()) {
      Dependencies.requireNoOtherDependents(leaving, context.catalog());
    }
    for (long id : leaving) {
      RoutineDescriptor routine = change.catalog().routine(id).orElse(null);
      if (routine != null) {
        DdlContext next = context.with(change.catalog());
        change =
            change.then(
                SchemaChange.of(
                    Dependencies.withoutRelation(routine, drop.cascade(), leaving, next)));
      }
    }
    return drop.cascade() ? Cascades.withNotice(change, leaving, context) : change;
  }

  /// Whether the error says that the routine, or a type in its signature, does not exist.
  private static boolean isAboutMissing(SqlState state) {
    return state.equals(SqlState.UNDEFINED_FUNCTION) || state.equals(SqlState.UNDEFINED_OBJECT);
  }

  /// No routine has a parameter of a type that MassifDB leaves out.
  private static boolean hasOmittedType(RoutineChange.Name routine) {
    return Stream.ofNullable(routine.parameters())
        .flatMap(List::stream)
        .filter(it -> it.type().column().isEmpty())
        .map(it -> it.type().type())
        .map(it -> it.isArray() ? it.elementType() : it)
        .anyMatch(
            it -> it.user() instanceof UserType.Name name && OmittedNames.isType(name.parts()));
  }

  private static SchemaChange grant(
      RoutineChange.Grant grant, GrantAuthority authority, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (RoutineChange.Name name : grant.routines()) {
      DdlContext next = context.with(change.catalog());
      RoutineDescriptor routine = find(name, next);
      change =
          change.then(
              routine == null
                  ? BuiltInFunctions.grant(grant.grant(), name, authority, next)
                  : Grants.onRoutine(grant.grant(), routine, next, authority));
    }
    return change;
  }

  /// Returns null if no user-defined routine has the name, which may then be a built-in function's.
  private static @Nullable RoutineDescriptor find(RoutineChange.Name name, DdlContext context) {
    return Signatures.visible(name.name(), context).isEmpty()
        ? null
        : Signatures.existing(name, context);
  }
}
