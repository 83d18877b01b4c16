package io.massifdb.backup.restore;

import java.nio.ByteBuffer;

/// The amount of data that tasks have ingested.
///
/// @param bytes the size of keys and values, including secondary indexes
record Loaded(long rows, long bytes) {
  static final Loaded NOTHING = new Loaded(0, 0);
  static final int ENCODED_BYTES = 2 * Long.BYTES;

  Loaded plus(Loaded other) {
    return new Loaded(rows + other.rows, bytes + other.bytes);
  }

  byte[] encode() {
    return ByteBuffer.allocate(ENCODED_BYTES).putLong(rows).putLong(bytes).array();
  }

  static Loaded decode(ByteBuffer encoded) {
    return new Loaded(encoded.getLong(), encoded.getLong());
  }
}
