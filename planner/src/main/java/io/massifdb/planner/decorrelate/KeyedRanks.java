package io.massifdb.planner.decorrelate;

import com.google.common.collect.ImmutableList;
import io.massifdb.planner.algebra.Trees;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexWindowBounds;
import org.apache.calcite.rex.RexWindowExclusion;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.jspecify.annotations.Nullable;

/// ORDER BY with LIMIT for all outer rows at once: where each correlated condition is `inner =
/// outer`, the rows are numbered within each value of the `inner`, and the first are kept.
final class KeyedRanks {
  private KeyedRanks() {}

  /// Returns null if a condition has another form, or LIMIT or OFFSET is not a literal number.
  ///
  /// @param input the input of the sort
  static @Nullable Uncorrelated of(Sort sort, Uncorrelated input) {
    long offset = sort.offset == null ? 0 : Trees.count(sort.offset);
    long limit = Trees.count(sort.fetch);
    if (limit < 1 || offset < 0 || offset > Long.MAX_VALUE - limit) {
      return null;
    }
    List<RexNode> keys = new ArrayList<>();
    for (RexNode condition : input.conditions()) {
      int side = KeyedGroups.innerSide(condition);
      if (side < 0) {
        return null;
      }
      keys.add(((RexCall) condition).getOperands().get(side));
    }
    RelNode rows = input.node();
    RexBuilder builder = rows.getCluster().getRexBuilder();
    List<RexNode> columns = Trees.columns(rows);
    columns.add(rowNumber(rows, keys, sort));
    RelNode numbered = Trees.project(rows, columns);
    RexNode rank = RexInputRef.of(columns.size() - 1, numbered.getRowType());
    RexNode isWanted =
        compared(builder, rank, SqlStdOperatorTable.LESS_THAN_OR_EQUAL, offset + limit);
    if (offset > 0) {
      isWanted =
          Trees.and(
              builder,
              List.of(isWanted, compared(builder, rank, SqlStdOperatorTable.GREATER_THAN, offset)));
    }
    return new Uncorrelated(LogicalFilter.create(numbered, isWanted), input.conditions());
  }

  private static RexNode compared(RexBuilder builder, RexNode rank, SqlOperator how, long bound) {
    return builder.makeCall(how, rank, builder.makeBigintLiteral(BigDecimal.valueOf(bound)));
  }

  private static RexNode rowNumber(RelNode rows, List<RexNode> keys, Sort sort) {
    RexBuilder builder = rows.getCluster().getRexBuilder();
    ImmutableList.Builder<RexFieldCollation> order = ImmutableList.builder();
    for (RelFieldCollation key : sort.getCollation().getFieldCollations()) {
      Set<SqlKind> flags = EnumSet.noneOf(SqlKind.class);
      if (key.getDirection().isDescending()) {
        flags.add(SqlKind.DESCENDING);
      }
      boolean nullsFirst = key.nullDirection == RelFieldCollation.NullDirection.FIRST;
      flags.add(nullsFirst ? SqlKind.NULLS_FIRST : SqlKind.NULLS_LAST);
      order.add(new RexFieldCollation(builder.makeInputRef(rows, key.getFieldIndex()), flags));
    }
    return builder.makeOver(
        builder.getTypeFactory().createSqlType(SqlTypeName.BIGINT),
        SqlStdOperatorTable.ROW_NUMBER,
        List.of(),
        keys,
        order.build(),
        RexWindowBounds.UNBOUNDED_PRECEDING,
        RexWindowBounds.CURRENT_ROW,
        RexWindowExclusion.EXCLUDE_NO_OTHER,
        /* rows= */ false,
        /* allowPartial= */ true,
        /* nullWhenCountZero= */ false,
        /* distinct= */ false,
        /* ignoreNulls= */ false);
  }
}
