package io.massifdb.sqllocks.lease;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.kvapi.Timestamp;

/// A transaction's right to use a version of the catalog until [#expiry], an oracle timestamp. The
/// transaction neither reads nor commits at or above it (F37).
///
/// The lease is held from the first statement to the end of the transaction. It is extended with
/// the node's lease, unless the transaction was abandoned. An eviction of the node ends it early
/// (R13).
public final class CatalogLease implements AutoCloseable {
  private final CatalogLeaseRegistry book;
  private volatile CatalogSnapshot snapshot;
  private final NodeLease node;

  private volatile Timestamp cap = Timestamp.MAX;
  private boolean released;

  CatalogLease(CatalogLeaseRegistry book, CatalogSnapshot snapshot, NodeLease node) {
    this.book = book;
    this.snapshot = snapshot;
    this.node = node;
  }

  public CatalogSnapshot snapshot() {
    return snapshot;
  }

  /// Moves to a newer version. The caller must not start a plan of the older version afterwards.
  public void advance(CatalogSnapshot newer) {
    snapshot = newer;
  }

  /// Returns the current expiry. The node's expiry is read first, so that an extension made after
  /// the cap is never seen without the cap.
  public Timestamp expiry() {
    Timestamp granted = node.expiry();
    return Timestamp.min(granted, cap);
  }

  public NodeLease node() {
    return node;
  }

  @Override
  public void close() {
    if (!released) {
      released = true;
      book.release(this);
    }
  }

  /// Ends a transaction whose outcome is unknown. Its commit may still arrive below the expiry, so
  /// the lease counts as held until then.
  public void abandon() {
    if (!released) {
      released = true;
      cap = node.expiry();
      book.abandon(this);
    }
  }
}
