package io.massifdb.expression.function.sqljson;

import java.util.List;

/// The clauses of JSON_EXISTS, JSON_VALUE or JSON_QUERY that decide what becomes of a path's items.
///
/// @param column the name that errors give; empty outside of JSON_TABLE
public record JsonQuery(
    Kind kind,
    Wrapper wrapper,
    boolean omitsQuotes,
    Behavior onEmpty,
    Behavior onError,
    String column) {
  public enum Kind {
    EXISTS,
    VALUE,
    QUERY;

    /// The behavior where none is written.
    public Behavior implied() {
      return this == EXISTS ? Behavior.FALSE : Behavior.NULL;
    }
  }

  public enum Wrapper {
    NONE,
    /// Wraps the items in an array if there are several.
    CONDITIONAL,
    UNCONDITIONAL
  }

  /// What stands before ON EMPTY or ON ERROR.
  public enum Behavior {
    NULL,
    ERROR,
    TRUE,
    FALSE,
    UNKNOWN,
    EMPTY_ARRAY,
    EMPTY_OBJECT,
    DEFAULT
  }

  /// The outcome that asks the caller for the DEFAULT of ON EMPTY.
  public static final long EMPTY = 1;

  /// The outcome that asks the caller for the DEFAULT of ON ERROR.
  public static final long FAILED = 2;

  private static final int WORDS = 6;

  /// A DEFAULT is computed only when it is needed, so the caller computes it. Such a query gives
  /// two values: its result, and an outcome that is [#EMPTY], [#FAILED] or NULL.
  public boolean hasDefault() {
    return onEmpty == Behavior.DEFAULT || onError == Behavior.DEFAULT;
  }

  /// The form in which a call carries the clauses, also to other nodes.
  public String text() {
    return "%s %s %s %s %s %s"
        .formatted(kind, wrapper, omitsQuotes ? "OMIT" : "KEEP", onEmpty, onError, column);
  }

  static JsonQuery of(String text) {
    List<String> words = List.of(text.split(" ", WORDS));
    return new JsonQuery(
        Kind.valueOf(words.get(0)),
        Wrapper.valueOf(words.get(1)),
        words.get(2).equals("OMIT"),
        Behavior.valueOf(words.get(3)),
        Behavior.valueOf(words.get(4)),
        words.get(5));
  }
}
