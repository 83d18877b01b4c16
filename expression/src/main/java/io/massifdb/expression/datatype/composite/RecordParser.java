package io.massifdb.expression.datatype.composite;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the text of a row, `("Side St",99,)`: an empty field is NULL, quotes are doubled or behind
/// a backslash.
final class RecordParser {
  private final String text;
  private final RowType type;
  private int at;

  private RecordParser(String text, RowType type) {
    this.text = text;
    this.type = type;
  }

  static RecordValue parse(String text, RowType type, EvaluationContext context) {
    return new RecordParser(text, type).parse(context);
  }

  private SqlException malformed(String detail) {
    return new SqlException(
        SqlState.INVALID_TEXT_REPRESENTATION,
        "malformed record literal: \"" + text + "\"",
        detail,
        null);
  }

  private RecordValue parse(EvaluationContext context) {
    String trimmed = Texts.trim(text);
    at = text.indexOf('(') + 1;
    if (!trimmed.startsWith("(")) {
      throw malformed("Missing left parenthesis.");
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (RowType.Field field : type.fields()) {
      if (!values.isEmpty() && next() != ',') {
        throw malformed("Too few columns.");
      }
      String value = field();
      values.add(
          value == null ? null : Casts.cast(value, SqlType.UNKNOWN, field.type(), true, context));
    }
    if (next() != ')') {
      throw malformed("Too many columns.");
    }
    if (!Texts.trim(text.substring(at)).isEmpty()) {
      throw malformed("Junk after right parenthesis.");
    }
    return new RecordValue(type.types(), values);
  }

  private char next() {
    LongLoop.turn(at);
    if (at >= text.length()) {
      throw malformed("Unexpected end of input.");
    }
    return text.charAt(at++);
  }

  /// Up to the comma or parenthesis behind the field.
  private @Nullable String field() {
    StringBuilder value = new StringBuilder();
    boolean quoted = false;
    boolean any = false;
    while (quoted || !ends()) {
      char c = next();
      if (c == '\\') {
        value.append(next());
      } else if (c != '"') {
        value.append(c);
      } else if (quoted && at < text.length() && text.charAt(at) == '"') {
        value.append(next());
      } else {
        quoted = !quoted;
      }
      any = true;
    }
    return any ? value.toString() : null;
  }

  private boolean ends() {
    if (at >= text.length()) {
      throw malformed("Unexpected end of input.");
    }
    return text.charAt(at) == ',' || text.charAt(at) == ')';
  }
}
