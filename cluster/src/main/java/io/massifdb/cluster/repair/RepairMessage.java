package io.massifdb.cluster.repair;

import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.RangeId;
import io.massifdb.rangestore.check.Checksum;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// The messages of the channel REPAIR; see `docs/internals/formats/repair.md`.
sealed interface RepairMessage {
  record Prepare(RangeId range, long marker, long bytesPerSecond) implements RepairMessage {}

  record Mark(RangeId range, long marker) implements RepairMessage {}

  record Collect(long marker) implements RepairMessage {}

  /// The sender's disk is full, and no data may be added to these spans.
  record Full(List<KeySpan> closed) implements RepairMessage {}

  /// The sender's disk is not full any more.
  record Relieved() implements RepairMessage {}

  /// What the sender's disk allows the clean-ups and deletions of its ranges.
  ///
  /// @param scarce false once the disk has room again
  /// @param behind the sender has yet to compact away what clean-ups have removed
  /// @param exhausted its closed spans take only few deletions
  record Pressure(boolean scarce, boolean behind, boolean exhausted) implements RepairMessage {
    static final Pressure NONE = new Pressure(false, false, false);

    private static Pressure of(int flags) {
      return new Pressure((flags & 1) != 0, (flags & 2) != 0, (flags & 4) != 0);
    }

    private int flags() {
      return (scarce ? 1 : 0) | (behind ? 2 : 0) | (exhausted ? 4 : 0);
    }
  }

  record Yes() implements RepairMessage {}

  record No() implements RepairMessage {}

  /// The checksum is still being computed.
  record Pending() implements RepairMessage {}

  record Computed(Checksum checksum) implements RepairMessage {}

  default byte[] encode() {
    ByteSink out = new ByteSink(64);
    switch (this) {
      case Prepare it ->
          out.u8(1).i64(it.range().value()).i64(it.marker()).i64(it.bytesPerSecond());
      case Mark it -> out.u8(2).i64(it.range().value()).i64(it.marker());
      case Collect it -> out.u8(3).i64(it.marker());
      case Full it -> {
        out.u8(4);
        it.closed().forEach(out::span);
      }
      case Relieved _ -> out.u8(5);
      case Pressure it -> out.u8(10).u8(it.flags());
      case Yes _ -> out.u8(6);
      case No _ -> out.u8(7);
      case Pending _ -> out.u8(8);
      case Computed(Checksum it) ->
          out.u8(9).i64(it.index()).bytes(HexFormat.of().parseHex(it.hex())).i64(it.bytes());
    }
    return out.toBytes();
  }

  /// Decodes an unreadable message as [No].
  static RepairMessage decode(byte[] bytes) {
    ByteSource in = new ByteSource(bytes);
    try {
      return switch (in.u8()) {
        case 1 -> new Prepare(new RangeId(in.i64()), in.i64(), in.i64());
        case 2 -> new Mark(new RangeId(in.i64()), in.i64());
        case 3 -> new Collect(in.i64());
        case 4 -> new Full(spans(in));
        case 5 -> new Relieved();
        case 6 -> new Yes();
        case 8 -> new Pending();
        case 9 ->
            new Computed(new Checksum(in.i64(), HexFormat.of().formatHex(in.bytes()), in.i64()));
        case 10 -> Pressure.of(in.u8());
        default -> new No();
      };
    } catch (AssertionError | IllegalArgumentException _) {
      return new No();
    }
  }

  private static List<KeySpan> spans(ByteSource in) {
    List<KeySpan> spans = new ArrayList<>();
    while (!in.atEnd()) {
      spans.add(in.span());
    }
    return spans;
  }
}
