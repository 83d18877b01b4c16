package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.function.ResolvedFunction;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelectKeyword;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/// The keys and aggregates of a SELECT of [DirectBinder]. Without GROUP BY, only its last
/// expression tells whether it is grouped; so columns and aggregates are both given out, and having
/// both is found wrong in the end.
final class DirectGroups {
  private static final Set<SqlKind> PLAIN =
      Set.of(SqlKind.COUNT, SqlKind.SUM, SqlKind.MIN, SqlKind.MAX, SqlKind.AVG);

  private final DirectBinder binder;
  private final DirectExpressions ofRows;

  /// The keys, then the arguments of aggregates.
  private final List<RexNode> inputs = new ArrayList<>();

  private final List<AggregateCall> calls = new ArrayList<>();
  private final int keyCount;
  private boolean readsRows;

  DirectGroups(DirectBinder binder, DirectExpressions ofRows, @Nullable SqlNodeList keys) {
    this.binder = binder;
    this.ofRows = ofRows;
    if (keys != null) {
      NotPlain.unless(!keys.isEmpty());
      for (SqlNode key : keys) {
        NotPlain.unless(key instanceof SqlIdentifier);
        place(inputs, ofRows.value(key));
      }
    }
    this.keyCount = inputs.size();
  }

  /// Where the list has the element, which is added if need be.
  static <T> int place(List<T> list, T element) {
    int place = list.indexOf(element);
    if (place >= 0) {
      return place;
    }
    list.add(element);
    return list.size() - 1;
  }

  /// A column of FROM that stands outside of aggregates.
  RexNode column(RexNode column) {
    int key = inputs.subList(0, keyCount).indexOf(column);
    readsRows |= key < 0;
    return key < 0 ? column : new RexInputRef(key, column.getType());
  }

  RexNode aggregate(SqlAggFunction function, SqlCall call) {
    NotPlain.unless(PLAIN.contains(function.getKind()) && call.operandCount() == 1);
    SqlLiteral quantifier = call.getFunctionQuantifier();
    boolean distinct = quantifier != null && quantifier.getValue() == SqlSelectKeyword.DISTINCT;
    SqlNode operand = call.operand(0);
    if (function.getKind() == SqlKind.COUNT) {
      boolean rows =
          operand instanceof SqlIdentifier name && name.isStar() && name.names.size() == 1;
      return add(
          function,
          distinct,
          rows ? List.of() : List.of(place(inputs, ofRows.value(operand))),
          binder.types().type(SqlType.INT8, false));
    }
    NotPlain.unless(!CallTyping.isUntyped(operand));
    RexNode value = ofRows.value(operand);
    SqlType type = TypeFactory.sqlType(value.getType());
    ResolvedFunction resolved = FunctionLibrary.resolveOrThrow(function.getName(), List.of(type));
    RexNode argument =
        Convertlets.cast(
            binder.cluster().getRexBuilder(), value, type, resolved.arguments().getFirst());
    return add(
        function,
        distinct,
        List.of(place(inputs, argument)),
        binder.types().type(resolved.result(), true));
  }

  private RexNode add(
      SqlAggFunction function, boolean distinct, List<Integer> arguments, RelDataType type) {
    AggregateCall call =
        AggregateCall.create(
            function,
            distinct,
            false,
            false,
            List.of(),
            arguments,
            -1,
            null,
            RelCollations.EMPTY,
            type,
            function.getName().toLowerCase(Locale.ROOT));
    return new RexInputRef(keyCount + place(calls, call), type);
  }

  boolean exist() {
    return keyCount > 0 || !calls.isEmpty();
  }

  RelNode of(RelNode rows) {
    NotPlain.unless(!readsRows);
    List<String> names = new ArrayList<>();
    for (RexNode input : inputs) {
      names.add(
          input instanceof RexInputRef column
              ? rows.getRowType().getFieldNames().get(column.getIndex())
              : "$f" + names.size());
    }
    return LogicalAggregate.create(
        inputs.isEmpty() ? rows : binder.project(rows, inputs, names),
        List.of(),
        ImmutableBitSet.range(keyCount),
        null,
        calls);
  }
}
