package io.massifdb.ddl.statement;

import static io.massifdb.ddl.DdlContext.last;
import static io.massifdb.ddl.DdlContext.unsupported;
import static java.util.stream.Collectors.toSet;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.cascade.Cascades;
import io.massifdb.ddl.cascade.ColumnDrops;
import io.massifdb.ddl.cascade.Dependencies;
import io.massifdb.ddl.database.Databases;
import io.massifdb.ddl.database.Schemas;
import io.massifdb.ddl.declaration.DeclarationUpkeep;
import io.massifdb.ddl.declaration.IndexDeclarations;
import io.massifdb.ddl.declaration.TableDeclarations;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.definition.Dependents;
import io.massifdb.ddl.inheritance.InheritanceAlterations;
import io.massifdb.ddl.partition.PartitionIndexes;
import io.massifdb.ddl.policy.Policies;
import io.massifdb.ddl.publication.ReplicatedTables;
import io.massifdb.ddl.role.Roles;
import io.massifdb.ddl.sequence.IdentityChanges;
import io.massifdb.ddl.sequence.Sequences;
import io.massifdb.ddl.table.ColumnChanges;
import io.massifdb.ddl.table.ColumnTypeChange;
import io.massifdb.ddl.table.ConstraintChanges;
import io.massifdb.ddl.table.GenerationChanges;
import io.massifdb.ddl.table.NotNullConstraints;
import io.massifdb.ddl.table.NotNullUpkeep;
import io.massifdb.ddl.table.StorageKeys;
import io.massifdb.ddl.trigger.Triggers;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.sqlfrontend.tree.Only;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// ALTER TABLE (and renames of views, sequences and indexes), action by action.
public final class TableAlterations {
  private TableAlterations() {}

  public static SchemaChange alter(Ddl.Alter statement, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    SqlIdentifier name = statement.name();
    for (AlterAction action : ActionOrder.of(statement.actions())) {
      DdlContext next = context.with(change.catalog());
      SchemaChange step = Definitions.resolveChanged(alter(statement, name, action, next), next);
      change =
          change.then(
              DeclarationUpkeep.withoutOrphans(NotNullUpkeep.settle(step, next), next.catalog()));
      if (action instanceof AlterAction.SetType(_, _, var using)
          && using != null
          && next.findRelation(name).orElse(null) instanceof TableDescriptor table) {
        ColumnTypeChange.requireBindable(using, table, context, next);
      }
      if (action instanceof AlterAction.RenameTo(var newName)) {
        name = newName;
      }
    }
    change = ColumnTypeChange.withConstraints(change);

    Set<Long> asked =
        context.findRelation(statement.name()).stream().map(Relation::id).collect(toSet());
    return statement.actions().stream().anyMatch(TableAlterations::cascades)
        ? Cascades.withNotice(change, asked, context)
        : change;
  }

  private static boolean cascades(AlterAction action) {
    return switch (action) {
      case AlterAction.DropColumn drop -> drop.cascade();
      case AlterAction.DropConstraint drop -> drop.cascade();
      default -> false;
    };
  }

  private static SchemaChange alter(
      Ddl.Alter statement, SqlIdentifier name, AlterAction action, DdlContext context) {
    return switch (statement.kind()) {
      case TABLE, VIEW, MATERIALIZED_VIEW, SEQUENCE -> relation(statement, name, action, context);
      case INDEX -> index(statement, name, action, context);
      case SCHEMA -> Schemas.alter(name, action, context);
      case ROLE -> {
        if (!(action instanceof AlterAction.RenameTo(var newName))) {
          throw unsupported(action);
        }
        yield Roles.rename(last(name), last(newName), context);
      }
      case DATABASE -> Databases.alter(name, action, context);
    };
  }

  private static SchemaChange index(
      Ddl.Alter statement, SqlIdentifier name, AlterAction action, DdlContext context) {
    Optional<DdlContext.FoundIndex> found = context.findIndex(name);
    if (found.isEmpty()) {
      return missing(statement, name, context);
    }
    TableDescriptor table = found.get().table();
    context.requireOwner("index", last(name), table.owner());
    if (action instanceof AlterAction.Declare(var declaration)) {
      return IndexDeclarations.alter(found.get(), declaration, context);
    }
    if (action instanceof AlterAction.Ignored) {
      return SchemaChange.of(context.catalog());
    }
    if (action instanceof AlterAction.AttachPartition(var part, var bound) && bound == null) {
      return PartitionIndexes.attach(found.get(), part, context);
    }
    if (!(action instanceof AlterAction.RenameTo(var newName))) {
      throw unsupported(action);
    }
    context.requireFree(table.schemaId(), last(newName));
    return context.store(table.withIndexRenamed(found.get().index(), last(newName)));
  }

