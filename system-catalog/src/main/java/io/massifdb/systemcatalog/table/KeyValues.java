package io.massifdb.systemcatalog.table;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The values of a [SystemKey] that a read asks for.
public sealed interface KeyValues {
  /// Oids as `Long`, or names.
  record OneOf(Set<Object> values) implements KeyValues {}

  /// The names that begin so.
  record Prefix(String prefix) implements KeyValues {}

  /// At least the names that match a pattern of LIKE; null if any name may.
  static @Nullable KeyValues like(String pattern) {
    StringBuilder literal = new StringBuilder();
    boolean wild = false;
    for (int i = 0; i < pattern.length(); i++) {
      char next = pattern.charAt(i);
      wild |= next == '%' || next == '_';
      if (next == '\\' && ++i == pattern.length()) {
        return null; // LIKE raises an error for the pattern.
      }
      if (!wild) {
        literal.append(pattern.charAt(i));
      }
    }
    if (!wild) {
      return new OneOf(Set.of(literal.toString()));
    }
    return literal.isEmpty() ? null : new Prefix(literal.toString());
  }

  /// The name that a regular expression of the form `^(name)$` or `^name$` matches, which is how
  /// psql and pg_dump ask for one; null for any other expression.
  static @Nullable KeyValues matching(String regex) {
    if (!regex.startsWith("^") || !regex.endsWith("$")) {
      return null;
    }
    String name = regex.substring(1, regex.length() - 1);
    if (name.startsWith("(") && name.endsWith(")")) {
      name = name.substring(1, name.length() - 1);
    }
    return name.chars().allMatch(it -> it == '_' || Character.isLetterOrDigit(it))
        ? new OneOf(Set.of(name))
        : null;
  }
}
