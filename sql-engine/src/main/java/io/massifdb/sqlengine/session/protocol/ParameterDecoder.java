package io.massifdb.sqlengine.session.protocol;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.BinaryFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.FrontendMessage;
import io.massifdb.sqlengine.execution.plan.PreparedStatement;
import io.massifdb.sqlengine.execution.portal.ResultEncoder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decodes the values of a Bind or a FunctionCall, each in text or binary form.
public final class ParameterDecoder {
  private ParameterDecoder() {}

  static List<@Nullable Object> decoded(
      FrontendMessage.Bind bind,
      PreparedStatement statement,
      TextEncoding encoding,
      EvaluationContext evaluation) {
    List<SqlType> types = statement.parameterTypes();
    if (bind.parameters().size() != types.size()) {
      throw new SqlException(
          SqlState.PROTOCOL_VIOLATION,
          "bind message supplies %d parameters, but prepared statement \"%s\" requires %d"
              .formatted(bind.parameters().size(), bind.statement(), types.size()));
    }
    return decoded(bind.parameters(), bind.parameterFormats(), types, encoding, evaluation);
  }

  public static List<@Nullable Object> decoded(
      List<byte @Nullable []> given,
      short[] formats,
      List<SqlType> types,
      TextEncoding encoding,
      EvaluationContext evaluation) {
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      byte[] value = given.get(i);
      short format = ResultEncoder.format(formats, i, types.size());
      values.add(value == null ? null : decode(value, types.get(i), format, encoding, evaluation));
    }
    return values;
  }

  private static Object decode(
      byte[] value,
      SqlType type,
      short format,
      TextEncoding encoding,
      EvaluationContext evaluation) {
    return format == 1
        ? BinaryFormat.decode(value, type, encoding)
        : TextParser.parse(encoding.decode(value), type, evaluation);
  }
}
