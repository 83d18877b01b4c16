package io.massifdb.rangestore.state;

import io.massifdb.kvapi.RangeDescriptor;
import io.massifdb.kvapi.RangeEpoch;
import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.codec.DescriptorCodec;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import io.massifdb.rangestore.mvcc.DerivedWrites;
import io.massifdb.rangestore.mvcc.Ingestion;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of one evaluation: a write batch and side effects (R8). It applies at most once, and
/// only in the term and epoch in which it was evaluated. It is encoded as:
///
/// - the format (1 byte): 3, or 4 with an SST file, or 5 with derived writes
/// - the term, sequence, closed timestamp, configuration epoch, span epoch and newest timestamp (8
///   bytes each)
/// - flags (1 byte): 1 touches intents, 2 descriptor, 4 right side of a split, 8 thresholds, 16
///   deletes spans, 32 merge step, 64 manual split, 128 unsplit
/// - the statistics, absent in format 2
/// - each if present: the descriptor, the right descriptor, the GC and record thresholds (8 bytes
///   each), the merge step, and the SST file's span and content
/// - in format 5, a varint count and the derived writes
/// - the write batch in the engine's own format, which followers pass on unchanged
///
/// @param closed no later command writes at or below it
/// @param newest the highest timestamp that it writes
/// @param touchesIntents the intent index must be updated
/// @param deletesSpans engine files can be dropped
/// @param statistics the change to the range's statistics; for a split, the estimate for the left
///   side; null in format 2
/// @param file versions to ingest
/// @param derived the writes that each replica computes, and applies before `writes`
public record Command(
    long term,
    long sequence,
    Timestamp closed,
    RangeEpoch epoch,
    Timestamp newest,
    boolean touchesIntents,
    boolean deletesSpans,
    Effects effects,
    @Nullable RangeStatistics statistics,
    Ingestion.@Nullable SstFile file,
    List<DerivedWrites> derived,
    byte[] writes) {
  private static final int FORMAT_WITH_DERIVED = 5;
  private static final int FORMAT_WITH_FILE = 4;
  private static final int FORMAT = 3;
  private static final int FORMAT_WITHOUT_STATISTICS = 2;
  private static final int SEQUENCE_POSITION = 9;
  private static final int CLOSED_POSITION = 17;
  private static final int TOUCHES_INTENTS = 1;
  private static final int DESCRIPTOR = 2;
  private static final int RIGHT = 4;
  private static final int THRESHOLDS = 8;
  private static final int DELETES_SPANS = 16;
  private static final int MERGE = 32;
  private static final int BY_HAND = 64;
  private static final int UNSPLITS = 128;

  public Command {
    if (!derived.isEmpty() && (file != null || statistics == null)) {
      throw new AssertionError("no format has these parts and derived writes");
    }
  }

  /// Changes to the range itself.
  ///
  /// @param descriptor the range's next descriptor; null if unchanged
  /// @param right the new range on the right side of a split
  /// @param gcThreshold ZERO if unchanged
  /// @param recordThreshold ZERO if unchanged
  /// @param byHand the split is manual; without a split, the range's own start becomes a manual
  ///   split point
  /// @param unsplits the range's start is no longer a manual split point
  public record Effects(
      @Nullable RangeDescriptor descriptor,
      @Nullable RangeDescriptor right,
      Timestamp gcThreshold,
      Timestamp recordThreshold,
      @Nullable MergeChange merge,
      boolean byHand,
      boolean unsplits) {
    public static final Effects NONE = thresholds(Timestamp.ZERO, Timestamp.ZERO);

    public static Effects split(RangeDescriptor left, RangeDescriptor right, boolean byHand) {
      return new Effects(left, right, Timestamp.ZERO, Timestamp.ZERO, null, byHand, false);
    }

    public static Effects members(RangeDescriptor next) {
      return new Effects(next, null, Timestamp.ZERO, Timestamp.ZERO, null, false, false);
    }

    public static Effects thresholds(Timestamp gc, Timestamp record) {
      return new Effects(null, null, gc, record, null, false, false);
    }

    public static Effects merge(MergeChange change) {
      return new Effects(null, null, Timestamp.ZERO, Timestamp.ZERO, change, false, false);
    }

    public static Effects keepStart() {
      return new Effects(null, null, Timestamp.ZERO, Timestamp.ZERO, null, true, false);
    }

    boolean keepsStart() {
      return byHand && right == null;
    }

    public static Effects unsplit() {
      return new Effects(null, null, Timestamp.ZERO, Timestamp.ZERO, null, false, true);
    }

    boolean changesState() {
      return descriptor != null || raisesThresholds() || merge != null || unsplits || byHand;
    }

    /// Splits and merges list the members of both sides, which would miss a replica that is being
    /// removed.
    boolean needsSettledMembers() {
      return right != null
          || merge instanceof MergeChange.Prepare
          || merge instanceof MergeChange.Freeze
          || merge instanceof MergeChange.Absorb;
    }

    public boolean raisesThresholds() {
      return gcThreshold.isAfter(Timestamp.ZERO) || recordThreshold.isAfter(Timestamp.ZERO);
    }
  }

  public byte[] encode() {
    RangeDescriptor descriptor = effects.descriptor;
    RangeDescriptor right = effects.right;
    ByteSink sink =
        new ByteSink(96 + writes.length)
            .u8(format())
            .i64(term)
            .i64(sequence)
            .i64(closed.value())
            .i64(epoch.configuration())
            .i64(epoch.span())
            .i64(newest.value())
            .u8(
                (touchesIntents ? TOUCHES_INTENTS : 0)
                    | (descriptor != null ? DESCRIPTOR : 0)
                    | (right != null ? RIGHT : 0)
                    | (effects.raisesThresholds() ? THRESHOLDS : 0)
                    | (deletesSpans ? DELETES_SPANS : 0)
                    | (effects.merge != null ? MERGE : 0)
                    | (effects.byHand ? BY_HAND : 0)
                    | (effects.unsplits ? UNSPLITS : 0));
    if (statistics != null) {
      StatisticsCodec.encode(statistics, sink);
    }
    if (descriptor != null) {
      sink.bytes(DescriptorCodec.encode(descriptor));
    }
    if (right != null) {
      sink.bytes(DescriptorCodec.encode(right));
    }
    if (effects.raisesThresholds()) {
      sink.i64(effects.gcThreshold.value()).i64(effects.recordThreshold.value());
    }
    MergeChange merge = effects.merge;
    if (merge != null) {
      merge.encode(sink);
    }
    if (file != null) {
      sink.span(file.span());
      sink.bytes(file.content());
    }
    if (!derived.isEmpty()) {
      sink.varint(derived.size());
      derived.forEach(part -> part.encode(sink));
    }
    return sink.raw(writes).toBytes();
  }

  private int format() {
    if (statistics == null) {
      return FORMAT_WITHOUT_STATISTICS;
    }
    if (file != null) {
      return FORMAT_WITH_FILE;
    }
    return derived.isEmpty() ? FORMAT : FORMAT_WITH_DERIVED;
  }

  /// Whether applying the encoded command reads the engine.
  public static boolean hasDerivedWrites(byte[] encoded) {
    return encoded[0] == FORMAT_WITH_DERIVED;
  }

  static boolean hasFile(byte[] encoded) {
    return encoded[0] == FORMAT_WITH_FILE;
  }

  /// Fills in the sequence and closed timestamp of an encoded command, which are known only when it
  /// is proposed.
  public static void setPlace(byte[] encoded, long sequence, Timestamp closed) {
    set(encoded, SEQUENCE_POSITION, sequence);
    set(encoded, CLOSED_POSITION, closed.value());
  }

  private static void set(byte[] encoded, int position, long value) {
    for (int i = 0; i < 8; i++) {
      encoded[position + i] = (byte) (value >>> (56 - 8 * i));
    }
  }

  public static Command decode(byte[] encoded) {
    ByteSource source = new ByteSource(encoded);
    int format = source.u8();
    if (format < FORMAT_WITHOUT_STATISTICS || format > FORMAT_WITH_DERIVED) {
      throw new AssertionError("command of unknown format " + format);
    }
    long term = source.i64();
    long sequence = source.i64();
    Timestamp closed = source.timestamp();
    RangeEpoch epoch = new RangeEpoch(source.i64(), source.i64());
    Timestamp newest = source.timestamp();
    int flags = source.u8();
    RangeStatistics statistics =
        format == FORMAT_WITHOUT_STATISTICS ? null : StatisticsCodec.decode(source);
    RangeDescriptor descriptor = (flags & DESCRIPTOR) != 0 ? descriptor(source) : null;
    RangeDescriptor right = (flags & RIGHT) != 0 ? descriptor(source) : null;
    boolean thresholds = (flags & THRESHOLDS) != 0;
    Effects effects =
        new Effects(
            descriptor,
            right,
            thresholds ? source.timestamp() : Timestamp.ZERO,
            thresholds ? source.timestamp() : Timestamp.ZERO,
            (flags & MERGE) != 0 ? MergeChange.decode(source) : null,
            (flags & BY_HAND) != 0,
            (flags & UNSPLITS) != 0);
    boolean touchesIntents = (flags & TOUCHES_INTENTS) != 0;
    boolean deletesSpans = (flags & DELETES_SPANS) != 0;
    return new Command(
        term,
        sequence,
        closed,
        epoch,
        newest,
        touchesIntents,
        deletesSpans,
        effects,
        statistics,
        format == FORMAT_WITH_FILE ? new Ingestion.SstFile(source.span(), source.bytes()) : null,
        format == FORMAT_WITH_DERIVED ? derived(source) : List.of(),
        source.rest());
  }

  private static List<DerivedWrites> derived(ByteSource source) {
    List<DerivedWrites> parts = new ArrayList<>();
    for (int left = source.varint(); left > 0; left--) {
      parts.add(DerivedWrites.decode(source));
    }
    return parts;
  }

  private static RangeDescriptor descriptor(ByteSource source) {
    return DescriptorCodec.decodeRange(source.bytes());
  }
}
