package io.massifdb.ddl.lease;

import io.massifdb.ddl.lease.FenceEntries.FenceEntry;
import io.massifdb.kvapi.Timestamp;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.ReentrantLock;

/// Gives a transaction exclusive use of the tables that it changes, on all nodes, until the fence
/// is lifted. The transaction commits below [#deadline] or not at all, and any node may break the
/// fence after that. So a node that dies while it holds a fence blocks a table for only a few
/// seconds.
public final class TableFence {
  private final long nonce;
  private final Set<Long> tables = new TreeSet<>();
  private volatile FenceEntry entry;

  /// Held while the fence's entries in the system range are changed.
  public final ReentrantLock changing = new ReentrantLock();

  public TableFence(FenceEntry entry) {
    this.nonce = entry.nonce();
    this.entry = entry;
  }

  public long nonce() {
    return nonce;
  }

  public Set<Long> tables() {
    return tables;
  }

  public Timestamp deadline() {
    return entry.deadline();
  }

  public FenceEntry entry() {
    return entry;
  }

  public void prolonged(FenceEntry longer) {
    entry = longer;
  }
}
