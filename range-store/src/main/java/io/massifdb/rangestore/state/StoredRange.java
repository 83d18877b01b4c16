package io.massifdb.rangestore.state;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.WriteBatch;
import java.util.Optional;

/// A range's state in an engine, for code that reads it without a [Replica].
public final class StoredRange {
  private final RangeState state;

  private StoredRange(RangeState state) {
    this.state = state;
  }

  public static Optional<StoredRange> read(EngineReader engine, RangeId range) {
    return Optional.ofNullable(RangeState.read(engine, range)).map(StoredRange::new);
  }

  public RangeDescriptor descriptor() {
    return state.descriptor();
  }

  public Timestamp closed() {
    return state.closed();
  }

  public boolean isMerging() {
    return !(state.merge() instanceof MergeState.None);
  }

  /// The same bytes on every replica, whichever release stored them. Without the statistics.
  public byte[] canonicalBytes() {
    return state.encode();
  }

  /// Writes the first state of a new group that takes over this range's data, or a part of it.
  public void writeAs(RangeDescriptor next, WriteBatch into) {
    boolean sameStart = next.span().start().equals(state.span().start());
    RangeStatistics statistics =
        next.span().equals(state.span()) ? state.statistics() : RangeStatistics.UNKNOWN;
    state.ofRightSide(next, sameStart && state.kept(), statistics).writeTo(into);
  }
}
