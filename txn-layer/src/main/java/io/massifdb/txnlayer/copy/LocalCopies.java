package io.massifdb.txnlayer.copy;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.port.ScanEvaluator;
import org.jspecify.annotations.Nullable;

/// The copies of one gateway. Thread-safe, and no call blocks.
public interface LocalCopies {
  /// Returns the index of the key if, by the node's newest catalog, gateways may copy it. A writer
  /// can rely on the answer for as long as it holds its lock on the table.
  @Nullable CopiedIndex indexOf(Key key);

  /// Returns the copy that is in memory, which may no longer be valid.
  @Nullable IndexCopy copyOf(CopiedIndex index);

  /// Counts a read of the index. One that no copy has answered asks for a copy to be loaded.
  void noteRead(CopiedIndex index, boolean answered);

  ScanEvaluator programs();
}
