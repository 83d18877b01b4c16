package io.massifdb.expression.datatype.range;

import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyReader;
import io.massifdb.expression.codec.KeyWriter;
import io.massifdb.expression.collation.KeyOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Ranges by their lower and then their upper bound, the empty one first; multiranges range by
/// range. A key has for each bound a tag (1 below all, 2 a value, 3 above all), behind a 2 the
/// value as a key column and its side (0 before, 1 at, 2 behind), and ends with 0.
final class RangeOrder implements KeyOrder {
  private static final int END = 0;
  private static final int BELOW_ALL = 1;
  private static final int VALUE = 2;
  private static final int ABOVE_ALL = 3;

  private final RangeType type;

  RangeOrder(RangeType type) {
    this.type = type;
  }

  @Override
  public byte[] key(Object value) {
    KeyWriter out = new KeyWriter();
    for (Range range : type.ranges(value)) {
      write(out, range.lower());
      write(out, range.upper());
    }
    return out.writeId(END).toBytes();
  }

  private void write(KeyWriter out, Bound bound) {
    if (bound.value() == null) {
      out.writeId(bound.lower() ? BELOW_ALL : ABOVE_ALL);
    } else {
      out.writeId(VALUE).write(bound.value(), column()).writeId(bound.offset() + 1L);
    }
  }

  @Override
  public Object value(byte[] key) {
    KeyReader in = new KeyReader(key);
    List<Range> ranges = new ArrayList<>();
    for (long tag = in.readId(); tag != END; tag = in.readId()) {
      ranges.add(new Range(read(in, tag, true), read(in, in.readId(), false)));
    }
    return type.datum(ranges);
  }

  private Bound read(KeyReader in, long tag, boolean lower) {
    return tag == VALUE
        ? type.bound(in.read(column()), in.readId() == 1, lower)
        : Bound.none(lower);
  }

  private KeyColumn column() {
    return new KeyColumn(type.subtype(), false, false);
  }

  @Override
  public boolean isExact() {
    return KeyCodec.isExact(type.subtype());
  }

  @Override
  public int compare(Object left, Object right) {
    return Arrays.compare(
        type.ranges(left).toArray(Range[]::new), type.ranges(right).toArray(Range[]::new));
  }
}