  private static SchemaChange missing(Ddl.Alter statement, SqlIdentifier name, DdlContext context) {
    if (statement.ifExists()) {
      return SchemaChange.nothing(
          context.catalog(),
          "00000",
          "relation \"" + String.join(".", name.names) + "\" does not exist, skipping");
    }
    throw DdlContext.undefinedTable(name);
  }

  private static SchemaChange relation(
      Ddl.Alter statement, SqlIdentifier name, AlterAction action, DdlContext context) {
    Optional<Relation> found = context.findRelation(name);
    if (found.isEmpty()) {
      return missing(statement, name, context);
    }
    context.requireOwner(found.get());
    requireKind(statement.kind(), found.get());
    return switch (found.get()) {
      case TableDescriptor table ->
          InheritanceAlterations.alter(
              table,
              NotNullConstraints.resolved(table, action, context),
              statement.name() instanceof Only,
              TableAlterations::table,
              context);
      case SequenceDescriptor sequence -> sequence(sequence, action, context);
      case TypeDescriptor _, RoutineDescriptor _ ->
          throw new AssertionError("types have statements of their own");
    };
  }

  /// As in PostgreSQL, only ALTER TABLE also takes relations of other kinds.
  private static void requireKind(Ddl.ObjectKind named, Relation relation) {
    String kind = named.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    if (named != Ddl.ObjectKind.TABLE && !kind.equals(relation.kindName())) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a %s".formatted(relation.name(), kind));
    }
  }

  private static SchemaChange sequence(
      SequenceDescriptor sequence, AlterAction action, DdlContext context) {
    return switch (action) {
      case AlterAction.RenameTo(var newName) -> {
        context.requireFree(sequence.schemaId(), last(newName));
        yield SchemaChange.of(context.catalog().with(Sequences.renamed(sequence, last(newName))));
      }
      case AlterAction.SetOwner(var owner) ->
          SchemaChange.of(
              context
                  .catalog()
                  .with(sequence.withOwner(context.newOwner(owner, sequence.owner()))));
      case AlterAction.SetSchema(var schema) -> {
        long target = context.destination(sequence, last(schema)).id();
        context.requireFree(target, sequence.name());
        yield SchemaChange.of(context.catalog().with(sequence.withSchema(target)));
      }
      case AlterAction.Declare(var declaration) ->
          TableDeclarations.alter(sequence, declaration, context);
      case AlterAction.Ignored _ -> SchemaChange.of(context.catalog());
      default -> throw unsupported(action);
    };
  }

  private static SchemaChange table(TableDescriptor table, AlterAction action, DdlContext context) {
    if (table.isView()) {
      requireOfView(table, action);
    }
    return switch (action) {
      case AlterAction.AddColumn add -> ColumnChanges.add(table, add, context);
      case AlterAction.DropColumn drop -> ColumnDrops.drop(table, drop, context);
      case AlterAction.RenameColumn(var column, var newName) ->
          ColumnChanges.rename(table, column, last(newName), context);
      case AlterAction.SetDefault(var column, var value) ->
          ColumnChanges.setDefault(table, column, value, context);
      case AlterAction.SetNotNull(var column, boolean notNull) ->
          ColumnChanges.setNotNull(table, column, notNull, context);
      case AlterAction.SetType type -> ColumnTypeChange.change(table, type, context);
      case AlterAction.SetExpression set -> GenerationChanges.set(table, set, context);
      case AlterAction.DropExpression drop -> GenerationChanges.drop(table, drop, context);
      case AlterAction.AddIdentity add -> IdentityChanges.add(table, add, context);
      case AlterAction.SetIdentity set -> IdentityChanges.set(table, set, context);
      case AlterAction.DropIdentity(var column, boolean ifExists) ->
          IdentityChanges.drop(table, column, ifExists, context);
      case AlterAction.AddConstraint(var constraint, boolean notValid) ->
          ConstraintChanges.add(table, constraint, notValid, context);
      case AlterAction.DropConstraint drop ->
          withoutBrokenViews(ConstraintChanges.drop(table, drop, context), table, drop, context);
      case AlterAction.AlterPrimaryKey(var columns) -> StorageKeys.convert(table, columns, context);
      case AlterAction.SetTriggerMode set -> Triggers.setMode(table, set, context);
      case AlterAction.SetRowSecurity set -> Policies.set(table, set, context);
      case AlterAction.SetViewOptions set -> Policies.set(table, set, context);
      case AlterAction.SetReplicaIdentity set -> ReplicatedTables.setIdentity(table, set, context);
      case AlterAction.ValidateConstraint(var constraint) ->
          ConstraintChanges.validate(table, last(constraint), context);
      case AlterAction.AlterConstraint alter -> ConstraintChanges.alter(table, alter, context);
      case AlterAction.RenameConstraint(var constraint, var newName) ->
          ConstraintChanges.rename(table, last(constraint), last(newName), context);
      case AlterAction.RenameTo(var newName) -> {
        context.requireFree(table.schemaId(), last(newName));
        yield context.store(table.withName(last(newName)));
      }
      case AlterAction.SetOwner(var owner) ->
          withOwner(table, context.newOwner(owner, table.owner()), context);
      case AlterAction.SetSchema(var schema) -> {
        long target = context.destination(table, last(schema)).id();
        if (target == table.schemaId()) {
          yield SchemaChange.of(context.catalog());
        }
        context.requireFree(target, table.name());
        yield SchemaChange.of(moved(table, target, context.catalog()));
      }
      case AlterAction.Declare(var declaration) ->
          TableDeclarations.alter(table, declaration, context);
      case AlterAction.Ignored _ -> SchemaChange.of(context.catalog());
      case AlterAction.SplitAt _,
          AlterAction.SetParent _,
          AlterAction.AttachPartition _,
          AlterAction.DetachPartition _,
          AlterAction.Unsplit _,
          AlterAction.SetLimits _ ->
          throw unsupported(action);
    };
  }

  /// Handles the views that relied on a dropped primary key: grouping by it lets a view select the
  /// other columns.
  private static SchemaChange withoutBrokenViews(
      SchemaChange change,
      TableDescriptor table,
      AlterAction.DropConstraint drop,
      DdlContext context) {
    CatalogSnapshot catalog = change.catalog();
    List<Definition> views = Dependents.brokenBy(catalog, table.id(), context);
    String object = "constraint " + last(drop.constraint()) + " on table " + table.name();
    if (!views.isEmpty() && !drop.cascade()) {
      throw Dependents.refusal(object, Dependents.lines(views, object));
    }
    // Removing one definition may remove or renumber others.
    while (!views.isEmpty()) {
      catalog = Dependencies.without(views.getFirst(), context.with(catalog));
      views = Dependents.brokenBy(catalog, table.id(), context);
    }
    return change.then(SchemaChange.of(catalog));
  }

  /// The sequences of the table's columns change their owner with it.
  private static SchemaChange withOwner(TableDescriptor table, Owner owner, DdlContext context) {
    CatalogSnapshot catalog = context.catalog();
    for (SequenceDescriptor sequence : context.catalog().ownedSequences(table.id())) {
      catalog = catalog.with(sequence.withOwner(owner));
    }
    return context.with(catalog).store(table.withOwner(owner));
  }

  private static void requireOfView(TableDescriptor view, AlterAction action) {
    switch (action) {
      case AlterAction.RenameColumn _,
          AlterAction.SetViewOptions _,
          AlterAction.RenameTo _,
          AlterAction.SetDefault _,
          AlterAction.SetOwner _,
          AlterAction.SetSchema _ -> {}
      case AlterAction.Declare(Declaration.Parameters(var options, boolean reset)) when !reset ->
          throw SqlException.invalidParameter(
              "unrecognized parameter \"" + options.keySet().iterator().next() + "\"");
      // A view's options restrict what may be read or written, so none may be ignored.
      case AlterAction.Declare _, AlterAction.Ignored _ ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "this form of ALTER VIEW is not supported");
      default ->
          throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE, "\"" + view.name() + "\" is not a table");
    }
  }

  /// Moves the table and the sequences of its columns to the schema.
  private static CatalogSnapshot moved(
      TableDescriptor table, long schemaId, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    TableDescriptor changed = table.withSchema(schemaId).withVersion(table.version() + 1);
    for (SequenceDescriptor sequence : catalog.ownedSequences(table.id())) {
      result = result.with(sequence.withSchema(schemaId));
    }
    return result.with(changed);
  }
}
