package io.massifdb.expression.collation;

import com.ibm.icu.util.ULocale;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The collations of `pg_catalog`: those by code points, and for each locale of ICU one named as
/// PostgreSQL names it (`de-AT-x-icu`). The names of the C library's (`de_AT`, `de_AT.utf8`) mean
/// the same. PostgreSQL 16 to 18 added `unicode`, `pg_c_utf8` and `pg_unicode_fast`.
public final class BuiltInCollations {
  private static final String UNICODE = "unicode";

  /// Means `und`. The other spelling tells the built-in `unicode` from a user's own of that name,
  /// which older nodes can find.
  private static final String UNICODE_LOCALE = "root";

  private static final Set<String> BY_CODE_POINTS =
      Set.of("default", "C", "POSIX", "ucs_basic", "C.UTF-8", "C.utf8");
  private static final Map<String, Long> CODE_POINT_OIDS =
      Map.of("C", 950L, "POSIX", 951L, "ucs_basic", 12_340L);
  private static final long FIRST_OID = 12_342;

  /// A collation that has a locale, and its `pg_collation.oid`.
  public record Entry(long oid, Collation collation) {}

  /// A holder class, so that ICU is loaded only on first use.
  private static final class Icu {
    private static final Map<String, Entry> BY_NAME = entries();
  }

  private BuiltInCollations() {}

  public static boolean isByCodePoints(String name) {
    return BY_CODE_POINTS.contains(name);
  }

  /// The name under which the catalogs show a collation by code points; empty for the default. The
  /// database's own locale, C.UTF-8, counts as the default.
  public static String listedName(String name) {
    return CODE_POINT_OIDS.containsKey(name) ? name : "";
  }

  /// The oid of a [#listedName], or `otherwise` for the default.
  public static long codePointOid(String name, long otherwise) {
    return CODE_POINT_OIDS.getOrDefault(name, otherwise);
  }

  public static @Nullable Collation find(String name) {
    if (isByCodePoints(name)) {
      return Collation.named(name);
    }
    Entry entry = icu(name.replace(".UTF-8", ".utf8"));
    return entry == null ? null : entry.collation();
  }

  public static @Nullable Entry icu(String name) {
    return Icu.BY_NAME.get(name);
  }

  /// Returns `pg_c_utf8`: the order of code points, as a collation that a type can carry.
  public static Collation codePoints() {
    return BuiltinLocale.C_UTF8.collation("pg_c_utf8");
  }

  public static boolean isIcuOid(long oid) {
    return Icu.BY_NAME.values().stream().anyMatch(it -> it.oid() == oid);
  }

  /// Whether it is the built-in `unicode`.
  public static boolean isUnicode(Collation collation) {
    return collation.name().equals(UNICODE) && collation.locale().equals(UNICODE_LOCALE);
  }

  public static List<Entry> icu() {
    return List.copyOf(Icu.BY_NAME.values());
  }

  private static Map<String, Entry> entries() {
    Map<String, Entry> entries = new LinkedHashMap<>();
    add(entries, "und-x-icu", "und");
    for (ULocale locale : ULocale.getAvailableLocales()) {
      String tag = locale.toLanguageTag();
      add(entries, tag + "-x-icu", tag);
      if (locale.getCountry().length() == 2 && locale.getVariant().isEmpty()) {
        String name = locale.getLanguage() + "_" + locale.getCountry();
        add(entries, name, name.replace('_', '-'));
        add(entries, name + ".utf8", name.replace('_', '-'));
      }
    }
    // These come last, because the oids of the others follow from their places.
    entries.put(
        UNICODE,
        new Entry(963, new Collation(UNICODE, UNICODE_LOCALE, true, IcuOrder.VERSION, false)));
    entries.put("pg_c_utf8", new Entry(811, codePoints()));
    entries.put(
        "pg_unicode_fast",
        new Entry(6411, BuiltinLocale.PG_UNICODE_FAST.collation("pg_unicode_fast")));
    return entries;
  }

  private static void add(Map<String, Entry> entries, String name, String locale) {
    entries.putIfAbsent(
        name,
        new Entry(
            FIRST_OID + entries.size(),
            new Collation(name, locale, true, IcuOrder.VERSION, false)));
  }
}
