package io.massifdb.ddl.partition;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.GeneratedNames;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.table.ForeignKeyDefinition;
import io.massifdb.ddl.table.ParentLikeness;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Implements ATTACH and DETACH PARTITION. Rows that the change could misplace are checked, and
/// move only if the table joins another tenant group.
final class Attachments {
  private Attachments() {}

  /// Attaches a table that was just created from its parent.
  static SchemaChange ofNew(
      long parentId, TableDescriptor table, PartitionClauses.Bound bound, DdlContext context) {
    TableDescriptor parent = context.catalog().table(parentId).orElseThrow();
    requireSameLifetime(parent, table, "create", context.catalog());
    return Regrouping.ofNew(linked(parent, table, bound, context), table.id());
  }

  static SchemaChange attach(
      TableDescriptor parent, AlterAction.AttachPartition action, DdlContext context) {
    requirePartitioned(parent);
    PartitionClauses.Bound bound = action.bound();
    if (bound == null) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "syntax error at end of input");
    }
    TableDescriptor table = context.table(action.name());
    context.requireOwner(table);
    PendingDetach.requireNone(table);
    if (table.isPartition() || table.isMaterializedView()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "\""
              + table.name()
              + (table.isPartition() ? "\" is already a partition" : "\" is not a table"));
    }
    if (Each.any(PartitionTree.lineage(context.catalog(), parent), it -> it.id() == table.id())) {
      throw new SqlException(SqlState.DUPLICATE_TABLE, "circular inheritance not allowed");
    }
    requireSameLifetime(parent, table, "attach", context.catalog());
    PartitionIdentities.requireAttachable(table);
    if (!table.inheritance().equals(Inheritance.NONE)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot attach inheritance %s as partition"
              .formatted(table.inheritance().hasParents() ? "child" : "parent"));
    }
    requireNoOtherColumns(parent, table);
    ParentLikeness.require(parent, table, context);
    SchemaChange change = Regrouping.ofAttached(linked(parent, table, bound, context), table.id());
    String condition =
        PartitionConstraint.of(change.catalog(), change.catalog().table(table.id()).orElseThrow());
    if (condition != null && !ImpliedBounds.hold(table.id(), context.with(change.catalog()))) {
      change =
          change.with(
              check(
                  table,
                  "NOT (" + condition + ")",
                  holder ->
                      "partition constraint of relation \"%s\" is violated by some row"
                          .formatted(holder.name())));
    }
    return change.then(withReferences(table.id(), context.with(change.catalog())));
  }

  private static SchemaChange linked(
      TableDescriptor parent,
      TableDescriptor table,
      PartitionClauses.Bound written,
      DdlContext context) {
    PartitionScheme scheme = PartitionScheme.of(parent);
    PartitionBound bound =
        new BoundDefinition(PendingDetach.withAllBounds(parent), table.name(), context).of(written);
    SchemaChange change =
        context.store(
            parent.withPartitioning(
                parent
                    .partitioning()
                    .withPartitions(scheme.with(new Partitioning.Partition(table.id(), bound)))));
    change =
        context
            .with(change.catalog())
            .store(table.withPartitioning(table.partitioning().withParent(parent.id())));
    if (scheme.defaultPartition() != PartitionScheme.NONE) {
      TableDescriptor rest =
          context
              .catalog()
              .table(scheme.partitions().get(scheme.defaultPartition()).tableId())
              .orElseThrow();
      TableDescriptor wider = change.catalog().table(parent.id()).orElseThrow();
      if (!ImpliedBounds.holds(rest, wider, rest.id(), context)) {
        change =
            change.with(
                check(
                    rest,
                    requireNonNull(new PartitionConstraint(parent, rest).of(bound)),
                    _ ->
                        "updated partition constraint for default partition \"%s\" would be violated by some row"
                            .formatted(rest.name())));
      }
    }
    // PartitionUpkeep passes the triggers on to the table's own partitions.
    change =
        change.then(
            context
                .with(change.catalog())
                .store(
                    PartitionTriggers.synchronize(
                        change.catalog().table(table.id()).orElseThrow(),
                        TableTriggers.NONE,
                        parent,
                        false,
                        context)));
    for (IndexDescriptor index : PartitionIndexes.of(parent)) {
      change =
          change.then(
              PartitionIndexes.extend(parent, index, table.id(), context.with(change.catalog())));
    }
    return change;
  }

  private static SchemaChange.NewCheck check(
      TableDescriptor table, String violated, Function<TableDescriptor, String> message) {
    return new SchemaChange.NewCheck(
        table.id(),
        "(" + StoredText.resolved(violated) + ")",
        holder -> new SqlException(SqlState.CHECK_VIOLATION, message.apply(holder)));
  }

  /// An ancestor's foreign key replaces an equal key of the table. If there is none, the table's
  /// rows are checked.
  private static SchemaChange withReferences(long tableId, DdlContext context) {
    TableDescriptor table = context.catalog().table(tableId).orElseThrow();
    List<ForeignKey> own = new ArrayList<>(table.foreignKeys());
    SchemaChange change = SchemaChange.of(context.catalog());
    for (ForeignKey key : inheritedKeys(table, context.catalog())) {
      requireSameEnforcement(table, key);
      if (!own.removeIf(it -> isAlike(it, key))) {
        change = change.then(ForeignKeyDefinition.checked(context.catalog(), table, key));
      }
    }
    return change.then(context.store(table.withForeignKeys(own)));
  }

  /// Removes the table's own foreign keys that an ancestor also has.
  static TableDescriptor withoutRepeatedKeys(TableDescriptor table, CatalogSnapshot catalog) {
    List<ForeignKey> inherited = inheritedKeys(table, catalog);
    inherited.forEach(key -> requireSameEnforcement(table, key));
    return table.withForeignKeys(
        Each.filter(table.foreignKeys(), own -> !Each.any(inherited, it -> isAlike(own, it))));
  }

  /// A valid key of the table is as good as an inherited one that is NOT VALID.
  private static boolean isAlike(ForeignKey own, ForeignKey inherited) {
    return own.withValidated(own.validated() && inherited.validated())
        .equals(inherited.withOid(own.oid()).withName(own.name()));
  }

  private static void requireSameEnforcement(TableDescriptor table, ForeignKey inherited) {
    for (ForeignKey own : table.foreignKeys()) {
      if (own.enforced() != inherited.enforced()
          && isAlike(own.withEnforced(false), inherited.withEnforced(false))) {
        throw new SqlException(
            SqlState.INVALID_OBJECT_DEFINITION,
            "constraint \"%s\" enforceability conflicts with constraint \"%s\" on relation \"%s\""
                .formatted(inherited.name(), own.name(), table.name()));
      }
    }
  }

  private static List<ForeignKey> inheritedKeys(TableDescriptor table, CatalogSnapshot catalog) {
    return Each.filter(
        PartitionTree.foreignKeys(catalog, table), it -> !table.foreignKeys().contains(it));
  }

  static SchemaChange detach(
      TableDescriptor parent, AlterAction.DetachPartition action, DdlContext context) {
    requirePartitioned(parent);
    TableDescriptor table = context.table(action.name());
    if (table.partitioning().leavesId() == parent.id()) {
      if (action.finalizes()) {
        return SchemaChange.of(PendingDetach.finalized(table.id(), context.catalog()));
      }
      PendingDetach.requireNoneFrom(parent, context.catalog());
    }
    if (table.partitioning().parentId() != parent.id()) {
      throw new SqlException(
          SqlState.UNDEFINED_TABLE,
          "relation \"%s\" is not a partition of relation \"%s\""
              .formatted(table.name(), parent.name()));
    }
    if (action.finalizes()) {
      throw new SqlException(
              SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
              "cannot complete detaching partition \"" + table.name() + "\"")
          .withDetail("There's no pending concurrent detach.");
    }
    if (action.concurrently()
        && PartitionScheme.of(parent).defaultPartition() != PartitionScheme.NONE) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "cannot detach partitions concurrently when a default partition exists");
    }
    if (action.concurrently()) {
      PendingDetach.requireNoneFrom(parent, context.catalog());
    }
    TableDescriptor alone =
        PartitionTriggers.detached(table, parent)
            .withPartitioning(table.partitioning().withParent(0));
    for (ForeignKey key : inheritedKeys(table, context.catalog())) {
      String name =
          alone.hasConstraint(key.name())
              ? GeneratedNames.choose(table.name(), List.of(), "fkey", alone::hasConstraint)
              : key.name();
      alone = alone.withForeignKey(key.withOid(context.newId().getAsLong()).withName(name));
    }
    CatalogSnapshot catalog =
        context.with(PartitionUpkeep.unlinked(table, context.catalog())).store(alone).catalog();
    SchemaChange change = SchemaChange.of(catalog);
    for (TableDescriptor ancestor : PartitionTree.ancestors(context.catalog(), table)) {
      for (TableDescriptor child : catalog.referencing(ancestor.id())) {
        for (ForeignKey key :
            Each.filter(
                child.foreignKeys(),
                it -> it.enforced() && it.referencedTableId() == ancestor.id())) {
          SchemaChange.NewCheck check =
              ForeignKeyDefinition.checked(catalog, child, key).checks().getFirst();
          change =
              change.with(
                  new SchemaChange.NewCheck(
                      child.id(),
                      check.violated(),
                      _ ->
                          new SqlException(
                              SqlState.FOREIGN_KEY_VIOLATION,
                              "removing partition \"%s\" violates foreign key constraint \"%s\""
                                  .formatted(table.name(), key.name()))));
        }
      }
    }
    return change;
  }

  private static void requirePartitioned(TableDescriptor table) {
    if (!table.isPartitioned()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "table \"" + table.name() + "\" is not partitioned");
    }
  }

  private static void requireSameLifetime(
      TableDescriptor parent, TableDescriptor table, String verb, CatalogSnapshot catalog) {
    String own = lifetime(table, catalog);
    if (!own.equals(lifetime(parent, catalog))) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot %s a %s relation as partition of %s relation \"%s\""
              .formatted(verb, own, lifetime(parent, catalog), parent.name()));
    }
  }

  private static String lifetime(TableDescriptor table, CatalogSnapshot catalog) {
    return CatalogNames.isTemporary(catalog.schema(table.schemaId()).orElseThrow().name())
        ? "temporary"
        : "permanent";
  }

  private static void requireNoOtherColumns(TableDescriptor parent, TableDescriptor table) {
    for (ColumnDescriptor column : table.visibleColumns()) {
      if (parent.column(column.name()).filter(it -> !it.hidden()).isEmpty()) {
        throw new SqlException(
                SqlState.DATATYPE_MISMATCH,
                "table \"%s\" contains column \"%s\" not found in parent \"%s\""
                    .formatted(table.name(), column.name(), parent.name()))
            .withDetail("The new partition may contain only the columns present in parent.");
      }
    }
  }
}
