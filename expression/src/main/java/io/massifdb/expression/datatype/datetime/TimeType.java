package io.massifdb.expression.datatype.datetime;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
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
import io.massifdb.expression.value.Interval;
import io.massifdb.expression.value.ZonedTimes;

/// `time`. A value counts µs from midnight.
public final class TimeType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    return DateTimeDecoder.timeOfDay(new DateTimeText(text, "time"), context).time();
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return DateTimeFormat.formatTime((Long) value);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeLong((Long) value);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return checked(in.readLong());
  }

  static long checked(long micros) {
    if (micros < 0 || micros > DateTimes.MICROS_PER_DAY) {
      throw new SqlException(SqlState.DATETIME_FIELD_OVERFLOW, "time out of range");
    }
    return micros;
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    if (value instanceof Interval interval) {
      if (interval.infinite()) {
        throw new SqlException(
            SqlState.DATETIME_FIELD_OVERFLOW, "cannot convert infinite interval to time");
      }
      return Math.floorMod(interval.micros(), DateTimes.MICROS_PER_DAY);
    }
    return from.kind() == TypeKind.TIMETZ
        ? ZonedTimes.time((Long) value)
        : Math.floorMod(TimestampType.local(value, from, context), DateTimes.MICROS_PER_DAY);
  }

  @Override
  public Object fit(Object value, SqlType type, boolean explicit) {
    return DateTimes.round((Long) value, type.precision());
  }
}
