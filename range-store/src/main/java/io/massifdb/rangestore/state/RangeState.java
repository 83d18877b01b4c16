package io.massifdb.rangestore.state;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.kvapi.seam.EngineReader;
import io.massifdb.kvapi.seam.Family;
import io.massifdb.kvapi.seam.WriteBatch;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.encoding.LocalKeys;
import org.jspecify.annotations.Nullable;

/// A range's replicated metadata. It is immutable, and each applied command produces the next one,
/// identically on every replica. It is stored in family META under two keys:
///
/// - [LocalKeys#rangeState] has the format (1 byte, value 2), GC threshold (8), record threshold
///   (8), [MergeState], last merge attempt (8), absorbed range (8; 0 for none), kept (1) and
///   descriptor. Format 1 has nothing between the thresholds and the descriptor.
/// - [LocalKeys#lastCommand] has the term (8), sequence (8), closed timestamp (8) and statistics,
///   which are unknown if absent.
///
/// @param gcThreshold nothing may be read, refreshed or written below it (R3)
/// @param recordThreshold an attempt that began at or below it can no longer create a record (R10)
public record RangeState(
    RangeDescriptor descriptor,
    Timestamp gcThreshold,
    Timestamp recordThreshold,
    LastCommand last,
    Boundaries boundaries) {
  private static final int FORMAT = 2;
  private static final int FORMAT_WITHOUT_MERGES = 1;

  /// The last applied command.
  ///
  /// @param sequence ensures that a command applies once (R8)
  /// @param closed no later command writes at or below it
  /// @param statistics the range's statistics after it
  record LastCommand(long term, long sequence, Timestamp closed, RangeStatistics statistics) {
    private static final LastCommand NONE =
        new LastCommand(0, 0, Timestamp.ZERO, RangeStatistics.ZERO);
  }

  /// The state of the range's merges and of its split point.
  ///
  /// @param lastAttempt the latest merge attempt that it has seen, as either side
  /// @param absorbed the range that it absorbed last. A replica that catches up by snapshot may
  ///   have missed that merge, but one that confirms a later freeze has not
  /// @param kept the range's start is a manual split point
  record Boundaries(
      MergeState merge, Timestamp lastAttempt, @Nullable RangeId absorbed, boolean kept) {
    static Boundaries first(boolean kept) {
      return new Boundaries(new MergeState.None(), Timestamp.ZERO, null, kept);
    }
  }

  static RangeState first(RangeDescriptor descriptor) {
    return new RangeState(
        descriptor, Timestamp.ZERO, Timestamp.ZERO, LastCommand.NONE, Boundaries.first(false));
  }

  Timestamp closed() {
    return last.closed;
  }

  public RangeStatistics statistics() {
    return last.statistics;
  }

  public MergeState merge() {
    return boundaries.merge;
  }

  Timestamp lastAttempt() {
    return boundaries.lastAttempt;
  }

  @Nullable RangeId absorbed() {
    return boundaries.absorbed;
  }

  public boolean kept() {
    return boundaries.kept;
  }

  public KeySpan span() {
    return descriptor.span();
  }

  /// At or below this, an attempt that left no trace has no record and cannot get one.
  public Timestamp traceThreshold() {
    return Timestamp.max(gcThreshold, recordThreshold);
  }

  boolean isRepeated(long term, long sequence) {
    return term == last.term && sequence <= last.sequence;
  }

  RangeState after(long term, long sequence, Timestamp closes, RangeStatistics statistics) {
    return new RangeState(
        descriptor,
        gcThreshold,
        recordThreshold,
        new LastCommand(term, sequence, Timestamp.max(last.closed, closes), statistics),
        boundaries);
  }

  /// The first state of the right side of a split: a new group whose terms begin anew (R11).
  RangeState ofRightSide(RangeDescriptor right, boolean byHand, RangeStatistics statistics) {
    return new RangeState(
        right,
        gcThreshold,
        recordThreshold,
        new LastCommand(0, 0, last.closed, statistics),
        Boundaries.first(byHand));
  }

  /// Returns the state with another merge state.
  RangeState merging(MergeState next, Timestamp attempt) {
    return with(
        new Boundaries(
            next,
            Timestamp.max(boundaries.lastAttempt, attempt),
            boundaries.absorbed,
            boundaries.kept));
  }

  /// Returns the state after absorbing `right`.
  RangeState absorbing(RangeId right, Timestamp attempt) {
    return with(
        new Boundaries(
            new MergeState.None(),
            Timestamp.max(boundaries.lastAttempt, attempt),
            right,
            boundaries.kept));
  }

  /// Sets whether the range's start is a manual split point.
  RangeState withKept(boolean kept) {
    return with(
        new Boundaries(boundaries.merge, boundaries.lastAttempt, boundaries.absorbed, kept));
  }

  public boolean isFrozen() {
    return boundaries.merge instanceof MergeState.Frozen;
  }

  private RangeState with(Boundaries next) {
    return new RangeState(descriptor, gcThreshold, recordThreshold, last, next);
  }

  RangeState with(RangeDescriptor next) {
    return new RangeState(next, gcThreshold, recordThreshold, last, boundaries);
  }

  /// Thresholds only rise.
  RangeState withThresholds(Timestamp gc, Timestamp record) {
    return new RangeState(
        descriptor,
        Timestamp.max(gcThreshold, gc),
        Timestamp.max(recordThreshold, record),
        last,
        boundaries);
  }

  byte[] encode() {
    ByteSink sink =
        new ByteSink(256).u8(FORMAT).i64(gcThreshold.value()).i64(recordThreshold.value());
    boundaries.merge.encode(sink);
    return sink.i64(boundaries.lastAttempt.value())
        .i64(boundaries.absorbed == null ? 0 : boundaries.absorbed.value())
        .u8(boundaries.kept ? 1 : 0)
        .raw(DescriptorCodec.encode(descriptor))
        .toBytes();
  }

  byte[] encodeLastCommand() {
    ByteSink sink = new ByteSink(64).i64(last.term).i64(last.sequence).i64(last.closed.value());
    StatisticsCodec.encode(last.statistics, sink);
    return sink.toBytes();
  }

  void writeTo(WriteBatch batch) {
    batch.put(Family.META, LocalKeys.rangeState(descriptor.id()).bytes(), encode());
    batch.put(Family.META, LocalKeys.lastCommand(descriptor.id()).bytes(), encodeLastCommand());
  }

  public static @Nullable RangeState read(EngineReader engine, RangeId range) {
    byte[] encoded = engine.get(Family.META, LocalKeys.rangeState(range).bytes());
    byte[] command = engine.get(Family.META, LocalKeys.lastCommand(range).bytes());
    if (encoded == null || command == null) {
      return null;
    }
    ByteSource source = new ByteSource(encoded);
    int format = source.u8();
    if (format != FORMAT && format != FORMAT_WITHOUT_MERGES) {
      throw new AssertionError("range state of unknown format " + format);
    }
    Timestamp gcThreshold = source.timestamp();
    Timestamp recordThreshold = source.timestamp();
    Boundaries boundaries = format == FORMAT ? decodeBoundaries(source) : Boundaries.first(false);
    RangeDescriptor descriptor = DescriptorCodec.decodeRange(source.rest());
    return new RangeState(
        descriptor, gcThreshold, recordThreshold, decodeLastCommand(command), boundaries);
  }

  private static Boundaries decodeBoundaries(ByteSource source) {
    MergeState merge = MergeState.decode(source);
    Timestamp lastAttempt = source.timestamp();
    long absorbed = source.i64();
    boolean kept = source.u8() == 1;
    return new Boundaries(merge, lastAttempt, absorbed == 0 ? null : new RangeId(absorbed), kept);
  }

  private static LastCommand decodeLastCommand(byte[] encoded) {
    ByteSource source = new ByteSource(encoded);
    long term = source.i64();
    long sequence = source.i64();
    Timestamp closed = source.atEnd() ? Timestamp.ZERO : source.timestamp();
    RangeStatistics statistics =
        source.atEnd() ? RangeStatistics.UNKNOWN : StatisticsCodec.decode(source);
    return new LastCommand(term, sequence, closed, statistics);
  }
}
