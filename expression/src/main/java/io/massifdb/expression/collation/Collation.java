package io.massifdb.expression.collation;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.util.ULocale;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;

/// The rules by which strings are ordered.
///
/// @param name denotes the same rules in all schemas of its database
/// @param locale the ICU locale; empty for code point order, and until the name is resolved
/// @param deterministic whether only identical strings are equal
/// @param version the ICU version whose sort keys the indexes hold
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

  /// Raises 55000 if the collation's sort keys come from a different ICU version than this node's.
  public void requireThisVersion() {
    if (!isByCodePoints() && !version.equals(IcuOrder.VERSION)) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "collation \"%s\" has the sort keys of ICU %s, but this node has ICU %s"
              .formatted(name, version, IcuOrder.VERSION));
    }
  }

  public Collation withExplicit(boolean said) {
    return said == explicit ? this : new Collation(name, locale, deterministic, version, said);
  }

  /// @param padded whether trailing blanks do not count
  public KeyOrder order(boolean padded) {
    return new IcuOrder(this, padded);
  }

  public String lower(String text) {
    return UCharacter.toLowerCase(new ULocale(locale), text);
  }

  public String upper(String text) {
    return UCharacter.toUpperCase(new ULocale(locale), text);
  }

  public String title(String text) {
    return UCharacter.toTitleCase(new ULocale(locale), text, null);
  }
}
