package io.massifdb.sqlfrontend.bind.query;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.datatype.CommonType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.Operators;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.jspecify.annotations.Nullable;

/// A column of VALUES whose cells are literals of one sort under the same conversions.
///
/// @param conversions from the innermost
record LiteralColumn(
    Binding binding, RelDataType type, List<RexLiteral> literals, List<Conversion> conversions) {

  /// CAST or ASSIGN.
  record Conversion(SqlOperator operator, SqlType type) {}

  /// Returns null unless all cells are such literals.
  static @Nullable LiteralColumn of(List<RexNode> cells, Binding binding) {
    List<RexLiteral> literals = new ArrayList<>(cells.size());
    Set<List<Conversion>> chains = new LinkedHashSet<>();
    Set<SqlType> types = new LinkedHashSet<>();
    Set<SqlType> results = new LinkedHashSet<>();
    boolean nullable = false;
    for (RexNode cell : cells) {
      List<Conversion> chain = new ArrayList<>(2);
      RexNode inner = cell;
      while (inner instanceof RexCall call
          && (call.isA(SqlKind.CAST) || call.getOperator().equals(Operators.ASSIGN))) {
        chain.addFirst(new Conversion(call.getOperator(), TypeFactory.sqlType(call.getType())));
        inner = call.operands.getFirst();
      }
      if (!(inner instanceof RexLiteral literal)) {
        return null;
      }
      literals.add(literal);
      results.add(TypeFactory.sqlType(cell.getType()));
      nullable |= literal.isNull();
      if (!literal.isNull()) {
        chains.add(chain);
        types.add(TypeFactory.sqlType(literal.getType()));
      }
    }
    SqlType result =
        results.size() == 1
            ? results.iterator().next()
            : requireNonNull(CommonType.of(List.copyOf(results)));
    SqlType held = types.isEmpty() ? result.base() : CommonType.of(List.copyOf(types));
    List<Conversion> chain = chains.isEmpty() ? List.of() : chains.iterator().next();
    if (held == null) {
      return null;
    }
    // Numbers of several types become the widest, and are converted from there.
    if (chains.size() > 1 || types.size() > 1) {
      if (held.kind().category() != 'N'
          || result.kind().category() != 'N'
          || results.size() > 1
          || chains.stream().anyMatch(it -> it.size() > 1)) {
        return null;
      }
      chain = List.of();
    }
    if (chain.isEmpty() && !held.equals(result)) {
      chain = List.of(new Conversion(Operators.ASSIGN, result));
    }
    RelDataType type = binding.types().type(held, nullable);
    literals.replaceAll(literal -> retyped(literal, held, binding));
    return new LiteralColumn(binding, type, literals, chain);
  }

  private static RexLiteral retyped(RexLiteral literal, SqlType type, Binding binding) {
    if (TypeFactory.sqlType(literal.getType()).equals(type)) {
      return literal;
    }
    return literal.getValue() instanceof BigDecimal number
        ? binding.rex().makeExactLiteral(number, binding.types().type(type, false))
        : (RexLiteral) binding.nullOf(type);
  }

  RexNode converted(RexNode column) {
    RexNode value = column;
    for (Conversion conversion : conversions) {
      value = binding.call(conversion.type(), conversion.operator(), List.of(value));
    }
    return value;
  }
}
