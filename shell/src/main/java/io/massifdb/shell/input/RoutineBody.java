package io.massifdb.shell.input;

import java.util.Locale;

/// How far a statement has come on its way into the `BEGIN ATOMIC … END` of a routine, where
/// semicolons do not end it.
///
/// @param depth the open `BEGIN` and `CASE` of the body
record RoutineBody(Place place, int depth) {
  static final RoutineBody START = new RoutineBody(Place.START, 0);

  enum Place {
    START,
    CREATE,
    ROUTINE,
    AFTER_BEGIN,
    OTHER_STATEMENT
  }

  /// The state after a word that stands outside of parentheses.
  RoutineBody after(String line, int from, int to) {
    if (place == Place.OTHER_STATEMENT) {
      return this;
    }
    String word = line.substring(from, to).toLowerCase(Locale.ROOT);
    if (depth > 0) {
      return new RoutineBody(
          place, depth + (word.equals("case") ? 1 : word.equals("end") ? -1 : 0));
    }
    if (place == Place.AFTER_BEGIN && word.equals("atomic")) {
      return new RoutineBody(Place.ROUTINE, 1);
    }
    return new RoutineBody(next(word), 0);
  }

  private Place next(String word) {
    return switch (place) {
      case START -> word.equals("create") ? Place.CREATE : Place.OTHER_STATEMENT;
      case CREATE ->
          switch (word) {
            case "or", "replace" -> Place.CREATE;
            case "function", "procedure" -> Place.ROUTINE;
            default -> Place.OTHER_STATEMENT;
          };
      case ROUTINE, AFTER_BEGIN -> word.equals("begin") ? Place.AFTER_BEGIN : Place.ROUTINE;
      case OTHER_STATEMENT -> place;
    };
  }
}
