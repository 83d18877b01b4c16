package io.massifdb.txnlayer;

import io.massifdb.kvapi.KeyValue;
import java.util.List;

/// A piece of a scan's result, in scan order; never spans two ranges.
public sealed interface ScanChunk {
  /// The raw pairs of a scan without a program.
  record Pairs(List<KeyValue> pairs) implements ScanChunk {}

  /// The encoded output of a scan program.
  record Output(byte[] output, long rows) implements ScanChunk {}
}
