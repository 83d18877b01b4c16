package io.massifdb.expression.collation;

import io.massifdb.expression.text.Texts;

/// The order of `citext` under a collation: that of its values in lower case.
public record CaselessOrder(KeyOrder ofText) implements KeyOrder {
  @Override
  public byte[] key(Object value) {
    return ofText.key(Texts.lower((String) value));
  }

  @Override
  public Object value(byte[] key) {
    return ofText.value(key);
  }

  @Override
  public int compare(Object left, Object right) {
    return ofText.compare(Texts.lower((String) left), Texts.lower((String) right));
  }
}
