package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.archive.Seal;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.DestinationUris;

/** Where a restore reads, and as of when. It holds secrets. */
public record RestoreSource(String uri, Seal seal, Timestamp moment) {
  @Override
  public String toString() {
    return DestinationUris.redact(uri) + " as of " + moment;
  }
}
