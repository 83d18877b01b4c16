package io.massifdb.ddl.partition;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Gives each partition a clone of each row trigger of its parent, under the same name.
final class PartitionTriggers {
  private PartitionTriggers() {}

  /// Updates a partition's clones after an ancestor's row triggers have changed.
  ///
  /// @param old the ancestor's triggers before the change
  /// @param only whether the clones keep their mode
  static TableDescriptor synchronize(
      TableDescriptor table,
      TableTriggers old,
      TableDescriptor ancestor,
      boolean only,
      DdlContext context) {
    TableTriggers triggers =
        table
            .triggers()
            .without(own ->
                old.named(own.name())
                    .filter(it -> it.forEachRow() && !ancestor.triggers().has(it.oid()))
                    .isPresent());
    for (Trigger trigger : Each.filter(ancestor.triggers().list(), Trigger::forEachRow)) {
      Trigger before =
          old.list().stream().filter(it -> it.oid() == trigger.oid()).findFirst().orElse(null);
      if (trigger.equals(before)) {
        continue;
      }
      Trigger clone = before == null ? null : triggers.named(before.name()).orElse(null);
      if (triggers.named(trigger.name()).filter(it -> !it.equals(clone)).isPresent()) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT,
            "trigger \"%s\" for relation \"%s\" already exists"
                .formatted(trigger.name(), table.name()));
      }
      Trigger made =
          clone(
              trigger, clone == null ? context.newId().getAsLong() : clone.oid(), ancestor, table);
      boolean keepsMode = before != null && (only || before.mode() == trigger.mode());
      triggers =
          triggers.with(
              clone == null
                  ? made
                  : made.withComment(clone.comment())
                      .withMode(keepsMode ? clone.mode() : trigger.mode()));
    }
    return table.withTriggers(triggers);
  }

  /// Passes ENABLE or DISABLE TRIGGER ALL on to the foreign keys of the partitions, if it has taken
  /// effect for the table.
  static SchemaChange switchKeys(long tableId, Trigger.Mode mode, DdlContext context) {
    TableDescriptor table = context.catalog().table(tableId).orElseThrow();
    boolean disables = mode == Trigger.Mode.DISABLED;
    SchemaChange change = SchemaChange.of(context.catalog());
    if (table.triggers().foreignKeysDisabled() != disables || !context.rights().isUnrestricted()) {
      return change;
    }
    for (TableDescriptor below : PartitionTree.subtree(context.catalog(), table)) {
      TableTriggers switched = new TableTriggers(below.triggers().list(), disables);
      if (!switched.equals(below.triggers())) {
        change = change.then(context.with(change.catalog()).store(below.withTriggers(switched)));
      }
    }
    return change;
  }

  /// Removes the clones of the parent's triggers.
  static TableDescriptor detached(TableDescriptor table, TableDescriptor parent) {
    return table.withTriggers(
        table.triggers().without(it -> PartitionTree.original(parent, it).isPresent()));
  }

  private static Trigger clone(
      Trigger trigger, long oid, TableDescriptor from, TableDescriptor to) {
    String condition = trigger.conditionSql();
    return new Trigger(
        oid,
        trigger.name(),
        trigger.time(),
        trigger.events(),
        true,
        PartitionTree.columnIds(from, trigger.columnIds(), to),
        condition == null ? null : StoredText.replace(condition, it -> moved(it, from, to)),
        trigger.action(),
        "",
        "",
        trigger.constraint(),
        trigger.mode(),
        null,
        trigger.byGrantee());
  }

  private static boolean doesTheSame(Trigger one, Trigger other) {
    return one.time() == other.time()
        && one.forEachRow() == other.forEachRow()
        && one.events().equals(other.events())
        && one.action().equals(other.action());
  }

  private static String moved(String reference, TableDescriptor from, TableDescriptor to) {
    if (reference.equals(StoredText.relation(from.id()))) {
      return StoredText.relation(to.id());
    }
    int column = StoredText.columnId(reference);
    return column != 0 && reference.equals(StoredText.column(from.id(), column))
        ? StoredText.column(to.id(), PartitionTree.columnIds(from, List.of(column), to).getFirst())
        : reference;
  }

  /// @param parent null unless the table is a partition
  static void requireSound(
      TableDescriptor table, TableDescriptor old, @Nullable TableDescriptor parent) {
    for (Trigger trigger : table.triggers().list()) {
      if (trigger.forEachRow()
          && trigger.hasTransitionTables()
          && (parent != null || table.isPartitioned())) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            table.isPartitioned()
                ? "\"" + table.name() + "\" is a partitioned table"
                : "ROW triggers with transition tables are not supported on partitions");
      }
    }
    for (Trigger trigger : table.triggers().list()) {
      if (parent != null
          && PartitionTree.original(parent, trigger)
              .filter(it -> !doesTheSame(trigger, clone(it, trigger.oid(), parent, table)))
              .isPresent()) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT,
            "trigger \"%s\" for relation \"%s\" is an internal or a child trigger"
                .formatted(trigger.name(), table.name()));
      }
    }
    for (Trigger trigger : old.triggers().list()) {
      if (parent != null
          && PartitionTree.original(parent, trigger).isPresent()
          && table.triggers().named(trigger.name()).isEmpty()) {
        throw table.triggers().has(trigger.oid())
            ? new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "cannot rename trigger \"%s\" on table \"%s\""
                    .formatted(trigger.name(), table.name()))
            : new SqlException(
                    SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                    "cannot drop trigger %1$s on table %2$s because trigger %1$s on table %3$s requires it"
                        .formatted(trigger.name(), table.name(), parent.name()))
                .withHint(
                    "You can drop trigger %s on table %s instead."
                        .formatted(trigger.name(), parent.name()));
      }
    }
  }
}
