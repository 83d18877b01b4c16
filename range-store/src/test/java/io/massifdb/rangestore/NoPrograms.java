package io.massifdb.rangestore;

import io.massifdb.kvapi.port.ScanEvaluator;
import org.jspecify.annotations.Nullable;

/// For stores whose tests read and write plain values.
public final class NoPrograms implements ScanEvaluator {
  @Override
  public Evaluation begin(byte[] program, long rowLimit, boolean rowByRow) {
    throw new UnsupportedOperationException("no programs here");
  }

  @Override
  public RowChange change(byte[] program, byte[] key, byte @Nullable [] value, long writer) {
    throw new UnsupportedOperationException("no programs here");
  }
}
