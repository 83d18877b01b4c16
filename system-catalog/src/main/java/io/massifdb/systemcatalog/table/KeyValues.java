package io.massifdb.systemcatalog.table;

import io.massifdb.expression.regex.LikePrefix;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The values of a [SystemKey] that a read asks for.
public sealed interface KeyValues {
  /// Oids as `Long`, or names.
  record OneOf(Set<Object> values) implements KeyValues {}

  /// All names with this prefix.
  record Prefix(String prefix) implements KeyValues {}

  /// Returns a superset of the names that match a LIKE pattern, or null if the pattern cannot
  /// narrow the search.
  static @Nullable KeyValues like(String pattern) {
    LikePrefix prefix = LikePrefix.of(pattern);
    if (prefix.isValid() && prefix.isWhole()) {
      return new OneOf(Set.of(prefix.text()));
    }
    return !prefix.isValid() || prefix.text().isEmpty() ? null : new Prefix(prefix.text());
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
