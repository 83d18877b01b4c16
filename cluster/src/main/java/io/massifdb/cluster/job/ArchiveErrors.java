package io.massifdb.cluster.job;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.archive.ArchiveException;

/// Translates failures of a backup destination or file into SQL errors.
public final class ArchiveErrors {
  private static final SqlState UNDEFINED_FILE = new SqlState("58P01");

  private ArchiveErrors() {}

  public static SqlException toSql(ArchiveException failure) {
    SqlState state =
        switch (failure.kind()) {
          case INVALID -> SqlState.INVALID_PARAMETER_VALUE;
          case FORBIDDEN -> SqlState.INSUFFICIENT_PRIVILEGE;
          case MISSING -> UNDEFINED_FILE;
          case UNAVAILABLE -> SqlState.IO_ERROR;
          case FULL -> SqlState.DISK_FULL;
          case DAMAGED -> SqlState.DATA_CORRUPTED;
          case WRONG_PASSPHRASE -> SqlState.INVALID_PASSWORD;
          case UNSUPPORTED -> SqlState.FEATURE_NOT_SUPPORTED;
        };
    return new SqlException(state, failure.message());
  }
}
