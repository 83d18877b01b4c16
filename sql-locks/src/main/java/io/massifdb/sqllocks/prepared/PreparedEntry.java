package io.massifdb.sqllocks.prepared;

import io.massifdb.kvapi.Key;
import io.massifdb.txnlayer.TransactionToken;
import java.util.List;

/// What the list says of a transaction. Only its record tells whether it is prepared yet, or still.
///
/// @param gid the name that the client gave it
/// @param shownId what `txid_current()` gave, or would have given
/// @param ownerId 0 for a trusted user without a role
public record PreparedEntry(
    String gid,
    TransactionToken token,
    long shownId,
    long databaseId,
    long ownerId,
    String ownerName,
    long preparedMicros,
    List<PreparedEntry.Held> locks) {

  /// A table lock or an advisory lock.
  ///
  /// @param key the key of its queue
  /// @param catalogVersion the version under which the transaction began to use the object
  /// @param queued whether the queue has a claim for it
  public record Held(Key key, String mode, long catalogVersion, boolean queued) {}
}
