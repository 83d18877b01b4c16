package io.massifdb.expression.codec;

import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;

/// Values of enums and composite types whose definition has changed.
public final class UserValues {
  private UserValues() {}

  /// The text of the same value under the new definition: with the new names of labels, and NULL
  /// for new fields.
  public static String respelled(String text, SqlType before, SqlType after) {
    ByteWriter bytes = new ByteWriter(text.length());
    DatumCodec.write(bytes, TextParser.parse(text, before, EvaluationContext.NONE), before);
    Object value = DatumCodec.read(new ByteReader(bytes.toBytes()), after);
    return TextFormat.format(value, after, EvaluationContext.NONE);
  }
}
