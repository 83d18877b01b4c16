package io.massifdb.ddl.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.table.NotNullConstraints;
import io.massifdb.ddl.table.ParentLikeness;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Only;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Runs after every DDL statement. It gives partitions the indexes, checks and row triggers that
/// their parent has gained, removes those that it has lost, and refuses changes that would make a
/// tree inconsistent.
public final class PartitionUpkeep {
  private PartitionUpkeep() {}

  /// @param context the context before the change
  public static SchemaChange propagate(
      SchemaChange given, Statement statement, DdlContext context) {
    List<TableDescriptor> changed = given.catalog().tablesChangedSince(context.catalog());
    changed.forEach(it -> requireInheritedColumns(it, given.catalog()));
    List<TableDescriptor> tables =
        Each.filter(changed, it -> it.isPartitioned() || it.isPartition());
    if (tables.isEmpty()) {
      return given;
    }
    if (statement instanceof Ddl.CreateIndex create
        && create.concurrently()
        && tables.getFirst().isPartitioned()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot create index on partitioned table \""
              + tables.getFirst().name()
              + "\" concurrently");
    }
    boolean only =
        (statement instanceof Ddl.CreateIndex create && create.table() instanceof Only)
            || (statement instanceof Ddl.Alter alter && alter.name() instanceof Only);
    SchemaChange change = given;
    for (TableDescriptor found : Each.filter(tables, TableDescriptor::isPartitioned)) {
      TableDescriptor table = change.catalog().table(found.id()).orElseThrow();
      TableDescriptor old = context.catalog().table(table.id()).orElse(table);
      change = change.then(follow(old, table, only, context.with(change.catalog())));
    }
    CatalogSnapshot after = change.catalog();
    for (TableDescriptor table : after.tablesChangedSince(context.catalog())) {
      requireSound(table, context.catalog().table(table.id()).orElse(table), after);
    }
    return withoutRowWork(change);
  }

  /// CASCADE drops a generated column with a function that it calls, which its parent's need not.
  private static void requireInheritedColumns(TableDescriptor table, CatalogSnapshot catalog) {
    for (TableDescriptor parent : InheritanceTree.parents(catalog, table)) {
      for (ColumnDescriptor column : parent.visibleColumns()) {
        if (InheritanceTree.column(table, column.name()).isEmpty()) {
          throw new SqlException(
              SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
              "cannot drop inherited column \"%s\" of relation \"%s\""
                  .formatted(column.name(), table.name()));
        }
      }
    }
  }

  /// Whether the change concerns several tables of a tree, which must succeed or fail together.
  public static boolean spansTree(CatalogSnapshot before, CatalogSnapshot after) {
    List<TableDescriptor> changed = after.tablesChangedSince(before);
    return Each.any(
        changed,
        it -> it.isPartitioned() || (changed.size() > 1 && it.inheritance().hasChildren()));
  }

  /// Removes the table from its parent's list of partitions.
  public static CatalogSnapshot unlinked(TableDescriptor table, CatalogSnapshot catalog) {
    TableDescriptor parent = PartitionTree.bounding(catalog, table);
    return parent == null
        ? catalog
        : catalog.with(
            parent
                .withPartitioning(
                    table.partitioning().isDetachPending()
                        ? parent.partitioning().withLeaving(null)
                        : parent.partitioning().withoutPartition(table.id()))
                .withVersion(parent.version() + 1));
  }

  private static SchemaChange follow(
      TableDescriptor old, TableDescriptor table, boolean only, DdlContext context) {
    SchemaChange change = SchemaChange.of(context.catalog());
    for (IndexDescriptor index : PartitionIndexes.of(old)) {
      if (!has(table, index.oid())) {
        change =
            change.then(
                SchemaChange.of(
                    PartitionIndexes.withoutParts(
                        table, index.oid(), context.with(change.catalog()))));
      }
    }
    for (IndexDescriptor index : PartitionIndexes.of(table)) {
      if (!has(old, index.oid()) && !only) {
        if (index.excludes()) {
          PartitionIndexes.requireKeyColumns(table, index);
        }
        change = change.then(PartitionIndexes.extend(table, index, context.with(change.catalog())));
      }
    }
    if (old.checks().equals(table.checks())
        && old.columns().equals(table.columns())
        && old.triggers().equals(table.triggers())
        && old.foreignKeys().containsAll(table.foreignKeys())) {
      return change;
    }
    for (TableDescriptor below :
        PartitionTree.subtree(change.catalog(), table).stream().skip(1).toList()) {
      TableDescriptor constrained =
          withConstraints(below, old, table, only, context.with(change.catalog()));
      if (only && !constrained.equals(below)) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION, "constraint must be added to child tables too");
      }
      TableDescriptor followed =
          PartitionTriggers.synchronize(constrained, old.triggers(), table, only, context);
      if (!old.foreignKeys().containsAll(table.foreignKeys())) {
        followed = Attachments.withoutRepeatedKeys(followed, change.catalog());
      }
      if (!followed.equals(below)) {
        change = change.then(context.with(change.catalog()).store(followed));
      }
    }
    return change;
  }

  private static boolean has(TableDescriptor table, long indexOid) {
    return Each.any(table.allIndexes(), it -> it.oid() == indexOid);
  }

  /// Copies an ancestor's checks and NOT NULL constraints. The ancestor's validation already reads
  /// the rows of all leaves.
  ///
  /// @param only whether the partitions keep the checks that the ancestor has lost
  private static TableDescriptor withConstraints(
      TableDescriptor table,
      TableDescriptor old,
      TableDescriptor ancestor,
      boolean only,
      DdlContext context) {
    Map<String, CheckConstraint> checks = new LinkedHashMap<>();
    table.checks().forEach(it -> checks.put(it.name(), it));
    old.checks().stream()
        .filter(it -> !only && !ancestor.hasConstraint(it.name()))
        .forEach(it -> checks.remove(it.name()));
    for (CheckConstraint check : ancestor.checks()) {
      String text = PartitionTree.text(ancestor, check.expressionSql(), table);
      CheckConstraint present = checks.get(check.name());
      if (present == null
          ? table.hasConstraint(check.name())
          : !old.hasConstraint(check.name())
              && !ParentLikeness.isSameCheck(ancestor, check, table, present, context)) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT,
            "constraint \"%s\" for relation \"%s\" already exists"
                .formatted(check.name(), table.name()));
      }
      if (present != null) {
        ParentLikeness.requireAsEnforced(check, table, present);
      }
      checks.put(
          check.name(),
          new CheckConstraint(
              check.name(),
              text,
              StoredText.ownColumns(text),
              check.validated() || (present != null && present.validated()),
              check.enforced() || (present != null && present.enforced()),
              /* noInherit= */ false));
    }
    return NotNullConstraints.inherited(
        table.withChecks(List.copyOf(checks.values())), old, ancestor, context);
  }

  private static void requireSound(
      TableDescriptor table, TableDescriptor old, CatalogSnapshot catalog) {
    if (table.isPartitioned()) {
      PendingDetach.requireBoundKept(old, table, catalog);
      if (Each.any(table.checks(), CheckConstraint::noInherit)) {
        throw new SqlException(
            SqlState.INVALID_TABLE_DEFINITION,
            "cannot add NO INHERIT constraint to partitioned table \"" + table.name() + "\"");
      }
      if (Each.any(
          table.partitioning().keyColumnIds(), id -> !table.column(id).state().isPublic())) {
        throw new SqlException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot drop what the partition key of relation \"" + table.name() + "\" depends on");
      }
      PartitionIndexes.of(table).stream()
          .filter(it -> it.unique() || it.constraint())
          .forEach(it -> PartitionIndexes.requireKeyColumns(table, it));
    }
    NotNullConstraints.requireInheritable(table, catalog);
    TableDescriptor parent = PartitionTree.parent(catalog, table);
    PartitionTriggers.requireSound(table, old, parent);
    for (IndexDescriptor index : old.allIndexes()) {
      long whole = PartitionTree.parentIndex(old, index);
      if (parent != null && has(parent, whole) && !has(table, index.oid())) {
        String name =
            parent.allIndexes().stream()
                .filter(it -> it.oid() == whole)
                .findFirst()
                .orElseThrow()
                .name();
        throw new SqlException(
                SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                "cannot drop index %s because index %s requires it".formatted(index.name(), name))
            .withHint("You can drop index " + name + " instead.");
      }
    }
  }

  /// Drops the backfills and rewrites of partitioned tables, which have no rows of their own.
  private static SchemaChange withoutRowWork(SchemaChange change) {
    Predicate<Long> stores =
        id -> change.catalog().table(id).filter(TableDescriptor::isPartitioned).isEmpty();
    return new SchemaChange(
        change.catalog(),
        Each.filter(
            change.effects(),
            effect ->
                switch (effect) {
                  case SchemaChange.NewDefault it -> stores.test(it.tableId());
                  case SchemaChange.NewValue it -> stores.test(it.tableId());
                  case SchemaChange.Rewrite it -> stores.test(it.old().id());
                  default -> true;
                }));
  }
}
