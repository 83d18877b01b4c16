package io.massifdb.txnlayer.mirror;

import java.util.Set;

/// Takes the locks that a commit needs on the mirrors of tables. They must last until its outcome
/// is known, or until it can no longer succeed.
public interface MirrorLocks {
  /// Invalidates the tables' mirrors on all gateways, keeps new ones from being loaded, and waits
  /// for the commits that have pinned one.
  void revoke(Set<Long> tableIds);

  /// Makes every [#revoke] of the table wait for this transaction. Returns false at once if one is
  /// under way.
  boolean pin(long tableId);
}
