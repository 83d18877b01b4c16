package io.massifdb.expression.collation;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.util.ULocale;

/// Upper and lower case as a language has them.
final class IcuCase {
  private IcuCase() {}

  static String lower(String text, String locale) {
    return UCharacter.toLowerCase(new ULocale(locale), text);
  }

  static String upper(String text, String locale) {
    return UCharacter.toUpperCase(new ULocale(locale), text);
  }

  static String title(String text, String locale) {
    return UCharacter.toTitleCase(new ULocale(locale), text, null);
  }
}
