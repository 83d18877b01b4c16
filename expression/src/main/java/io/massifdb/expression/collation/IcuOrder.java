package io.massifdb.expression.collation;

import com.ibm.icu.text.Collator;
import com.ibm.icu.util.ULocale;
import com.ibm.icu.util.VersionInfo;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.bytes.ByteWriter;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.text.Texts;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Orders strings with an ICU collator. A key is ICU's sort key, which ends with its only zero
/// byte. For a deterministic collation the UTF-8 text follows, which breaks ties and lets the value
/// be decoded.
record IcuOrder(Collation collation, boolean padded) implements KeyOrder {
  static final String VERSION =
      VersionInfo.ICU_VERSION.getMajor() + "." + VersionInfo.ICU_VERSION.getMinor();

  private static final int COLLATORS_MAX = 256;
  private static final Map<String, Collator> COLLATORS = new ConcurrentHashMap<>();

  static Collator collator(String locale) {
    Collator known = COLLATORS.get(locale);
    if (known != null) {
      return known;
    }
    if (COLLATORS.size() >= COLLATORS_MAX) {
      COLLATORS.clear();
    }
    try {
      return COLLATORS.computeIfAbsent(
          locale, it -> Collator.getInstance(new ULocale(it)).freeze());
    } catch (IllegalArgumentException | UnsupportedOperationException e) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "could not open collator for locale \"" + locale + "\": " + e.getMessage());
    }
  }

  private String significant(Object value) {
    return padded ? Texts.stripBlanks((String) value) : (String) value;
  }

  @Override
  public byte[] key(Object value) {
    collation.requireThisVersion();
    String text = significant(value);
    Headroom.require(8L * text.length());
    ByteWriter key = new ByteWriter(32);
    key.writeBytes(collator(collation.locale()).getCollationKey(text).toByteArray());
    if (collation.deterministic()) {
      key.writeBytes(text.getBytes(StandardCharsets.UTF_8));
    }
    return key.toBytes();
  }

  @Override
  public Object value(byte[] key) {
    int start = 0;
    while (start < key.length && key[start++] != 0) {
      // Skips the sort key.
    }
    return collation.deterministic()
        ? new String(key, start, key.length - start, StandardCharsets.UTF_8)
        : "…";
  }

  @Override
  public boolean isExact() {
    return collation.deterministic() && !padded;
  }

  @Override
  public int compare(Object left, Object right) {
    String one = significant(left);
    String other = significant(right);
    if (one.equals(other)) {
      return 0;
    }
    collation.requireThisVersion();
    int order = collator(collation.locale()).compare(one, other);
    return order == 0 && collation.deterministic() ? Texts.compareText(one, other) : order;
  }
}
