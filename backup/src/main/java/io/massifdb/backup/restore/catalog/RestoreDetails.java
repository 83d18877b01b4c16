package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.manifest.BackupChain;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.expression.collect.Each;
import java.util.List;

/// The stored details of a RESTORE job. The node that runs it derives the descriptors and pieces
/// from these and from the backup's manifests, which never change.
///
/// @param backup the backup in the chain that covers the moment to restore
/// @param pieceBytes fixed at the start, because checkpoints refer to pieces by number
/// @param storageIds the new ids under which rows are ingested, for the cleanup
/// @param sequenceIds the new ids of sequences, for the cleanup
public record RestoreDetails(
    RestoreSource source,
    String chain,
    String backup,
    RestoreRequest request,
    IdMap ids,
    long pieceBytes,
    List<Long> storageIds,
    List<Long> sequenceIds) {

  /// @param chain the chain up to the backup that covers the moment to restore
  public static RestoreDetails of(
      RestoreSource source, BackupChain chain, Selection selection, IdMap ids, long pieceBytes) {
    return new RestoreDetails(
        source,
        chain.name(),
        chain.last().name(),
        selection.request(),
        ids,
        pieceBytes,
        Each.map(selection.owners(), it -> ids.storageId(it.id())),
        selection.chosen().relations().stream()
            .filter(SequenceDescriptor.class::isInstance)
            .map(it -> ids.id(it.id()))
            .toList());
  }
}
