package io.massifdb.txnlayer.oracle;

import io.massifdb.kvapi.Evictions;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the oracle stores. The evictions share one entry with the end of the window, so a leader
/// cannot issue a timestamp without having read them (R13).
///
/// The encoding is the end (8 bytes), and for each eviction the gateway (4) and two timestamps (8
/// each).
record OracleWindow(Timestamp end, Evictions evictions) {
  static final OracleWindow NONE = new OracleWindow(Timestamp.ZERO, Evictions.NONE);

  private static final int EVICTION_BYTES = 20;

  static OracleWindow decode(byte @Nullable [] stored) {
    if (stored == null) {
      return NONE;
    }
    ByteBuffer buffer = ByteBuffer.wrap(stored);
    Timestamp end = new Timestamp(buffer.getLong());
    List<Eviction> all = new ArrayList<>();
    while (buffer.hasRemaining()) {
      all.add(
          new Eviction(
              new NodeId(buffer.getInt()),
              new Timestamp(buffer.getLong()),
              new Timestamp(buffer.getLong())));
    }
    return new OracleWindow(end, new Evictions(all));
  }

  byte[] encode() {
    ByteBuffer buffer =
        ByteBuffer.allocate(Long.BYTES + EVICTION_BYTES * evictions.all().size())
            .putLong(end.value());
    for (Eviction eviction : evictions.all()) {
      buffer.putInt(eviction.gateway().value());
      buffer.putLong(eviction.at().value()).putLong(eviction.until().value());
    }
    return buffer.array();
  }
}
