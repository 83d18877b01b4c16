package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.LostForeignKeys;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.cluster.job.JobRun;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Publishes restored tables in the session's transaction, because they touch tables that are in
/// use: it locks those, and validates the foreign keys between old and present rows.
final class SessionPublishing {
  private final JobTransaction transaction;
  private final Statement statement;
  private final Selection selection;
  private final IdMap ids;
  private final List<String> remarks = new ArrayList<>();

  /// The keys that existing tables get back, with this cluster's ids.
  private final List<LostForeignKeys.Lost> incoming = new ArrayList<>();

  SessionPublishing(
      JobTransaction transaction, Statement statement, Selection selection, IdMap ids) {
    this.transaction = transaction;
    this.statement = statement;
    this.selection = selection;
    this.ids = ids;
  }

  /// Warnings about the foreign keys of existing tables.
  List<String> remarks() {
    return remarks;
  }

  /// @param refills the truncated tables whose rows `work` inserts
  /// @param work runs when the restored tables are in the catalog, and before any validation
  void run(JobRun run, Publishing publishing, List<Refill> refills, Runnable work) {
    try {
      commit(run, publishing, refills, work);
    } catch (SqlException e) {
      throw e.state().equals(SqlState.UNIQUE_VIOLATION) && !refills.isEmpty()
          ? e.withHint(
              "A new row has the key of an old one, or the rows are back already. "
                  + TableRestore.BESIDE)
          : e;
    }
  }

  private void commit(JobRun run, Publishing publishing, List<Refill> refills, Runnable work) {
    transaction.commit(writer -> {
      transaction.change(
          statement,
          before -> refills.stream().flatMap(it -> it.lockedTables(before).stream()).toList(),
          before -> restored(publishing, before, refills));
      CatalogSnapshot restored = transaction.context().catalog();
      work.run();
      validateOutgoing(refills);
      incoming.forEach(this::validateIncoming);
      publishing.complete(restored, writer, run);
    });
  }

  private CatalogSnapshot restored(
      Publishing publishing, CatalogSnapshot before, List<Refill> refills) {
    remarks.clear();
    incoming.clear();
    DdlContext context = transaction.context();
    CatalogSnapshot after = publishing.addedTo(before).catalog();
    new RestoreRights(context.rights()).requireFor(after, refills);
    if (selection.request().fromHistory()) {
      for (LostForeignKeys.Lost lost : LostForeignKeys.of(selection)) {
        after = withKey(lost, after, context);
      }
    }
    return after;
  }

  private CatalogSnapshot withKey(
      LostForeignKeys.Lost lost, CatalogSnapshot catalog, DdlContext context) {
    if (catalog.table(lost.key().referencedTableId()).isPresent()
        && catalog
            .table(lost.table().id())
            .filter(it -> it.hasConstraint(lost.key().name()))
            .isPresent()
        && selection.chosen().table(lost.key().referencedTableId()).isPresent()) {
      return catalog; // it still refers to the original, beside which the copy stands
    }
    LostForeignKeys.Lost bound =
        lost.boundTo(selection, ids, catalog, context.newId().getAsLong()).orElse(null);
    String reason;
    if (bound == null
        || selection.request().table() != null
        || selection.request().database() != null) {
      reason = "its table is not restored";
    } else if (!context.rights().ownsRelation(bound.table())) {
      reason = "only the owner of its table may add it";
    } else if (bound.table().hasConstraint(bound.key().name())) {
      reason = "its table has another constraint of that name";
    } else {
      incoming.add(bound);
      return catalog.with(
          bound.table().withForeignKey(bound.key()).withVersion(bound.table().version() + 1));
    }
    remarks.add(lost.describe(selection.source()) + " is left out: " + reason);
    return catalog;
  }

  private void validateOutgoing(List<Refill> refills) {
    CatalogSnapshot catalog = transaction.context().catalog();
    Set<Long> live = Set.copyOf(selection.request().live().values());
    for (TableDescriptor old : selection.storedTables()) {
      TableDescriptor table = catalog.table(ids.id(old.id())).orElseThrow();
      validate(
          table,
          Each.filter(table.foreignKeys(), it -> live.contains(it.referencedTableId())),
          "Restore both tables, or use WITH skip_missing_foreign_keys.");
    }
    for (Refill refill : refills) {
      TableDescriptor table = refill.present(catalog);
      validate(
          table,
          PartitionTree.foreignKeys(catalog, table),
          "Restore both tables, or this one beside itself WITH new_table_name and"
              + " skip_missing_foreign_keys.");
    }
  }

  private void validate(TableDescriptor table, List<ForeignKey> keys, String hint) {
    for (ForeignKey key : Each.filter(keys, ForeignKey::validated)) {
      SqlException violation = transaction.violation(table, key);
      if (violation != null) {
        throw violation.withHint(hint);
      }
    }
  }

  /// Rows that were written while the key was gone must not keep the table from coming back.
  private void validateIncoming(LostForeignKeys.Lost added) {
    ForeignKey key = added.key();
    long tableId = added.table().id();
    if (!key.validated()
        || transaction.violation(transaction.context().catalog().table(tableId).orElseThrow(), key)
            == null) {
      return;
    }
    // A partitioned table cannot have a key that is NOT VALID.
    boolean stays = !added.table().isPartitioned();
    remarks.add(
        added.describe(transaction.context().catalog())
            + (stays ? " is NOT VALID" : " is left out")
            + ": rows of its table violate it");
    transaction.change(
        statement,
        _ -> List.of(),
        catalog -> {
          TableDescriptor table = catalog.table(tableId).orElseThrow();
          return catalog.with(
              stays
                  ? table.withForeignKey(key.withValidated(false))
                  : table.withForeignKeys(
                      Each.filter(table.foreignKeys(), it -> it.oid() != key.oid())));
        });
  }
}
