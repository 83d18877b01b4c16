package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/// In `SELECT (SELECT sum(t.x)) FROM t` the sum belongs to the outer query, whose columns alone it
/// names. Where [HoistedAggregates] could not tell, Calcite would compute it in the inner one; no
/// answer is better than that one.
final class OuterAggregates extends SqlBasicVisitor<@Nullable Void> {
  private final Predicate<SqlIdentifier> isOuter;
  private int outerColumns;
  private int others;

  private OuterAggregates(Predicate<SqlIdentifier> isOuter) {
    this.isOuter = isOuter;
  }

  /// 0A000 if the select, which is validated, has one.
  static void refuse(SqlSelect select, Predicate<SqlIdentifier> isOuter) {
    OuterAggregates search = new OuterAggregates(isOuter);
    select.getSelectList().accept(search);
    SqlNode having = select.getHaving();
    if (having != null) {
      having.accept(search);
    }
  }

  @Override
  public @Nullable Void visit(SqlIdentifier name) {
    if (isOuter.test(name)) {
      outerColumns++;
    } else if (!name.isStar()) {
      others++;
    }
    return null;
  }

  @Override
  public @Nullable Void visit(SqlCall call) {
    if (call.isA(SqlKind.QUERY) || call.getKind() == SqlKind.OVER) {
      others++;
      return null;
    }
    if (!isClause(call) && !call.getOperator().isAggregator()) {
      return super.visit(call);
    }
    outerColumns = 0;
    others = 0;
    countColumns(call);
    if (outerColumns > 0 && others == 0) {
      throw Errors.at(
          new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "an aggregate of an outer query is not supported in a sub-query"),
          call);
    }
    return null;
  }

  private void countColumns(SqlCall aggregate) {
    if (isClause(aggregate)) {
      countColumns(aggregate.operand(0));
      aggregate.operand(1).accept(this);
    } else {
      aggregate.getOperandList().forEach(argument -> argument.accept(this));
    }
  }

  private static boolean isClause(SqlCall call) {
    return call.getKind() == SqlKind.FILTER || call.getKind() == SqlKind.WITHIN_GROUP;
  }
}
