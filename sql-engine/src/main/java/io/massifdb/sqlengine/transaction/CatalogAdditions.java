package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.List;
import java.util.Objects;

/// Decides whether a transaction can move to a newer catalog and yet keep its snapshot of the rows.
/// It can if the newer descriptors are also true of the older rows.
///
/// @param databaseId the transaction's database; it reads no rows of the others
record CatalogAdditions(CatalogSnapshot used, CatalogSnapshot newest, long databaseId) {
  boolean fitSnapshotOf(Transaction transaction) {
    List<DescriptorChange> changes = newest.changesSince(used);
    return Each.all(changes, this::keepsOldTable)
        && Each.all(changes, change -> addsNoRows(change, transaction));
  }

  /// A table that takes the name of another would hide the rows that the snapshot has under it.
  private boolean keepsOldTable(DescriptorChange change) {
    return !(change.before() instanceof TableDescriptor old)
        || old.databaseId() != databaseId
        || (change.after() instanceof TableDescriptor table
            && old.name().equals(table.name())
            && old.schemaId() == table.schemaId()
            && Objects.equals(old.viewSql(), table.viewSql())
            && describesRowsOf(old, table));
  }

  private boolean addsNoRows(DescriptorChange change, Transaction transaction) {
    return change.before() != null
        || !(change.after() instanceof TableDescriptor table)
        || table.databaseId() != databaseId
        || table.isView()
        || isEmptyFor(transaction, table);
  }

  /// A new index lacks the entries of the snapshot, and a new constraint, on which plans rely, need
  /// not hold there.
  private static boolean describesRowsOf(TableDescriptor old, TableDescriptor table) {
    List<ColumnDescriptor> columns = table.columns();
    int known = old.columns().size();
    return old.primary().equals(table.primary())
        && old.indexes().equals(table.indexes())
        && old.checks().equals(table.checks())
        && old.foreignKeys().equals(table.foreignKeys())
        && old.readsLocally() == table.readsLocally()
        && old.partitioning().routesAs(table.partitioning())
        && columns.size() >= known
        && columns.subList(0, known).equals(old.columns())
        && Each.all(columns.subList(known, columns.size()), CatalogAdditions::hasValueInOldRows);
  }

  private static boolean hasValueInOldRows(ColumnDescriptor column) {
    return column.state().isPublic() && (column.nullable() || column.missing() != null);
  }

  /// A bulk load writes its rows before its transaction commits, so the snapshot may hold some of
  /// them.
  private boolean isEmptyFor(Transaction transaction, TableDescriptor table) {
    TableLayout layout =
        TableLayout.of(table, newest.schema(table.schemaId()).orElseThrow().name());
    return isEmpty(transaction, layout.primary())
        && Each.all(layout.indexes(), index -> isEmpty(transaction, index));
  }

  private static boolean isEmpty(Transaction transaction, IndexLayout index) {
    return transaction
        .reads()
        .withoutValidation(() -> {
          try (ScanCursor cursor =
              transaction.reads().scan(ScanSpec.all(index.span()).withLimit(1))) {
            return cursor.next(1) == null;
          }
        });
  }
}
