package io.massifdb.expression.collation;

import com.ibm.icu.lang.UCharacter;
import com.ibm.icu.util.ULocale;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.List;

/// The rules by which strings are ordered.
///
/// @param name means the same rules in all schemas of its database
/// @param locale ICU's; empty for the order of code points, and while the name is not looked up
/// @param deterministic only the same characters are equal
/// @param version of the ICU whose sort keys indexes hold
/// @param explicit said by COLLATE in the expression at hand, so that it overrides those of columns
/// @param qualifier the schema that the text names, until the name is looked up; else empty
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

  /// A name that the parser read.
  public static Collation named(String name) {
    return new Collation(name, "", true, "", false);
  }

  /// The same for a name that may have a schema.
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

  /// 55000 when its sort keys are those of another ICU than this node has.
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
