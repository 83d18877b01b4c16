package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import java.nio.ByteBuffer;

/// Computes the key of a move trace. When a row moves to another key, its writer leaves a tombstone
/// under `table id, index id 2^32 - 2, the rest of the old key` (ADR 0100).
///
/// Unlike the leaseholder's in-memory note of the move, the trace is replicated, so its absence
/// proves that the row did not move. Reads never return a tombstone, and it is collected like any
/// old version.
public final class MoveTraces {
  /// No index can have this id.
  private static final byte[] INDEX_ID = {(byte) 0xF3, -1, -1, -1, -2};

  private static final int LARGEST_ONE_BYTE_ID = 239;

  private MoveTraces() {}

  public static Key of(Key row) {
    byte[] bytes = row.bytes();
    int tableIdBytes = 1 + Math.max(0, (bytes[0] & 0xFF) - LARGEST_ONE_BYTE_ID);
    return new Key(
        ByteBuffer.allocate(bytes.length + INDEX_ID.length)
            .put(bytes, 0, tableIdBytes)
            .put(INDEX_ID)
            .put(bytes, tableIdBytes, bytes.length - tableIdBytes)
            .array());
  }
}
