package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.manifest.BackupChain;

/// The stored details of a RESTORE job. The node that runs it derives the descriptors and pieces
/// from these and from the backup's manifests, which never change.
///
/// @param backup the backup in the chain that covers the moment to restore
/// @param pieceBytes fixed at the start, because checkpoints refer to pieces by number
public record RestoreDetails(
    RestoreSource source,
    String chain,
    String backup,
    RestoreRequest request,
    long pieceBytes,
    Leftovers leftovers) {
  public IdMap ids() {
    return leftovers.ids();
  }

  /// @param chain the chain up to the backup that covers the moment to restore
  public static RestoreDetails of(
      RestoreSource source, BackupChain chain, Selection selection, IdMap ids, long pieceBytes) {
    return new RestoreDetails(
        source,
        chain.name(),
        chain.last().name(),
        selection.request(),
        pieceBytes,
        Leftovers.of(selection, ids, /* attended= */ false));
  }
}
