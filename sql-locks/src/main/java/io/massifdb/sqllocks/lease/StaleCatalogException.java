package io.massifdb.sqllocks.lease;

import io.massifdb.cluster.job.JobErrors;

/// The transaction's catalog version is too old to begin using a table. A retry gets the current
/// version.
public final class StaleCatalogException extends RuntimeException implements JobErrors.Transient {
  private final long objectId;

  public StaleCatalogException(String message) {
    this(message, 0);
  }

  public StaleCatalogException(String message, long objectId) {
    super(message, null, false, false);
    this.objectId = objectId;
  }

  /// Returns the id of the changed object, or 0 if the cause is something else.
  public long objectId() {
    return objectId;
  }
}
