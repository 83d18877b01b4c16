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
import io.massifdb.expression.value.DateTimes;

/// `date`. A value counts days from 1970.
public final class DateType implements DataType {
  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    DateTimeText input = new DateTimeText(text, "date");
    DateTimeDecoder fields = DateTimeDecoder.dateAndTime(input, context);
    Long special = fields.special();
    if (special != null) {
      return DateTimes.timestampToDate(special);
    }
    long days = fields.days();
    try {
      return DateTimes.checkedDate(days);
    } catch (SqlException _) {
      throw input.outOfRange("date");
    }
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return DateTimeFormat.formatDate((Long) value, context.textStyle().dates());
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    long days = (Long) value;
    out.writeInt((int) (DateTimes.isInfiniteDate(days) ? days : days - DateTimes.DAYS_2000));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    long days = in.readInt();
    return DateTimes.isInfiniteDate(days)
        ? days
        : DateTimes.checkedDate(days + DateTimes.DAYS_2000);
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    return DateTimes.timestampToDate(TimestampType.local(value, from, context));
  }
}
