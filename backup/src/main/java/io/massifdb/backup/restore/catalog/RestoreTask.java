package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An idempotent part of a restore, which any node can run.
///
/// @param load null if the files are only verified
public record RestoreTask(
    long jobId, RestoreSource source, List<DataFile> files, @Nullable Load load) {

  /// Ingests the files' rows as of the moment to restore.
  ///
  /// @param span a span of the backup's keys; the files may reach beyond it
  /// @param owners the restored tables and databases in the span
  /// @param splitPoint the split point made for this load, or null
  public record Load(KeySpan span, List<Descriptor> owners, IdMap ids, @Nullable Key splitPoint) {}

  /// Estimates the task's cost in bytes.
  public long weight() {
    return Piece.weight(files);
  }
}
