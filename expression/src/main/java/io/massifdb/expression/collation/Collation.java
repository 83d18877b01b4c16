package io.massifdb.expression.collation;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.util.ULocale;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rules by which strings are ordered.
///
/// @param name denotes the same rules in all schemas of its database
/// @param locale the ICU locale or a [BuiltinLocale]; empty for code point order, and until the
///   name is resolved
/// @param deterministic whether only identical strings are equal
/// @param version the version of ICU whose rules are meant; no other may apply them
/// @param explicit whether a COLLATE clause in the expression set it, which overrides the
///   collations of columns
/// @param qualifier the schema written in the SQL text, until the name is resolved; else empty
public record Collation(
    String name,
    String locale,
    boolean deterministic,
    String version,
    boolean explicit,
    String qualifier) {
  /// The name of the collation of the [DatabaseLocale].
  public static final String DEFAULT = "default";

  /// Ends a locale under which one letter becomes one letter in another case. ICU ignores it.
  static final String SIMPLE_CASE = "-x-libc";

  public Collation(
      String name, String locale, boolean deterministic, String version, boolean explicit) {
    this(name, locale, deterministic, version, explicit, "");
  }

  /// Returns an unresolved collation, as the parser reads it.
  public static Collation named(String name) {
    return new Collation(name, "", true, "", false);
  }

  /// Returns an unresolved collation whose name may be schema-qualified.
  public static Collation named(List<String> parts) {
    return new Collation(
        parts.getLast(), "", true, "", false, parts.size() > 1 ? parts.get(parts.size() - 2) : "");
  }

  /// 22023 when ICU has no collator for the locale.
  public static Collation icu(String name, String locale, boolean deterministic) {
    var _ = IcuOrder.collator(locale);
    return new Collation(name, locale, deterministic, IcuOrder.VERSION, false);
  }

  public boolean isByCodePoints() {
    return locale.isEmpty();
  }

  /// Whether text has it only for want of another, to which it therefore yields.
  public boolean isDefault() {
    return !explicit && !isByCodePoints() && name.equals(DEFAULT);
  }

  /// Null unless the provider is `builtin`.
  public @Nullable BuiltinLocale builtinLocale() {
    return BuiltinLocale.ofStored(locale);
  }

  /// The version of this node's ICU. The first call loads ICU.
  public static String actualVersion() {
    return IcuOrder.VERSION;
  }

  /// Whether it stands for the rules of another ICU than this node's.
  public boolean isStale() {
    return !isByCodePoints() && !version.equals(IcuOrder.VERSION);
  }

  /// Raises 55000 if the collation is stale. Every use of its rules asks first, because indexes,
  /// partitions and constraints hold results of the other version's rules.
  void requireThisVersion() {
    if (isStale()) {
      throw versionMismatch();
    }
  }

  public SqlException versionMismatch() {
    return new SqlException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "collation \"" + name + "\" has version mismatch",
        "The data was stored under ICU %s, but this node has ICU %s."
            .formatted(version, IcuOrder.VERSION),
        "When all nodes have the same ICU, run ALTER DATABASE ... REFRESH COLLATION VERSION,"
            + " which rebuilds the affected indexes.");
  }

  /// Returns a collation of ICU's with another version. Code point order has none.
  public Collation withVersion(String other) {
    return isByCodePoints()
        ? this
        : new Collation(name, locale, deterministic, other, explicit, qualifier);
  }

  /// Returns the collation as this node's ICU has it.
  public Collation refreshed() {
    return isStale() ? withVersion(IcuOrder.VERSION) : this;
  }

  public Collation withExplicit(boolean said) {
    return said == explicit ? this : new Collation(name, locale, deterministic, version, said);
  }

  /// @param padded whether trailing blanks do not count
  public KeyOrder order(boolean padded) {
    return builtinLocale() != null ? new CodePointOrder(padded) : new IcuOrder(this, padded);
  }

  public String lower(String text) {
    BuiltinLocale builtin = caseRules();
    return builtin != null
        ? builtin.lower(text)
        : UCharacter.toLowerCase(new ULocale(locale), text);
  }

  public String upper(String text) {
    BuiltinLocale builtin = caseRules();
    return builtin != null
        ? builtin.upper(text)
        : UCharacter.toUpperCase(new ULocale(locale), text);
  }

  public String title(String text) {
    BuiltinLocale builtin = caseRules();
    return builtin != null
        ? builtin.title(text)
        : UCharacter.toTitleCase(new ULocale(locale), text, null);
  }

  /// Removes the differences of case. In Turkish and Azeri, `I` and `i` are different letters.
  public String fold(String text) {
    BuiltinLocale builtin = caseRules();
    return builtin != null
        ? builtin.fold(text)
        : UCharacter.foldCase(
            text, !List.of("tr", "az").contains(new ULocale(locale).getLanguage()));
  }

  /// Returns null if the rules are those of an ICU locale. New versions of Unicode give more
  /// letters a case, and indexes on expressions hold the results.
  private @Nullable BuiltinLocale caseRules() {
    requireThisVersion();
    return locale.endsWith(SIMPLE_CASE) ? BuiltinLocale.C_UTF8 : builtinLocale();
  }
}
