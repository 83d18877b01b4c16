package io.massifdb.expression.inverted;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.function.Consumer;

/// Takes the values of a type apart into *terms*, strings of bytes under which an inverted index
/// lists the rows.
///
/// The one rule: **when a condition is true of a value, the value's terms satisfy the condition's
/// query.** The opposite need not hold, because the rows that an index finds are tested again.
///
/// Terms are stored, so those of a value must never change (docs/internals/formats/rows.md).
public interface TermScheme extends IndexScheme {
  /// Gives the terms of a value that is not NULL: of any length, in any order, repeated or not.
  void terms(Object value, SqlType type, Consumer<byte[]> terms);

  /// Whether [#query] knows the operator. It must not be true when an argument is NULL.
  boolean supports(Operator operator);

  /// The query for a supported operator whose other argument is not NULL.
  TermQuery query(Operator operator, Object operand, EvaluationContext context);

  /// Whether the condition is also true of every value whose terms satisfy its query.
  default boolean isExact(Operator operator, Object operand) {
    return false;
  }

  /// Returns the scheme that exclusion constraints use to find conflicts. A false candidate can
  /// abort a concurrent transaction there, so that scheme may cost more to be more precise. It also
  /// emits this scheme's terms, which are faster for checking many rows.
  default TermScheme forExclusion() {
    return this;
  }

  /// Emits terms that only overlapping values share, so that their writers can wait for each other
  /// on them.
  default void claims(Object value, SqlType type, Consumer<byte[]> terms) {}

  /// The growing distances within which the nearest rows are looked for; none unless the operator
  /// is a distance that [#within] knows.
  default List<Double> radii(Operator distance) {
    return List.of();
  }

  /// The query for `distance <= radius`.
  default TermQuery within(Operator distance, Object operand, double radius) {
    return TermQuery.ALL;
  }

  /// An operator between an indexed column and an operand.
  ///
  /// @param columnFirst whether the column is the left argument
  record Operator(String name, SqlType column, SqlType operand, boolean columnFirst) {
    /// Returns the operator's name with the column on the left: `@>` for `operand <@ column`. An
    /// operator with no known commutator gets a name that matches none.
    public String nameWithColumnFirst() {
      if (columnFirst) {
        return name;
      }
      return switch (name) {
        case "=", "<>", "&&", "@@", "@@@", "%", "-|-", "~=", "<->" -> name;
        case "@>" -> "<@";
        case "<@" -> "@>";
        case "<" -> ">";
        case ">" -> "<";
        case "<=" -> ">=";
        case ">=" -> "<=";
        case "<<" -> ">>";
        case ">>" -> "<<";
        case "<<=" -> ">>=";
        case ">>=" -> "<<=";
        case "<%" -> "%>";
        case "%>" -> "<%";
        case "<<%" -> "%>>";
        case "%>>" -> "<<%";
        case "<<->" -> "<->>";
        case "<<<->" -> "<->>>";
        default -> "reversed " + name;
      };
    }
  }
}
