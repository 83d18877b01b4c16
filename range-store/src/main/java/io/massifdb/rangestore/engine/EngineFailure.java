package io.massifdb.rangestore.engine;

import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// The engine could not be opened, or cannot continue. A failed write, read or flush is never
/// retried; the store stops instead.
public final class EngineFailure extends RuntimeException {
  EngineFailure(String message, Throwable cause) {
    super(message, cause);
  }

  public boolean isCorruption() {
    return getCause() instanceof RocksDBException e
        && e.getStatus() != null
        && e.getStatus().getCode() == Status.Code.Corruption;
  }

  /// Whether a file is corrupt or missing. Other failures, such as lack of memory, may be
  /// transient.
  public boolean isLossOfData() {
    // The Java binding has no code for a missing file.
    return isCorruption()
        || (getCause() instanceof RocksDBException e
            && String.valueOf(e.getMessage()).contains("No such file or directory"));
  }
}
