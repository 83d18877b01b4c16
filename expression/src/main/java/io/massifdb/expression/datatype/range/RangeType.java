package io.massifdb.expression.datatype.range;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.codec.DatumCodec;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.Comparisons;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.CheckedArithmetic;
import io.massifdb.expression.value.DateTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
  private final boolean discrete;
  private final RangeOrder order = new RangeOrder(this);

  private RangeType(SqlType subtype, boolean multirange, boolean discrete) {
    this.discrete = discrete;
    this.subtype = subtype;
    this.multirange = multirange;
  }

  /// A built-in type. Unlike those of users, it has a canonical form if its subtype is discrete.
  public static RangeType builtIn(SqlType subtype, boolean multirange) {
    return new RangeType(
        subtype, multirange, subtype.kind().isInteger() || subtype.kind() == TypeKind.DATE);
  }

  /// Null unless it is a range or a multirange.
  public static @Nullable RangeType of(SqlType type) {
    RangeDefinition defined = type.range();
    if (defined != null) {
      return new RangeType(defined.subtype(), defined.isMultirange(), false);
    }
    return DataTypes.of(type.kind()) instanceof RangeType ranges ? ranges : null;
  }

  public static RangeType required(SqlType type) {
    return Objects.requireNonNull(of(type));
  }

  /// The range type or the multirange type of the pair to which a type belongs.
  public static SqlType ofPair(SqlType type, boolean multirange) {
    RangeDefinition defined = type.range();
    return defined == null
        ? over(required(type).subtype, multirange)
        : (defined.isMultirange() == multirange ? defined : defined.twin()).type();
  }

  private static SqlType over(SqlType subtype, boolean multirange) {
    for (TypeKind kind : TypeKind.values()) {
      if (DataTypes.of(kind) instanceof RangeType it
          && it.multirange == multirange
          && it.subtype.sameKind(subtype)) {
        return SqlType.of(kind);
      }
    }
    throw new AssertionError("no built-in ranges of " + subtype);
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
      LongLoop.turn(ranges.size());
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
    for (int i = 0; i < set.size(); i++) {
      LongLoop.turn(i);
      write(out, set.get(i), value -> DatumCodec.write(out, value, subtype));
    }
    return out.toBytes();
  }

  Bound bound(@Nullable Object value, boolean inclusive, boolean lower) {
    return new Bound(value, subtype, inclusive, lower);
  }

  /// The range of one value, to ask what contains it.
  public Range point(Object value) {
    return new Range(bound(value, true, true), bound(value, true, false));
  }

  /// The range between bounds that a user gave, in its canonical form.
  Range checked(Bound lower, Bound upper) {
    if (lower.value() != null
        && upper.value() != null
        && Comparisons.compare(lower.value(), upper.value(), subtype) > 0) {
      throw new SqlException(
          SqlState.DATA_EXCEPTION,
          "range lower bound must be less than or equal to range upper bound");
    }
    return lower.compareTo(upper) > 0
        ? Range.EMPTY
        : Range.between(canonical(lower), canonical(upper));
  }

  private Bound canonical(Bound bound) {
    if (!discrete || !(bound.value() instanceof Long value) || bound.inclusive() == bound.lower()) {
      return bound;
    }
    if (subtype.kind() == TypeKind.DATE && !DateTimes.isInfiniteDate(value)) {
      return bound(DateTimes.checkedDate(value + 1), bound.lower(), bound.lower());
    }
    if (!subtype.kind().isInteger()) {
      return bound;
    }
    if (value == Long.MAX_VALUE) {
      throw CheckedArithmetic.integerOutOfRange(subtype);
    }
    return bound(
        CheckedArithmetic.checkedInteger(value + 1, subtype), bound.lower(), bound.lower());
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

  private Range read(int flags, Supplier<Object> values) {
    return new Range(
        bound((flags & NO_LOWER) != 0 ? null : values.get(), (flags & LOWER_INCLUSIVE) != 0, true),
        bound(
            (flags & NO_UPPER) != 0 ? null : values.get(), (flags & UPPER_INCLUSIVE) != 0, false));
  }

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return datum(new RangeParser(text, this, context).parse());
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return multirange
        ? "{"
            + LongTexts.join(",", LongLoop.map(ranges(value), range -> text(range, context)))
            + "}"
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

  private String text(Bound bound, EvaluationContext context) {
    if (bound.value() == null) {
      return "";
    }
    String text = TextFormat.format(bound.value(), subtype, context);
    boolean plain =
        !text.isEmpty()
            && text.chars().noneMatch(c -> "\"\\()[],".indexOf(c) >= 0 || Texts.isSpace(c));
    return plain ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\"\"") + '"';
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    if (!multirange) {
      out.writeBytes(binary(range(value), encoding));
      return;
    }
    List<Range> ranges = ranges(value);
    out.writeInt(ranges.size());
    for (int i = 0; i < ranges.size(); i++) {
      LongLoop.turn(i);
      writeCounted(out, binary(ranges.get(i), encoding));
    }
  }

  private byte[] binary(Range range, TextEncoding encoding) {
    ByteWriter out = new ByteWriter(32);
    write(out, range, value -> writeCounted(out, BinaryFormat.encode(value, subtype, encoding)));
    return out.toBytes();
  }

  private static void writeCounted(ByteWriter out, byte[] bytes) {
    out.writeInt(bytes.length);
    out.writeBytes(bytes);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    if (!multirange) {
      return datum(received(in, encoding));
    }
    List<Range> ranges = new ArrayList<>();
    for (long count = Integer.toUnsignedLong(in.readInt()); count > 0; count--) {
      LongLoop.turn(ranges.size());
      ranges.add(received(new ByteReader(in.readBytes(in.readInt())), encoding));
    }
    return datum(RangeSets.of(ranges));
  }

  private Range received(ByteReader in, TextEncoding encoding) {
    int flags = in.readByte();
    if ((flags & EMPTY) != 0) {
      return Range.EMPTY;
    }
    Range given =
        read(flags, () -> BinaryFormat.decode(in.readBytes(in.readInt()), subtype, encoding));
    return checked(given.lower(), given.upper());
  }

  @Override
  public KeyOrder order(SqlType type) {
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

  /// Returns the name of the range type, or of its multirange type.
  String name(boolean ofMultirange) {
    return over(subtype, ofMultirange).kind().catalogName();
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return value;
  }
}
