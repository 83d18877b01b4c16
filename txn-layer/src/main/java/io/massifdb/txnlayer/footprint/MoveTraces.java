package io.massifdb.txnlayer.footprint;

import io.massifdb.kvapi.Key;
import java.nio.ByteBuffer;

/**
 * A row that moves away from a key leaves a trace: a deletion under {@code table id, index id 2^32
 * - 2, the rest of the key}. Unlike a note of the row's fate it is replicated, so its absence
 * proves that the row did not move. No read finds a deletion, and it is collected like any old
 * version.
 */
public final class MoveTraces {
  /** No index can have this id. */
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
