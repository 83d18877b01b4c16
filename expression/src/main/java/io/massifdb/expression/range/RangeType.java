package io.massifdb.expression.range;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.codec.ByteReader;
import io.massifdb.expression.codec.ByteWriter;
import io.massifdb.expression.codec.DatumCodec;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.TextFormat;
import io.massifdb.expression.type.Casts;
import io.massifdb.expression.type.DataType;
import io.massifdb.expression.type.KeyOrder;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.DateTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A range type or a multirange type. A datum of either is its ranges that are not empty, in order:
/// for each a byte of PostgreSQL's flags, and the bounds that it has as [DatumCodec] writes them.
public final class RangeType implements DataType {
  private static final int EMPTY = 1;
  private static final int LOWER_INCLUSIVE = 2;
  private static final int UPPER_INCLUSIVE = 4;
  private static final int NO_LOWER = 8;
  private static final int NO_UPPER = 16;

  private final SqlType subtype;
  private final boolean multirange;
  private final RangeOrder order = new RangeOrder(this);

  private RangeType(SqlType subtype, boolean multirange) {
    this.subtype = subtype;
    this.multirange = multirange;
  }

  public static RangeType ofRanges(SqlType subtype) {
    return new RangeType(subtype, false);
  }

  public static RangeType ofMultiranges(SqlType subtype) {
    return new RangeType(subtype, true);
  }

  /// Null unless it is a range or a multirange.
  public static @Nullable RangeType of(SqlType type) {
    return type.kind().dataType() instanceof RangeType ranges ? ranges : null;
  }

  /// The range or multirange type over a subtype; null when there is none.
  public static @Nullable SqlType over(SqlType subtype, boolean multirange) {
    for (TypeKind kind : TypeKind.values()) {
      if (kind.dataType() instanceof RangeType it
          && it.multirange == multirange
          && it.subtype.sameKind(subtype)) {
        return SqlType.of(kind);
      }
    }
    return null;
  }

  public SqlType subtype() {
    return subtype;
  }

  public boolean isMultirange() {
    return multirange;
  }

  /// The ranges of a value that are not empty, in order.
  public List<Range> ranges(Object datum) {
    ByteReader in = new ByteReader((byte[]) datum);
    List<Range> ranges = new ArrayList<>(1);
    while (!in.atEnd()) {
      ranges.add(read(in.readByte(), () -> DatumCodec.read(in, subtype)));
    }
    return ranges;
  }

  /// A range, or the least range that contains a multirange.
  public Range range(Object datum) {
    return RangeSets.hull(ranges(datum));
  }

  public byte[] datum(Range range) {
    return datum(range.isEmpty() ? List.of() : List.of(range));
  }

  byte[] datum(List<Range> set) {
    ByteWriter out = new ByteWriter(24);
    set.forEach(range -> write(out, range, value -> DatumCodec.write(out, value, subtype)));
    return out.toBytes();
  }

  /// The range between bounds that a user gave, in its canonical form.
  Range checked(Bound lower, Bound upper) {
    if (lower.value() != null
        && upper.value() != null
        && Bound.compareValues(lower.value(), upper.value()) > 0) {
      throw new SqlException(
          SqlState.DATA_EXCEPTION,
          "range lower bound must be less than or equal to range upper bound");
    }
    return lower.compareTo(upper) > 0
        ? Range.EMPTY
        : Range.between(canonical(lower), canonical(upper));
  }

  private Bound canonical(Bound bound) {
    if (!(bound.value() instanceof Long value) || bound.inclusive() == bound.lower()) {
      return bound;
    }
    if (subtype.kind() == TypeKind.DATE && !DateTimes.isInfiniteDate(value)) {
      return new Bound(DateTimes.checkedDate(value + 1), bound.lower(), bound.lower());
    }
    if (!subtype.kind().isInteger()) {
      return bound;
    }
    if (value == Long.MAX_VALUE) {
      throw Casts.integerOutOfRange(subtype);
    }
    return new Bound(Casts.checkedInteger(value + 1, subtype), bound.lower(), bound.lower());
  }

  private static void write(ByteWriter out, Range range, Consumer<Object> values) {
    if (range.isEmpty()) {
      out.writeByte(EMPTY);
      return;
    }
    Object lower = range.lower().value();
    Object upper = range.upper().value();
    out.writeByte(
        (lower == null ? NO_LOWER : range.lower().inclusive() ? LOWER_INCLUSIVE : 0)
            | (upper == null ? NO_UPPER : range.upper().inclusive() ? UPPER_INCLUSIVE : 0));
    if (lower != null) {
      values.accept(lower);
    }
    if (upper != null) {
      values.accept(upper);
    }
  }

  private static Range read(int flags, Supplier<Object> values) {
    return new Range(
        new Bound(
            (flags & NO_LOWER) != 0 ? null : values.get(), (flags & LOWER_INCLUSIVE) != 0, true),
        new Bound(
            (flags & NO_UPPER) != 0 ? null : values.get(), (flags & UPPER_INCLUSIVE) != 0, false));
  }

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return datum(new RangeParser(text, this, context).parse());
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return multirange
        ? ranges(value).stream()
            .map(range -> text(range, context))
            .collect(Collectors.joining(",", "{", "}"))
        : text(range(value), context);
  }

  private String text(Range range, EvaluationContext context) {
    return range.isEmpty()
        ? "empty"
        : (range.lower().inclusive() ? "[" : "(")
            + text(range.lower(), context)
            + ","
            + text(range.upper(), context)
            + (range.upper().inclusive() ? "]" : ")");
  }

  /// Of what needs quotes, the text of a subtype has only blanks.
  private String text(Bound bound, EvaluationContext context) {
    String text = bound.value() == null ? "" : TextFormat.format(bound.value(), subtype, context);
    return text.contains(" ") ? '"' + text + '"' : text;
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    if (!multirange) {
      out.writeBytes(binary(range(value)));
      return;
    }
    List<Range> ranges = ranges(value);
    out.writeInt(ranges.size());
    ranges.forEach(range -> writeCounted(out, binary(range)));
  }

  private byte[] binary(Range range) {
    ByteWriter out = new ByteWriter(32);
    write(out, range, value -> writeCounted(out, BinaryFormat.encode(value, subtype)));
    return out.toBytes();
  }

  private static void writeCounted(ByteWriter out, byte[] bytes) {
    out.writeInt(bytes.length);
    out.writeBytes(bytes);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    if (!multirange) {
      return datum(received(in));
    }
    List<Range> ranges = new ArrayList<>();
    for (int count = in.readInt(); count > 0; count--) {
      ranges.add(received(new ByteReader(in.readBytes(in.readInt()))));
    }
    return datum(RangeSets.of(ranges));
  }

  private Range received(ByteReader in) {
    int flags = in.readByte();
    if ((flags & EMPTY) != 0) {
      return Range.EMPTY;
    }
    Range given = read(flags, () -> BinaryFormat.decode(in.readBytes(in.readInt()), subtype));
    return checked(given.lower(), given.upper());
  }

  @Override
  public KeyOrder order() {
    return order;
  }

  @Override
  public boolean hasStyledText() {
    return subtype.kind().category() == 'D';
  }

  @Override
  public String casts(Casts.Context context) {
    return multirange && context == Casts.Context.EXPLICIT ? name(false) + ">" + name(true) : "";
  }

  /// Of the range type or of the multirange type of the pair.
  String name(boolean ofMultirange) {
    return Objects.requireNonNull(over(subtype, ofMultirange)).kind().catalogName();
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return value;
  }
}
