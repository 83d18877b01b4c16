package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.Restoration;
import io.massifdb.backup.restore.catalog.ReturningPolicies;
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

  SessionPublishing(
      JobTransaction transaction, Statement statement, Selection selection, IdMap ids) {
    this.transaction = transaction;
    this.statement = statement;
    this.selection = selection;
    this.ids = ids;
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

  /// Returns the warnings. It is for the work of [#run].
  List<String> giveBack(ReturningPolicies policies) {
    List<String> remarks = new ArrayList<>();
    if (!policies.lost().isEmpty()) {
      transaction.change(
          statement,
          _ -> List.of(),
          before -> {
            Restoration result = policies.applyTo(before, transaction.context());
            remarks.clear();
            remarks.addAll(result.remarks());
            return result.catalog();
          });
    }
    return remarks;
  }

  private void commit(JobRun run, Publishing publishing, List<Refill> refills, Runnable work) {
    transaction.commit(writer -> {
      transaction.change(
          statement,
          before -> refills.stream().flatMap(it -> it.lockedTables(before).stream()).toList(),
          before -> restored(publishing, before, refills));
      work.run();
      validateOutgoing(refills);
      publishing.complete(
          transaction.context().catalog(), Each.map(refills, it -> it.old().id()), writer, run);
    });
  }

  private CatalogSnapshot restored(
      Publishing publishing, CatalogSnapshot before, List<Refill> refills) {
    DdlContext context = transaction.context();
    CatalogSnapshot after = publishing.addedTo(before).catalog();
    new RestoreRights(context.rights()).requireFor(after, refills);
    return after;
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
}
