package io.massifdb.expression.collation;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The order and case rules of the text that names no collation. It never changes, since indexes
/// hold it.
///
/// @param icu whether the provider is ICU. Otherwise it is the C library, whose locales mean ICU's
///   orders here
/// @param name as CREATE DATABASE spelled it; empty for C.UTF-8
public record DatabaseLocale(boolean icu, String name) {
  public static final DatabaseLocale CODE_POINTS = new DatabaseLocale(false, "");

  /// Sorts by code point, and only ASCII has letters.
  public static final DatabaseLocale ASCII = new DatabaseLocale(false, "C");

  /// Sorts by code point, and a letter may become several in another case.
  public static final DatabaseLocale UNICODE_FAST = new DatabaseLocale(false, "PG_UNICODE_FAST");

  private static final Pattern OF_CODE_POINTS = Pattern.compile("(?i)C|POSIX|C\\.UTF-?8");

  /// The encoding and the currency in a name such as `de_DE.UTF-8@euro` do not affect the order.
  private static final Pattern SUFFIXES = Pattern.compile("(\\.[-\\w]+)?(@euro)?$");

  /// Returns the locale that the options of CREATE DATABASE ask for.
  ///
  /// @param inherited that of the template
  public static DatabaseLocale of(Map<String, String> options, DatabaseLocale inherited) {
    Map<String, String> given = new HashMap<>(options);
    given.values().removeIf("default"::equals);
    String provider =
        given
            .getOrDefault("locale_provider", inherited.icu ? "icu" : "libc")
            .toLowerCase(Locale.ROOT);
    if (!Set.of("libc", "icu", "builtin").contains(provider)) {
      throw invalid("unrecognized locale provider: " + provider);
    }
    if (given.containsKey("icu_locale") && !provider.equals("icu")) {
      throw invalid("ICU locale cannot be specified unless locale provider is ICU");
    }
    String all = given.get("locale");
    return switch (provider) {
      case "icu" -> ofIcu(given.getOrDefault("icu_locale", all), inherited);
      case "builtin" -> ofBuiltin(given.getOrDefault("builtin_locale", all), inherited);
      default ->
          ofLibrary(
              given.getOrDefault("lc_collate", all),
              given.getOrDefault("lc_ctype", all),
              inherited.icu ? CODE_POINTS : inherited);
    };
  }

  private static DatabaseLocale ofIcu(@Nullable String name, DatabaseLocale inherited) {
    if (name == null) {
      if (!inherited.icu) {
        throw SqlException.invalidParameter("LOCALE or ICU_LOCALE must be specified");
      }
      return inherited;
    }
    DatabaseLocale locale = new DatabaseLocale(true, name.isEmpty() ? "und" : name);
    var _ = locale.collation();
    return locale;
  }

  private static DatabaseLocale ofBuiltin(@Nullable String name, DatabaseLocale inherited) {
    if (name == null) {
      return inherited.isLanguage() ? CODE_POINTS : inherited;
    }
    return switch (BuiltinLocale.require(name)) {
      case C -> ASCII;
      case C_UTF8 -> CODE_POINTS;
      case PG_UNICODE_FAST -> UNICODE_FAST;
    };
  }

  private static DatabaseLocale ofLibrary(
      @Nullable String collate, @Nullable String ctype, DatabaseLocale inherited) {
    DatabaseLocale order = collate == null ? inherited : named("LC_COLLATE", collate);
    if (ctype == null) {
      // LC_COLLATE alone says nothing about letters.
      return order.equals(ASCII) && !inherited.equals(ASCII) ? CODE_POINTS : order;
    }
    DatabaseLocale letters = named("LC_CTYPE", ctype);
    if (letters.hasDottedI() != order.hasDottedI()
        || (letters.equals(ASCII) && order.isLanguage())) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "LC_CTYPE \"" + ctype + "\" is not supported with this LC_COLLATE",
          null,
          "Give both the same locale.");
    }
    return order.isLanguage() ? order : letters.equals(ASCII) ? ASCII : CODE_POINTS;
  }

  private static DatabaseLocale named(String option, String name) {
    if (OF_CODE_POINTS.matcher(name).matches()) {
      return name.contains(".") ? CODE_POINTS : ASCII;
    }
    DatabaseLocale locale = new DatabaseLocale(false, name);
    if (BuiltInCollations.icu(locale.tag() + "-x-icu") == null) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "invalid " + option + " locale name: \"" + name + "\"",
          null,
          "Name a locale such as en_US.UTF-8, or use LOCALE_PROVIDER icu with ICU_LOCALE.");
    }
    return locale;
  }

  /// Whether the order is another than that of code points.
  public boolean isLanguage() {
    return !name.isEmpty() && !equals(ASCII) && !equals(UNICODE_FAST);
  }

  /// Returns `datcollate`, which other providers than the C library do not use.
  public String lcCollate() {
    return isOfLibrary() ? name : "C";
  }

  /// Returns `datctype`.
  public String lcCtype() {
    return isOfLibrary() ? name : "C.UTF-8";
  }

  private boolean isOfLibrary() {
    return !icu && !name.isEmpty() && !equals(UNICODE_FAST);
  }

  private boolean hasDottedI() {
    return name.matches("(tr|az)[-_].*");
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_OBJECT_DEFINITION, message);
  }

  private String tag() {
    return SUFFIXES.matcher(name).replaceFirst("").replace('_', '-');
  }

  /// Returns the collation `default`, or null if types need not carry one.
  public @Nullable Collation collation() {
    if (!isLanguage()) {
      return equals(UNICODE_FAST)
          ? BuiltinLocale.PG_UNICODE_FAST.collation(Collation.DEFAULT)
          : null;
    }
    // The C library maps one letter to one, but knows the dotted I.
    boolean simpleCase = !icu && !hasDottedI();
    String locale = icu ? name : tag() + (simpleCase ? Collation.SIMPLE_CASE : "");
    return Collation.icu(Collation.DEFAULT, locale, true);
  }

  /// Whether both give text the same collation, however they are spelled.
  public boolean isAlike(DatabaseLocale other) {
    return Objects.equals(collation(), other.collation()) && equals(ASCII) == other.equals(ASCII);
  }

  /// Returns what a COLLATE clause means in the database. Text that has no collation sorts by this
  /// locale, and of those by code points only `C` and its like are followed through a statement.
  public Collation meaning(Collation written) {
    Collation own = collation();
    if (own == null
        || !written.isByCodePoints()
        || !BuiltInCollations.listedName(written.name()).isEmpty()) {
      return written;
    }
    return written.name().equals(Collation.DEFAULT) ? own : BuiltInCollations.codePoints();
  }
}
