package io.massifdb.expression.collation;

import io.massifdb.expression.text.Texts;
import java.nio.charset.StandardCharsets;

/// The order of each [BuiltinLocale]. A key is the text in UTF-8.
///
/// @param padded whether trailing blanks do not count
record CodePointOrder(boolean padded) implements KeyOrder {
  private String significant(Object value) {
    return padded ? Texts.stripBlanks((String) value) : (String) value;
  }

  @Override
  public byte[] key(Object value) {
    return significant(value).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public Object value(byte[] key) {
    return new String(key, StandardCharsets.UTF_8);
  }

  @Override
  public boolean isExact() {
    return !padded;
  }

  @Override
  public int compare(Object left, Object right) {
    return Texts.compareText(significant(left), significant(right));
  }
}
