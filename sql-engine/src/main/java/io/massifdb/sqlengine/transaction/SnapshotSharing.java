package io.massifdb.sqlengine.transaction;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import io.massifdb.txnlayer.ExportedSnapshot;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.Transaction;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;

/// `pg_export_snapshot()` and SET TRANSACTION SNAPSHOT. An importer reads the past as under AS OF
/// SYSTEM TIME, with today's privileges, so an identifier is no secret and needs no signature.
public record SnapshotSharing(
    long databaseId,
    CatalogStore catalogStore,
    TransactionCoordinator transactions,
    SessionTransaction transaction) {
  /// The identifier of the running statement's snapshot.
  public String export() {
    if (!transaction.savepoints().isEmpty()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION, "cannot export a snapshot from a subtransaction");
    }
    ExportedSnapshot snapshot = transaction.kv().exportSnapshot();
    // At READ COMMITTED the exporter keeps neither its snapshot nor its catalog.
    if (!transaction.kv().readsPast()
        && transaction.characteristics().isolation() != IsolationLevel.READ_COMMITTED) {
      requireSameCatalog(snapshot);
    }
    return new SnapshotIdentifier(databaseId, snapshot).text();
  }

  /// The exporter leased its catalog before it took its snapshot, while importers read their
  /// catalog at the snapshot. DDL that committed in between would be visible only to the importers.
  private void requireSameCatalog(ExportedSnapshot snapshot) {
    // Use a separate reader: a read by the exporter would conflict with all later DDL.
    Transaction reader =
        transactions.borrow(
            new TransactionHeader(
                snapshot.exporter(), null, snapshot.gateway(), snapshot.timestamp()));
    if (catalogStore.read(reader).version() != transaction.schema().leasedCatalogVersion()) {
      catalogStore.catchUp(transaction.kv().open()); // for the next attempt
      throw new StaleCatalogException("could not export a snapshot due to concurrent DDL");
    }
  }

  /// The checks come in PostgreSQL's order.
  public void importSnapshot(String text) {
    transaction.status().ensure();
    if (!transaction.schema().isUntouched()) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION,
          "SET TRANSACTION SNAPSHOT must be called before any query");
    }
    if (transaction.characteristics().isolation() == IsolationLevel.READ_COMMITTED) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a snapshot-importing transaction must have isolation level SERIALIZABLE or REPEATABLE"
              + " READ");
    }
    SnapshotIdentifier identifier = SnapshotIdentifier.parse(text).orElseThrow(() -> invalid(text));
    if (identifier.databaseId() != databaseId) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot import a snapshot from a different database");
    }
    transaction.readImported(() -> {
      transaction.kv().noteRecent(isRecent(identifier.snapshot()));
      return transactions.beginImported(identifier.snapshot()).orElseThrow(() -> invalid(text));
    });
  }

  /// The age counts from the exporter's begin, so that a parallel dump needs no more rights than a
  /// serial one. A client can edit the timestamp, but the exporter must be an open transaction.
  private static boolean isRecent(ExportedSnapshot snapshot) {
    return AsOfTimestamp.isRecent(
        snapshot.timestamp().millis(), snapshot.exporter().begin().millis());
  }

  private static SqlException invalid(String text) {
    return new SqlException(
        SqlState.INVALID_PARAMETER_VALUE,
        "invalid snapshot identifier: \"" + text + "\"",
        null,
        "An identifier from pg_export_snapshot() is valid until its transaction ends.");
  }
}
