package io.massifdb.backup.restore.catalog;

import io.massifdb.backup.archive.Seal;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.DestinationUris;

/// The location and the moment that a restore reads. It holds secrets.
public record RestoreSource(String uri, Seal seal, Timestamp moment) {
  @Override
  public String toString() {
    return DestinationUris.redact(uri) + " as of " + moment;
  }
}
