package io.massifdb.expression.datatype.scalar;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Tids;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// `tid`, the type of `ctid`. Its text is `(block,offset)`.
public final class TidType implements DataType {
  /// The digits suffice for a key of 8,000 bytes, and bound the time to convert them.
  private static final Pattern TEXT =
      Pattern.compile("\\s*+\\(\\s*+(\\d{1,20000}),\\s*+(\\d{1,5})\\)\\s*+");

  private static final int OFFSET_MASK = (1 << Tids.OFFSET_BITS) - 1;

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > OFFSET_MASK) {
      throw type.invalidInput(text);
    }
    BigInteger block = new BigInteger(parts.group(1));
    return Tids.datum(block.shiftLeft(Tids.OFFSET_BITS).or(new BigInteger(parts.group(2))));
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    BigInteger number = Tids.number((byte[]) value);
    return "(" + number.shiftRight(Tids.OFFSET_BITS) + "," + Tids.offset(number) + ")";
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    BigInteger number = Tids.number((byte[]) value);
    if (!Tids.isOfPage(number)) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "the binary form of ctid is not supported")
          .withHint("Select ctid::text, and compare ctid with $1::text::tid.");
    }
    out.writeInt((int) (number.longValue() >> Tids.OFFSET_BITS));
    out.writeShort(Tids.offset(number));
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return Tids.datum(new BigInteger(1, in.readBytes(Tids.PAGE_BYTES)));
  }
}
