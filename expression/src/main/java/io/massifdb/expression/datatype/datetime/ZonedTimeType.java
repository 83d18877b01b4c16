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
import io.massifdb.expression.value.ZonedTimes;

/// `timetz`; [ZonedTimes] describes its values.
public final class ZonedTimeType implements DataType {
  /// Without a date, the offset is the one that the zone has today.
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    DateTimeDecoder fields =
        DateTimeDecoder.timeOfDay(new DateTimeText(text, "time with time zone"), context);
    return ZonedTimes.onDay(fields.daysOrToday(), fields.time(), fields.zone());
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return DateTimeFormat.formatTimeTz((Long) value);
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    out.writeLong(ZonedTimes.time((Long) value));
    out.writeInt(-ZonedTimes.offset((Long) value));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    long time = TimeType.checked(in.readLong());
    int offset = -in.readInt();
    if (!ZonedTimes.isOffset(offset)) {
      throw new SqlException(
          SqlState.INVALID_TIME_ZONE_DISPLACEMENT_VALUE, "time zone displacement out of range");
    }
    return ZonedTimes.of(time, offset);
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    if (from.kind() != TypeKind.TIME) {
      return ZonedTimes.at((Long) value, context.timeZone());
    }
    long now = DateTimes.toLocal(context.transactionMicros(), context.timeZone());
    return ZonedTimes.onDay(DateTimes.timestampToDate(now), (Long) value, context.timeZone());
  }

  @Override
  public Object fit(Object value, SqlType type, boolean explicit) {
    return ZonedTimes.round((Long) value, type.precision());
  }
}
