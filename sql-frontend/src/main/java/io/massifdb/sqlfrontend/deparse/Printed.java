package io.massifdb.sqlfrontend.deparse;

/// The text of an expression, with what decides whether it needs parentheses inside another.
record Printed(String text, Shape shape) {
  /// The outermost construct.
  enum Shape {
    CONSTANT,
    /// A column or a field.
    NAME,
    SUBSCRIPT,
    /// A function, an aggregate or a window function.
    CALL,
    /// COALESCE, CURRENT_DATE and similar keywords, which PostgreSQL does not treat as calls.
    KEYWORD_CALL,
    /// A cast that calls a function.
    CONVERSION,
    /// Delimited by words or brackets of its own.
    CLOSED,
    ADDITIVE,
    MULTIPLICATIVE,
    /// Any other operator, IS …, or a sub-query.
    OPERATION,
    NOT,
    AND,
    OR,
    /// In parentheses wherever it is an operand.
    OPEN
  }

  /// Returns the text as an operand of `parent`, with parentheses only if needed.
  ///
  /// @param first whether it is the left operand
  String within(Shape parent, boolean first) {
    return isSimple(parent, first) ? text : "(" + text + ")";
  }

  /// PostgreSQL's `isSimpleNode`.
  boolean isSimple(Shape parent, boolean first) {
    boolean logical = parent == Shape.NOT || parent == Shape.AND || parent == Shape.OR;
    return switch (shape) {
      case CONSTANT, NAME, SUBSCRIPT, CALL, KEYWORD_CALL, CONVERSION, CLOSED -> true;
      case ADDITIVE -> logical || (parent == Shape.ADDITIVE && first);
      case MULTIPLICATIVE ->
          logical || parent == Shape.ADDITIVE || (parent == Shape.MULTIPLICATIVE && first);
      case OPERATION -> logical;
      case NOT, AND -> parent == Shape.AND || parent == Shape.OR;
      case OR -> parent == Shape.OR;
      case OPEN -> false;
    };
  }
}
