package io.massifdb.rangestore.engine;

import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * The engine could not be opened, or cannot go on. After a failed write, read or flush the store
 * stops: what RocksDB says it could not do is never tried again.
 */
public final class EngineFailure extends RuntimeException {
  EngineFailure(String message, Throwable cause) {
    super(message, cause);
  }

  /** Whether a file does not hold what was written to it. */
  public boolean isCorruption() {
    return getCause() instanceof RocksDBException e
        && e.getStatus() != null
        && e.getStatus().getCode() == Status.Code.Corruption;
  }

  /** Whether a file is corrupt or missing. Other failures, as for lack of memory, may pass. */
  public boolean isLossOfData() {
    // The Java binding has no code for a missing file.
    return isCorruption()
        || (getCause() instanceof RocksDBException e
            && String.valueOf(e.getMessage()).contains("No such file or directory"));
  }
}
