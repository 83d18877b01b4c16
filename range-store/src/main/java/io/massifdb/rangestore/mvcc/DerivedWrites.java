package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.intents.IntentIndex;

/// Writes that a command only describes, because they repeat what every replica holds already. Each
/// replica computes them from its engine as it is before the command, so they must depend on
/// nothing but replicated state. The first byte of the encoding is the kind.
public sealed interface DerivedWrites permits Resolution, VersionMove {
  void encode(ByteSink into);

  /// @param intents in step with the engine
  void addTo(WriteBatch into, EngineReader engine, IntentIndex intents);

  static DerivedWrites decode(ByteSource source) {
    int kind = source.u8();
    return switch (kind) {
      case Resolution.OF_RUN, Resolution.OF_SINGLES -> Resolution.decode(kind, source);
      case VersionMove.KIND -> VersionMove.decode(source);
      default -> throw new AssertionError("derived writes of unknown kind " + kind);
    };
  }
}
