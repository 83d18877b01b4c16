package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.archive.DataFile;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a restore that any node can do, any number of times.
 *
 * @param load null if the files are only checked
 */
public record RestoreTask(
    long jobId, RestoreSource source, List<DataFile> files, @Nullable Load load) {

  /**
   * Ingests the rows that the files hold for the moment.
   *
   * @param span of the backup's keys; the files may reach beyond it
   * @param owners the tables and databases in the span that are restored
   * @param border where the range that was split off for it begins; null if none was
   */
  public record Load(KeySpan span, List<Descriptor> owners, IdMap ids, @Nullable Key border) {}

  /** What it takes, in bytes. */
  public long weight() {
    return Piece.weight(files);
  }
}
