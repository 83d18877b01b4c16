package io.massifdb.ddl.trigger;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.TriggerChange;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE, ALTER and DROP TRIGGER, COMMENT ON TRIGGER, and ENABLE and DISABLE of ALTER TABLE.
public final class Triggers {
  private Triggers() {}

  public static SchemaChange define(TriggerChange change, DdlContext context) {
    return switch (change) {
      case TriggerChange.Create create -> TriggerDefinition.create(create, context);
      case TriggerChange.Rename rename -> rename(rename, context);
      case TriggerChange.Drop drop -> drop(drop, context);
    };
  }

  private static SchemaChange rename(TriggerChange.Rename rename, DdlContext context) {
    TableDescriptor table = table(rename.table(), context);
    context.requireOwner(table);
    Trigger trigger = existing(table, rename.name());
    if (!rename.newName().equals(rename.name())
        && table.triggers().named(rename.newName()).isPresent()) {
      throw duplicate(table, rename.newName());
    }
    return store(table, trigger.withName(rename.newName()), context);
  }

  private static SchemaChange drop(TriggerChange.Drop drop, DdlContext context) {
    String written = String.join(".", drop.table().names);
    if (drop.ifExists() && context.findRelation(drop.table()).isEmpty()) {
      return SchemaChange.nothing(
          context.catalog(), "00000", "relation \"" + written + "\" does not exist, skipping");
    }
    TableDescriptor table = table(drop.table(), context);
    if (drop.ifExists() && table.triggers().named(drop.name()).isEmpty()) {
      return SchemaChange.nothing(
          context.catalog(),
          "00000",
          "trigger \"%s\" for relation \"%s\" does not exist, skipping"
              .formatted(drop.name(), written));
    }
    Trigger trigger = existing(table, drop.name());
    context.requireOwner(table);
    return without(table, trigger, context);
  }

  public static SchemaChange without(TableDescriptor table, Trigger trigger, DdlContext context) {
    return context.store(
        table.withTriggers(table.triggers().without(it -> it.oid() == trigger.oid())));
  }

  /// @param name the table's name followed by the trigger's
  public static SchemaChange comment(
      SqlIdentifier name, @Nullable String text, DdlContext context) {
    if (name.isSimple()) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "must specify relation and object name");
    }
    TableDescriptor table = table(name.skipLast(1), context);
    Trigger trigger = existing(table, last(name));
    context.requireOwner(table);
    return store(table, trigger.withComment(text), context);
  }

  /// Implements ENABLE and DISABLE TRIGGER.
  public static SchemaChange setMode(
      TableDescriptor table, AlterAction.SetTriggerMode set, DdlContext context) {
    TableTriggers before = table.triggers();
    String name = set.name();
    if (name != null) {
      return store(table, existing(table, name).withMode(set.mode()), context);
    }
    boolean disables = set.mode() == Trigger.Mode.DISABLED;
    boolean hasKeys =
        Each.any(
            PartitionTree.lineage(context.catalog(), table),
            it -> !it.foreignKeys().isEmpty() || !context.catalog().referencing(it.id()).isEmpty());
    if (set.foreignKeys() && hasKeys && !context.rights().isUnrestricted()) {
      throw new SqlException(
              SqlState.INSUFFICIENT_PRIVILEGE,
              "permission denied: only a superuser can turn the foreign keys of \"%s\" on or off"
                  .formatted(table.name()))
          .withHint("TRIGGER USER leaves the foreign keys as they are.");
    }
    boolean switches = set.foreignKeys() && (hasKeys || !disables);
    TableTriggers after =
        new TableTriggers(
            Each.map(before.list(), it -> it.withMode(set.mode())),
            switches ? disables : before.foreignKeysDisabled(),
            switches ? List.of() : before.laterKeys());
    return after.equals(before)
        ? SchemaChange.of(context.catalog())
        : context.store(table.withTriggers(after));
  }

  static TableDescriptor table(SqlIdentifier name, DdlContext context) {
    if (context.existing(name) instanceof TableDescriptor table && !table.isMaterializedView()) {
      return table;
    }
    throw new SqlException(
        SqlState.WRONG_OBJECT_TYPE, "relation \"" + last(name) + "\" cannot have triggers");
  }

  private static Trigger existing(TableDescriptor table, String name) {
    return table
        .triggers()
        .named(name)
        .orElseThrow(() -> new SqlException(SqlState.UNDEFINED_OBJECT, undefined(table, name)));
  }

  private static String undefined(TableDescriptor table, String name) {
    return "trigger \"%s\" for table \"%s\" does not exist".formatted(name, table.name());
  }

  static SqlException duplicate(TableDescriptor table, String name) {
    return new SqlException(
        SqlState.DUPLICATE_OBJECT,
        "trigger \"%s\" for relation \"%s\" already exists".formatted(name, table.name()));
  }

  static SchemaChange store(TableDescriptor table, Trigger trigger, DdlContext context) {
    return context.store(table.withTriggers(table.triggers().with(trigger)));
  }
}
