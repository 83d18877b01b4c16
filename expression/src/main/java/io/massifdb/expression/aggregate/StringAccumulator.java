package io.massifdb.expression.aggregate;

import io.massifdb.expression.type.SqlType;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// string_agg. The state keeps the delimiter before every value, even the first, because merging
/// partial states needs it. The result omits the first delimiter.
final class StringAccumulator extends BoxedAccumulator<StringAccumulator.Text> {
  /// The text so far, and the length of the first delimiter at its front.
  static final class Text {
    private final StringBuilder text = new StringBuilder();
    private final int delimiterLength;

    private Text(int delimiterLength) {
      this.delimiterLength = delimiterLength;
    }
  }

  /// If true, the values are bytea, held as Latin-1 strings.
  private final boolean binary;

  StringAccumulator(boolean binary) {
    this.binary = binary;
  }

  private static @Nullable Object text(@Nullable Object value) {
    return value instanceof byte[] bytes ? new String(bytes, StandardCharsets.ISO_8859_1) : value;
  }

  @Override
  public void addRow(int group, @Nullable Object[] arguments) {
    if (text(arguments[0]) instanceof String value) {
      String delimiter = text(arguments[1]) instanceof String given ? given : "";
      getOrMake(group, () -> new Text(delimiter.length())).text.append(delimiter).append(value);
      kept(value);
    }
  }

  @Override
  public SqlType stateType() {
    return SqlType.TEXT;
  }

  /// `length:text`.
  @Override
  public @Nullable Object state(int group) {
    Text state = get(group);
    return state == null ? null : state.delimiterLength + ":" + state.text;
  }

  @Override
  public void merge(int group, @Nullable Object state) {
    if (state instanceof String packed) {
      int colon = packed.indexOf(':');
      int delimiterLength = Integer.parseInt(packed.substring(0, colon));
      getOrMake(group, () -> new Text(delimiterLength))
          .text
          .append(packed, colon + 1, packed.length());
      kept(packed);
    }
  }

  @Override
  public @Nullable Object result(int group) {
    Text state = get(group);
    String all = state == null ? null : state.text.substring(state.delimiterLength);
    return binary && all != null ? all.getBytes(StandardCharsets.ISO_8859_1) : all;
  }
}
