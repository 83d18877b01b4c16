package io.massifdb.expression.collation;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.util.ULocale;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Texts;
import io.massifdb.kvapi.admission.Work;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// The locales of the collation provider `builtin`. All order strings by code point. They differ in
/// the case that they give to letters.
public enum BuiltinLocale {
  /// Only ASCII has letters.
  C("C"),
  /// One letter becomes one letter, as under the database's collation.
  C_UTF8("C.UTF-8"),
  /// One letter may become several: `ß` becomes `SS`.
  PG_UNICODE_FAST("PG_UNICODE_FAST");

  /// Sets these locales apart from ICU's in [Collation#locale].
  private static final String PREFIX = "builtin:";

  private static final int ASCII_END = 0x80;

  private final String sqlName;

  BuiltinLocale(String sqlName) {
    this.sqlName = sqlName;
  }

  public String sqlName() {
    return sqlName;
  }

  /// @throws SqlException 42809 if the provider has no such locale
  public static BuiltinLocale require(String name) {
    BuiltinLocale locale = named(name);
    if (locale == null) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "invalid locale name \"" + name + "\" for builtin provider");
    }
    return locale;
  }

  private static @Nullable BuiltinLocale named(String name) {
    return switch (name) {
      case "C" -> C;
      case "C.UTF-8", "C.UTF8" -> C_UTF8;
      case "PG_UNICODE_FAST" -> PG_UNICODE_FAST;
      default -> null;
    };
  }

  /// Returns the locale that a [Collation#locale] stands for, or null if it is not of this
  /// provider.
  public static @Nullable BuiltinLocale ofStored(String locale) {
    return locale.startsWith(PREFIX) ? named(locale.substring(PREFIX.length())) : null;
  }

  /// The collation has ICU's version, because ICU's tables give the case of letters.
  public Collation collation(String name) {
    return new Collation(name, PREFIX + sqlName, true, IcuOrder.VERSION, false);
  }

  String lower(String text) {
    return this == PG_UNICODE_FAST
        ? UCharacter.toLowerCase(ULocale.ROOT, text)
        : oneToOne(text, UCharacter::toLowerCase);
  }

  String upper(String text) {
    return this == PG_UNICODE_FAST
        ? UCharacter.toUpperCase(ULocale.ROOT, text)
        : oneToOne(text, UCharacter::toUpperCase);
  }

  String fold(String text) {
    return this == PG_UNICODE_FAST
        ? UCharacter.foldCase(text, true)
        : oneToOne(text, point -> UCharacter.foldCase(point, true));
  }

  private String oneToOne(String text, IntUnaryOperator mapping) {
    return Texts.mapCase(
        text, point -> this == C && point >= ASCII_END ? point : mapping.applyAsInt(point));
  }

  /// A word is a run of letters and digits.
  String title(String text) {
    StringBuilder out = new StringBuilder(text.length());
    int start = 0;
    while (start < text.length()) {
      Work.step();
      boolean word = isInWord(text.codePointAt(start));
      int second = text.offsetByCodePoints(start, 1);
      int end = second;
      while (end < text.length() && isInWord(text.codePointAt(end)) == word) {
        end = text.offsetByCodePoints(end, 1);
      }
      String first = text.substring(start, second);
      // The lower case of a sigma depends on what stands before it.
      String lowered = lower(text.substring(start, end));
      out.append(capital(first)).append(lowered, lower(first).length(), lowered.length());
      start = end;
    }
    return out.toString();
  }

  private String capital(String letter) {
    return this == PG_UNICODE_FAST
        ? UCharacter.toTitleCase(ULocale.ROOT, letter, null)
        : upper(letter);
  }

  private boolean isInWord(int point) {
    if (point < ASCII_END) {
      return Character.isLetterOrDigit(point);
    }
    return this != C
        && (UCharacter.isUAlphabetic(point)
            || (this == PG_UNICODE_FAST && UCharacter.isDigit(point)));
  }
}
