package io.massifdb.sqlengine.transaction;

import io.massifdb.catalog.CatalogSnapshot;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The catalog as a session's transaction sees it, for those who run no DDL.
public interface CatalogView {
  /// The catalog with this transaction's own changes, or that of the past time which it reads.
  CatalogSnapshot catalog();

  /// Returns the committed catalog on which this transaction's DDL is based.
  CatalogSnapshot committed();

  /// The catalog without this transaction's DDL; null when it has changed nothing.
  @Nullable CatalogSnapshot catalogBefore();

  /// The catalog that the next statement will begin with. It takes no lease.
  CatalogSnapshot upcoming();

  /// Moves the transaction to the newest catalog, for a statement that has failed to find a name.
  /// Returns false if there is no newer catalog, or if the statement fails there too. Fails with
  /// 40001 if the transaction cannot move.
  boolean moveToFind(Predicate<CatalogSnapshot> failsAlike);

  /// Whether [#catalog] is the transaction's own, so that plans cannot be shared.
  boolean hasOwnSchemaChanges();

  boolean isInDdl();
}
