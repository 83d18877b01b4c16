package io.massifdb.expression.datatype.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datetime.DateTimeFormat;
import io.massifdb.expression.datetime.DateTimeText;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.zone.Zone;

/// `timestamp` and `timestamptz`. A value counts µs from 1970.
public final class TimestampType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    boolean zoned = type.kind() == TypeKind.TIMESTAMPTZ;
    DateTimeText input = new DateTimeText(text, zoned ? "timestamp with time zone" : "timestamp");
    DateTimeDecoder fields = DateTimeDecoder.dateAndTime(input, context);
    Long special = fields.special();
    if (special != null) {
      return special;
    }
    long days = fields.days();
    try {
      long local = Math.addExact(Math.multiplyExact(days, DateTimes.MICROS_PER_DAY), fields.time());
      return DateTimes.fromLocal(local, zoned ? fields.zone() : Zone.UTC);
    } catch (ArithmeticException | SqlException _) {
      throw input.outOfRange("timestamp");
    }
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    Zone zone = type.kind() == TypeKind.TIMESTAMPTZ ? context.timeZone() : null;
    return DateTimeFormat.formatTimestamp((Long) value, zone, context.textStyle().dates());
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    long micros = (Long) value;
    out.writeLong(DateTimes.isInfinite(micros) ? micros : micros - DateTimes.MICROS_2000);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    long micros = in.readLong();
    if (DateTimes.isInfinite(micros)) {
      return micros;
    }
    if (micros > Long.MAX_VALUE - DateTimes.MICROS_2000) {
      throw DateTimes.outOfRange();
    }
    return DateTimes.checkedTimestamp(micros + DateTimes.MICROS_2000);
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    long micros =
        from.kind() == TypeKind.DATE ? DateTimes.dateToTimestamp((Long) value) : (Long) value;
    if (to.kind() == TypeKind.TIMESTAMPTZ) {
      return DateTimes.fromLocal(micros, context.timeZone());
    }
    return from.kind() == TypeKind.DATE
        ? micros
        : DateTimes.toTimestamp(micros, context.timeZone());
  }

  /// A timestamp of either type as the clocks of the session show it.
  static long local(Object value, SqlType type, EvaluationContext context) {
    return type.kind() == TypeKind.TIMESTAMPTZ
        ? DateTimes.toLocal((Long) value, context.timeZone())
        : (Long) value;
  }

  @Override
  public Object fit(Object value, SqlType type, boolean explicit) {
    return DateTimes.roundTimestamp((Long) value, type.precision());
  }
}
