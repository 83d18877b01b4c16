package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.LiveObjects;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/// Gives existing tables the foreign keys back that DROP ... CASCADE took from them. Dropping a
/// partition also removes the keys that refer to its ancestors.
final class ReturningKeys {
  private final JobTransaction transaction;
  private final Statement statement;
  private final Selection selection;
  private final IdMap ids;
  private final CatalogSnapshot then;
  private final List<Returned> returned = new ArrayList<>();
  private final Map<Long, String> obstacles = new TreeMap<>();
  private final List<String> remarks = new ArrayList<>();

  private record Returned(long tableId, ForeignKey key, long formerOid) {}

  ReturningKeys(
      JobTransaction transaction,
      Statement statement,
      Selection selection,
      IdMap ids,
      CatalogSnapshot then) {
    this.transaction = transaction;
    this.statement = statement;
    this.selection = selection;
    this.ids = ids;
    this.then = then;
  }

  /// By the former oid of a key that stays lost although its table exists, the reason.
  Map<Long, String> obstacles() {
    return obstacles;
  }

  /// Warnings about the keys that came back NOT VALID.
  List<String> remarks() {
    return remarks;
  }

  /// Call it when all restored rows are in their places.
  void run() {
    SortedSet<Long> referenced = new TreeSet<>();
    for (TableDescriptor copy : selection.storedTables()) {
      PartitionTree.lineage(then, then.table(copy.id()).orElseThrow())
          .forEach(it -> referenced.add(it.id()));
    }
    change(before -> withKeysTo(referenced, before));
    returned.forEach(this::validate);
  }

  private void change(UnaryOperator<CatalogSnapshot> change) {
    transaction.change(statement, _ -> List.of(), change);
  }

  private CatalogSnapshot withKeysTo(SortedSet<Long> referenced, CatalogSnapshot before) {
    returned.clear();
    obstacles.clear();
    CatalogSnapshot catalog = before;
    for (long id : referenced) {
      for (TableDescriptor old : Each.filter(then.referencing(id), it -> !isCopied(it.id()))) {
        for (ForeignKey key : Each.filter(old.foreignKeys(), it -> it.referencedTableId() == id)) {
          catalog = withKey(old, key, catalog);
        }
      }
    }
    return catalog;
  }

  private boolean isCopied(long tableId) {
    return selection.chosen().table(tableId).isPresent();
  }

  private CatalogSnapshot withKey(TableDescriptor old, ForeignKey key, CatalogSnapshot catalog) {
    TableDescriptor oldParent = then.table(key.referencedTableId()).orElseThrow();
    TableDescriptor table = LiveObjects.table(old, then, ids, catalog).orElse(null);
    TableDescriptor parent =
        catalog
            .table(isCopied(oldParent.id()) ? ids.id(oldParent.id()) : oldParent.id())
            .orElse(null);
    if (table == null || Each.any(table.foreignKeys(), it -> it.oid() == key.oid())) {
      return catalog;
    }
    if (parent == null) {
      obstacles.put(key.oid(), "the table that it refers to is not restored");
      return catalog;
    }
    Map<Integer, Integer> own = LiveObjects.columnIds(key.columnIds(), old, table, ids);
    Map<Integer, Integer> theirs =
        LiveObjects.columnIds(key.referencedColumnIds(), oldParent, parent, ids);
    ForeignKey bound =
        key.withColumns(id -> own.getOrDefault(id, 0), id -> theirs.getOrDefault(id, 0))
            .withReferencedTable(parent.id());
    Rights user = transaction.context().rights();
    String obstacle;
    if (bound.columnIds().contains(0) || bound.indexIn(parent).isEmpty()) {
      obstacle = "its columns, or the key that it refers to, have changed since";
    } else if (!user.ownsRelation(table)) {
      obstacle = "only the owner of its table may add it";
    } else if (!isCopied(oldParent.id())
        && !Each.all(
            bound.referencedColumnIds(), id -> user.mayOnColumn("references", parent, id))) {
      obstacle = "it needs the REFERENCES privilege";
    } else if (table.hasConstraint(key.name())) {
      obstacle = "its table has another constraint of that name";
    } else {
      ForeignKey added = bound.withOid(transaction.context().newId().getAsLong());
      returned.add(new Returned(table.id(), added, key.oid()));
      ObjectComments.Target target = ObjectComments.Target.named("constraint", key.name());
      return catalog.with(
          table
              .withForeignKey(added)
              .withComments(table.comments().with(target, old.comments().on(target).orElse(null)))
              .withVersion(table.version() + 1));
    }
    obstacles.put(key.oid(), obstacle);
    return catalog;
  }

  /// Rows that were written while the key was gone must not keep the table from coming back.
  private void validate(Returned added) {
    ForeignKey key = added.key();
    CatalogSnapshot present = transaction.context().catalog();
    TableDescriptor holder = present.table(added.tableId()).orElseThrow();
    if (!key.validated() || transaction.violation(holder, key) == null) {
      return;
    }
    // PostgreSQL 15 could not load the dump of a partitioned table whose key is NOT VALID.
    boolean stays = !holder.isPartitioned();
    String reason = "rows of its table violate it";
    if (stays) {
      remarks.add(Selection.describe(holder, key, present) + " is NOT VALID: " + reason);
    } else {
      obstacles.put(added.formerOid(), reason);
    }
    change(catalog -> {
      TableDescriptor table = catalog.table(added.tableId()).orElseThrow();
      return catalog.with(
          stays
              ? table.withForeignKey(key.withValidated(false))
              : table.withForeignKeys(
                  Each.filter(table.foreignKeys(), it -> it.oid() != key.oid())));
    });
  }
}
