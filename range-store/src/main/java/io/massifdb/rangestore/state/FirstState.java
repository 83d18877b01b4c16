package io.massifdb.rangestore.state;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.LocalKeys;
import io.massifdb.rangestore.replication.EngineSpan;

/// Creates and deletes a range's state in the engine, apart from its Raft state.
public final class FirstState {
  private FirstState() {}

  public static boolean exists(EngineReader engine, RangeId range) {
    return RangeState.read(engine, range) != null;
  }

  /// Writes the state of an empty range.
  public static void write(RangeDescriptor range, WriteBatch into) {
    RangeState.first(range).writeTo(into);
  }

  public static void deleteAll(RangeDescriptor range, WriteBatch into) {
    for (EngineSpan span : LocalKeys.spansOf(range)) {
      into.deleteRange(span.family(), span.lower(), span.upper());
    }
  }
}
