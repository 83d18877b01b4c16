package io.massifdb.ddl.lease;

import io.massifdb.cluster.job.JobErrors;

/**
 * The transaction holds a version of the catalog under which it may not begin to use a table any
 * more: another attempt gets the present one.
 */
public final class StaleCatalogException extends RuntimeException implements JobErrors.Transient {
  private final long objectId;

  public StaleCatalogException(String message) {
    this(message, 0);
  }

  public StaleCatalogException(String message, long objectId) {
    super(message, null, false, false);
    this.objectId = objectId;
  }

  /** Of the table or other object that was changed; 0 if the cause is another. */
  public long objectId() {
    return objectId;
  }
}
