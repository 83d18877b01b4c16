package io.massifdb.sqlfrontend.fingerprint;

import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A statement without its constants: what all statements of one shape have in common, and the
/// values in which this one differs.
///
/// @param text the statement with `$1`, `$2` ... where the literals stood, blanks and comments
///   shortened to one space
/// @param sql the text as the parser takes it, with `CAST($1 AS DATE)` for `DATE $1`
/// @param literals the values of the parameters, as they were written
public record Fingerprint(String text, String sql, List<Literal> literals) {
  public Fingerprint {
    literals = List.copyOf(literals);
  }

  /// A literal's type before its context is considered.
  public enum Kind {
    INT4,
    INT8,
    NUMERIC,
    /// A quoted string, whose type depends on its context.
    STRING
  }

  /// @param text digits, or a string's contents without quotes
  public record Literal(Kind kind, String text) {}

  /// The types that the literals have by themselves; null for strings.
  public List<@Nullable SqlType> types() {
    List<@Nullable SqlType> types = new ArrayList<>(literals.size());
    for (Literal literal : literals) {
      types.add(
          switch (literal.kind()) {
            case INT4 -> SqlType.INT4;
            case INT8 -> SqlType.INT8;
            case NUMERIC -> SqlType.NUMERIC;
            case STRING -> null;
          });
    }
    return Collections.unmodifiableList(types);
  }
}
