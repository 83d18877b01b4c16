package io.massifdb.expression.codec;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;

/// PostgreSQL's binary wire forms (`typsend`, `typreceive`).
public final class BinaryFormat {

  private BinaryFormat() {}

  public static byte[] encode(Object value, SqlType type) {
    return encode(value, type, TextEncoding.UTF8);
  }

  /// @param encoding of the texts within the value
  public static byte[] encode(Object value, SqlType type, TextEncoding encoding) {
    ByteWriter out = new ByteWriter(16);
    DataTypes.of(type.kind()).send(out, value, type, encoding);
    return out.toBytes();
  }

  public static Object decode(byte[] bytes, SqlType type) {
    return decode(bytes, type, TextEncoding.UTF8);
  }

  /// Decodes a value, or raises 22P03 if the bytes are not valid for the type.
  public static Object decode(byte[] bytes, SqlType type, TextEncoding encoding) {
    ByteReader in = new ByteReader(bytes);
    Object value;
    try {
      value = DataTypes.fit(DataTypes.of(type.kind()).receive(in, type, encoding), type, false);
    } catch (SqlException exception) {
      if (exception.state().equals(SqlState.DATA_CORRUPTED)) {
        throw new SqlException(SqlState.PROTOCOL_VIOLATION, "insufficient data left in message");
      }
      throw exception;
    }
    if (!in.atEnd()) {
      throw malformed("incorrect binary data format");
    }
    return value;
  }

  public static SqlException malformed(String message) {
    return new SqlException(SqlState.INVALID_BINARY_REPRESENTATION, message);
  }
}
