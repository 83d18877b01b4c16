package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.List;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// A bound expression.
///
/// @param type UNKNOWN for a string, NULL or a parameter that waits for its context to choose
/// @param source null for what stands in no text
/// @param fields of a row that is made of known parts: `ROW(…)`, a whole row; else null
public record Value(
    RexNode rex, SqlType type, @Nullable Expr source, @Nullable List<Value> fields) {
  public static Value of(RexNode rex) {
    return new Value(rex, TypeFactory.sqlType(rex.getType()), null, null);
  }

  /// Returns the types by which to resolve an operation on the values. A string constant with
  /// COLLATE counts as text, but still takes the type of a string that compares by other rules.
  public static List<SqlType> types(List<Value> values) {
    boolean adapts =
        Each.any(
            values, it -> it.type.kind() == TypeKind.CHAR || it.type.kind() == TypeKind.CITEXT);
    return Each.map(
        values,
        it ->
            adapts && it.collatedConstant() != null
                ? SqlType.UNKNOWN.withCollation(it.type.statedCollation())
                : it.type);
  }

  /// Returns the string constant if the value is one with a COLLATE clause, else null.
  public @Nullable Expr collatedConstant() {
    return source instanceof Expr.Collate clause
            && clause.operand() instanceof Expr.Literal literal
            && literal.kind() == Expr.Literal.Kind.STRING
        ? literal
        : null;
  }

  public boolean isUnknown() {
    return type.kind() == TypeKind.UNKNOWN;
  }

  /// A string, NULL or a parameter that is still unknown.
  public boolean isUntypedConstant() {
    return isUnknown() && (rex instanceof RexLiteral || rex instanceof RexDynamicParam);
  }

  /// Its start in the statement's text, or 0.
  public int position() {
    return source == null ? 0 : Trees.start(source);
  }

  public Value from(Expr expression) {
    return new Value(rex, type, expression, fields);
  }

  /// Replaces the expression, keeping the type and source.
  public Value as(RexNode other) {
    return new Value(other, type, source, null);
  }
}
