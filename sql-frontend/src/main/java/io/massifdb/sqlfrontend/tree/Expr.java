package io.massifdb.sqlfrontend.tree;

import io.massifdb.expression.type.SqlType;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An expression as it was written.
public sealed interface Expr extends Node {
  /// @param text of a number with its sign; of a string without quotes; `true` or `false`
  /// @param stored whether it is a string of a stored definition
  record Literal(Literal.Kind kind, String text, int position, boolean stored) implements Expr {
    public Literal(Literal.Kind kind, String text, int position) {
      this(kind, text, position, false);
    }

    /// A number is an INTEGER if it has neither point nor exponent.
    public enum Kind {
      NULL,
      BOOLEAN,
      INTEGER,
      DECIMAL,
      STRING
    }

    public static Literal integer(long value, int position) {
      return new Literal(Literal.Kind.INTEGER, Long.toString(value), position);
    }

    public static Literal string(String value, int position) {
      return new Literal(Literal.Kind.STRING, value, position);
    }

    public boolean isNumber() {
      return kind == Literal.Kind.INTEGER || kind == Literal.Kind.DECIMAL;
    }
  }

  /// A column, or a whole row by the name of its table.
  record ColumnRef(List<String> parts, int position) implements Expr {}

  /// `*` or `t.*`.
  record Star(List<String> qualifier, int position) implements Expr {}

  /// @param index 0 for `$1`
  record Parameter(int index, int position) implements Expr {}

  record Default(int position) implements Expr {}

  /// LIKE and its kin have their symbols here: `~~`.
  ///
  /// @param schema null unless it is written as `OPERATOR(schema.symbol)`
  /// @param left null for a prefix operator
  record Operator(
      @Nullable String schema, String symbol, @Nullable Expr left, Expr right, int position)
      implements Expr {

    public List<String> name() {
      return schema == null ? List.of(symbol) : List.of(schema, symbol);
    }
  }

  /// A chain of AND, or one of OR.
  record Logical(boolean and, List<Expr> operands, int position) implements Expr {}

  record Not(Expr operand, int position) implements Expr {}

  /// `IS [NOT]` NULL, TRUE, FALSE or UNKNOWN.
  record Test(Expr operand, Test.Kind kind, boolean negated, int position) implements Expr {
    public enum Kind {
      NULL,
      TRUE,
      FALSE,
      UNKNOWN
    }
  }

  record IsDistinct(Expr left, Expr right, boolean negated, int position) implements Expr {}

  record Between(
      Expr operand, Expr lower, Expr upper, boolean negated, boolean symmetric, int position)
      implements Expr {}

  record InList(Expr operand, List<Expr> values, boolean negated, int position) implements Expr {}

  /// `left symbol ANY (array)`, or ALL.
  record QuantifiedArray(String symbol, boolean all, Expr left, Expr array, int position)
      implements Expr {}

  /// `left symbol ANY (query)`, or ALL. IN is `= ANY`, and NOT IN is NOT of that.
  record QuantifiedQuery(String symbol, boolean all, Expr left, QueryExpr query, int position)
      implements Expr {}

  record SubQuery(SubQuery.Kind kind, QueryExpr query, int position) implements Expr {
    public enum Kind {
      SCALAR,
      EXISTS,
      ARRAY
    }
  }

  /// @param type a user-defined type is not resolved yet
  record Cast(Expr operand, SqlType type, int position) implements Expr {}

  /// @param stored whether it stands in the stored form of a definition
  record Collate(Expr operand, List<String> name, boolean stored, int position) implements Expr {
    public String collation() {
      return name.getLast();
    }
  }

  /// @param operand null when each WHEN has a condition
  record Case(@Nullable Expr operand, List<When> branches, @Nullable Expr otherwise, int position)
      implements Expr {}

  record When(Expr test, Expr result) {}

  record Row(List<Expr> fields, int position) implements Expr {}

  record ArrayOf(List<Expr> elements, int position) implements Expr {}

  /// `(row).name`.
  record Field(Expr row, String name, int position) implements Expr {}

  /// `(row).*`.
  record AllFields(Expr row, int position) implements Expr {}

  /// The row with another value in one field, as `SET column.name = value` makes it.
  record WithField(Expr row, String name, Expr value, int position) implements Expr {}

  /// `array[i][j]`; with one slice all are slices.
  ///
  /// @param assigned the value of `SET array[i] = value`, which gives the whole array; else null
  record Subscript(Expr array, List<Index> indexes, @Nullable Expr assigned, int position)
      implements Expr {}

  /// `[upper]`, or the slice `[lower:upper]`, which may lack either bound.
  record Index(boolean slice, @Nullable Expr lower, @Nullable Expr upper) {}

  /// `name => value` among the arguments of a call.
  record NamedArgument(String name, Expr value, int position) implements Expr {}

  /// A call of a function, an aggregate or a window function.
  ///
  /// @param order within the parentheses, or that of WITHIN GROUP
  /// @param json null unless the call is a construct of SQL/JSON
  record Call(
      List<String> name,
      List<Expr> arguments,
      Set<Flag> flags,
      List<SortItem> order,
      @Nullable Expr filter,
      @Nullable WindowSpec over,
      @Nullable JsonSyntax json,
      int position)
      implements Expr {
    public Call(
        List<String> name,
        List<Expr> arguments,
        Set<Flag> flags,
        List<SortItem> order,
        @Nullable Expr filter,
        @Nullable WindowSpec over,
        int position) {
      this(name, arguments, flags, order, filter, over, null, position);
    }

    public enum Flag {
      /// `count(*)`, which has no arguments.
      STAR,
      DISTINCT,
      /// The last argument is an array of arguments.
      VARIADIC,
      WITHIN_GROUP,
      /// The call is of a procedure.
      PROCEDURE,
      /// It means a procedure, which is not called: see [Utility.Call#argumentsQuery].
      ARGUMENTS,
      /// The call never resolves to a user-defined routine.
      BUILT_IN,
      /// It has a syntax of its own: `CURRENT_DATE`, `EXTRACT(… FROM …)`, `AT TIME ZONE`.
      SQL_SYNTAX
    }

    /// Creates a call of a built-in function.
    public static Call of(String name, List<Expr> arguments, int position, Flag... flags) {
      return new Call(
          List.of(name),
          arguments,
          EnumSet.of(Flag.BUILT_IN, flags),
          List.of(),
          null,
          null,
          position);
    }

    public Call withJson(@Nullable JsonSyntax syntax) {
      return new Call(name, arguments, flags, order, filter, over, syntax, position);
    }

    public String simpleName() {
      return name.getLast();
    }

    public boolean has(Flag flag) {
      return flags.contains(flag);
    }
  }
}
