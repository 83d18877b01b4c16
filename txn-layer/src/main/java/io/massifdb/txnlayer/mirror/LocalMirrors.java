package io.massifdb.txnlayer.mirror;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.port.ScanEvaluator;
import org.jspecify.annotations.Nullable;

/// The mirrors of one gateway. Thread-safe, and no call blocks.
public interface LocalMirrors {
  /// Returns the index of the key if, by the node's newest catalog, gateways may mirror it. A
  /// writer can rely on the answer for as long as it holds its lock on the table.
  @Nullable MirroredIndex indexOf(Key key);

  /// Returns the mirror that is in memory, which may no longer be valid.
  @Nullable IndexMirror mirrorOf(MirroredIndex index);

  /// Counts a read of the index. One that no mirror has answered asks for a mirror to be loaded.
  void noteRead(MirroredIndex index, boolean answered);

  ScanEvaluator programs();
}
