package io.massifdb.expression.datatype.datetime;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datetime.IntervalParser;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.IntervalFields;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.DateTimes;
import io.massifdb.expression.value.Interval;

/// `interval`.
public final class IntervalType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return IntervalParser.parse(text, type.scale(), context.textStyle().intervals());
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return context.textStyle().intervals().format((Interval) value);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    Interval interval = (Interval) value;
    if (interval.hasExtremeParts() && !interval.infinite()) {
      throw DateTimes.intervalOutOfRange()
          .withDetail("In binary form, this finite interval would be read as an infinite one.");
    }
    out.writeLong(interval.micros());
    out.writeInt(interval.days());
    out.writeInt(interval.months());
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    long micros = in.readLong();
    int days = in.readInt();
    return new Interval(in.readInt(), days, micros).withExtremesInfinite();
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return new Interval(0, 0, (Long) value);
  }

  @Override
  public Object fit(Object value, SqlType type, boolean explicit) {
    if (((Interval) value).infinite()) {
      return value;
    }
    Interval cut = cut((Interval) value, type.scale());
    if (type.precision() < 0 || type.precision() >= 6) {
      return cut;
    }
    long half = Math.powExact(10L, 6 - type.precision()) / 2;
    if (cut.micros() > Long.MAX_VALUE - half || cut.micros() < half - Long.MAX_VALUE) {
      throw DateTimes.intervalOutOfRange();
    }
    return new Interval(cut.months(), cut.days(), DateTimes.round(cut.micros(), type.precision()));
  }

  /// The interval without what is finer than the finest field.
  private static Interval cut(Interval interval, int fields) {
    return switch (IntervalFields.finest(fields)) {
      case "year" -> new Interval(interval.months() / 12 * 12, 0, 0);
      case "month" -> new Interval(interval.months(), 0, 0);
      case "day" -> new Interval(interval.months(), interval.days(), 0);
      case "hour" -> cut(interval, DateTimes.MICROS_PER_HOUR);
      case "minute" -> cut(interval, DateTimes.MICROS_PER_MINUTE);
      default -> interval;
    };
  }

  private static Interval cut(Interval interval, long unit) {
    return new Interval(interval.months(), interval.days(), interval.micros() / unit * unit);
  }
}
