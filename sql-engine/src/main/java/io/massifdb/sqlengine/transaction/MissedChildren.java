package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.TransactionException.Origin;
import io.massifdb.txnlayer.TransactionRetryException;

/// A foreign key check that a mirror answers locks no parent, so a child can arrive after the
/// parent's action has run (R14). The commit of [CheckedKeys] finds such a child as an orphan,
/// unless its key has gone to another row.
final class MissedChildren {
  private MissedChildren() {}

  /// Fails a commit whose searched rows have changed, if it could not tell a missed child from one
  /// that belongs to the key's new row.
  static void ruleOut(KeyEvents keys, CatalogSnapshot catalog, Transaction transaction) {
    boolean undecided =
        catalog.tableOfForeignKey(keys.keyOid()).stream()
            .flatMap(child -> child.foreignKeys().stream())
            .filter(key -> key.oid() == keys.keyOid() && acts(key, keys.kind()))
            .flatMap(key -> catalog.table(key.referencedTableId()).stream())
            .flatMap(parent -> PartitionTree.leaves(catalog, parent).stream())
            .anyMatch(leaf -> transaction.mirrors().mayHaveReusedKey(leaf.id()));
    if (undecided) {
      throw new TransactionRetryException(
          "could not serialize access due to concurrent update", Origin.CHANGE);
    }
  }

  /// NO ACTION alone is content with any row that has the key in the end.
  private static boolean acts(ForeignKey key, KeyEvents.Kind kind) {
    return kind.removes()
        && (kind == KeyEvents.Kind.DELETED ? key.onDelete() : key.onUpdate())
            != ForeignKey.Action.NO_ACTION;
  }
}
