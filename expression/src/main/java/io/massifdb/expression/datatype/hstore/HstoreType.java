package io.massifdb.expression.datatype.hstore;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteReader;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.datatype.pairs.Hstore;
import io.massifdb.expression.json.JsonText;
import io.massifdb.expression.memory.LongLoop;
import io.massifdb.expression.text.LongTexts;
import io.massifdb.expression.text.SearchedText;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The text and binary forms of `hstore`, and its casts.
public final class HstoreType implements DataType {
  private static final String QUOTED = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
  private static final Pattern PAIR =
      Pattern.compile(
          "\\G\\s*+(?:"
              + QUOTED
              + "|(?!\")((?:[^\\s=\\\\]++|\\\\.)++))\\s*+=>\\s*+(?:"
              + QUOTED
              + "|(?!\")((?:[^\\s,\\\\]++|\\\\.)++))\\s*+(?:,|\\z)",
          Pattern.DOTALL);
  private static final Pattern ESCAPED = Pattern.compile("\\\\(.)", Pattern.DOTALL);

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    Map<String, @Nullable String> pairs = new HashMap<>();
    int end = 0;
    for (Matcher it = PAIR.matcher(SearchedText.of(text)); it.find(); end = it.end()) {
      Hstore.add(pairs, word(it, 1), "null".equalsIgnoreCase(it.group(4)) ? null : word(it, 3));
    }
    if (!text.substring(end).isBlank()) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "syntax error in hstore, near position " + end);
    }
    return Hstore.datum(pairs);
  }

  private static String word(Matcher pair, int quoted) {
    return ESCAPED
        .matcher(
            SearchedText.of(Objects.requireNonNullElse(pair.group(quoted), pair.group(quoted + 1))))
        .replaceAll("$1");
  }

  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    return LongTexts.join(
        ", ",
        LongLoop.map(
            Hstore.of((byte[]) value).entrySet(),
            it ->
                quoted(it.getKey())
                    + "=>"
                    + (it.getValue() == null ? "NULL" : quoted(it.getValue()))));
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  @Override
  public void send(ByteWriter out, Object value, SqlType type, TextEncoding encoding) {
    Hstore.write(out, Hstore.of((byte[]) value), encoding);
  }

  @Override
  public Object receive(ByteReader in, SqlType type, TextEncoding encoding) {
    return Hstore.datum(Hstore.read(in, encoding));
  }

  @Override
  public String casts(Casts.Context context) {
    return context == Casts.Context.EXPLICIT ? "hstore>json,jsonb _text>hstore" : "";
  }

  @Override
  public Object convert(
      Object value, SqlType from, SqlType to, boolean explicit, EvaluationContext context) {
    if (value instanceof ArrayValue pairs) {
      return Hstore.ofArray(pairs);
    }
    String json = Hstore.json((byte[]) value, false);
    return to.kind() == TypeKind.JSONB ? JsonText.canonical(json) : json;
  }
}
