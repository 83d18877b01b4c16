package io.massifdb.execution.check;

import java.util.Locale;

/// One row of the result of CHECK TABLE.
///
/// @param object the name of the index, constraint or column
/// @param row the key of the table row, as `(id)=(7)`; in hexadecimal if it cannot be decoded
public record Problem(Kind kind, String object, String row, String detail) {
  public enum Kind {
    MISSING_ENTRY,
    GHOST_ENTRY,
    WRONG_ENTRY,
    DUPLICATE_KEY,
    UNREADABLE_ROW,
    NOT_NULL_VIOLATION,
    CHECK_VIOLATION,
    EXCLUSION_VIOLATION,
    FOREIGN_KEY_VIOLATION;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
