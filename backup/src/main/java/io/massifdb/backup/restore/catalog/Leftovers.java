package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import java.util.List;

/// What a restore has written before it publishes, and so what its clean-up removes.
///
/// @param storageIds the new ids under which rows are ingested
/// @param sequenceIds the new ids of sequences
/// @param attended whether only the job's statement can run it, so that other nodes only clean up
public record Leftovers(
    IdMap ids, List<StorageId> storageIds, List<Long> sequenceIds, boolean attended) {
  public static Leftovers of(Selection selection, IdMap ids, boolean attended) {
    return new Leftovers(
        ids,
        Each.map(selection.owners(), it -> ids.storageId(it.id())),
        selection.chosen().relations().stream()
            .filter(SequenceDescriptor.class::isInstance)
            .map(it -> ids.id(it.id()))
            .toList(),
        attended);
  }
}
