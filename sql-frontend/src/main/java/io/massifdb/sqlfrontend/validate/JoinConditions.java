package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.tree.LockedName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/// Joins as Calcite's converter can have them. Sub-queries in ON: Calcite's converter computes them
/// beside the right side alone, though they may read both.
///
/// The condition of an inner join goes to WHERE, where no outer join stands between. An outer join
/// becomes one with a LATERAL query over its nullable side, which has the condition as its WHERE:
/// `a LEFT JOIN b ON c` is `a LEFT JOIN LATERAL (SELECT * FROM b WHERE c) AS b ON true`. These
/// forms may become hash joins; all others are left to [QueriedJoins].
final class JoinConditions {
  private final List<SqlNode> conditions = new ArrayList<>();

  private JoinConditions() {}

  static void rewrite(SqlSelect select) {
    if (!(select.getFrom() instanceof SqlJoin join)) {
      return;
    }
    JoinConditions rewrite = new JoinConditions();
    select.setFrom(rewrite.item(join, true));
    for (SqlNode condition : rewrite.conditions) {
      SqlNode where = select.getWhere();
      select.setWhere(
          where == null
              ? condition
              : SqlStdOperatorTable.AND.createCall(
                  condition.getParserPosition(), where, condition));
    }
  }

  /// @param kept whether every row of the item's gets to WHERE
  private SqlNode item(SqlNode from, boolean kept) {
    if (!(from instanceof SqlJoin join)) {
      return from;
    }
    JoinType type = join.getJoinType();
    boolean leftKept = kept && type != JoinType.RIGHT && type != JoinType.FULL;
    boolean rightKept = kept && type != JoinType.LEFT && type != JoinType.FULL;
    join.setLeft(item(join.getLeft(), leftKept));
    join.setRight(item(join.getRight(), rightKept));
    return leftDeep(withoutQueries(join, kept), kept);
  }

  private SqlJoin withoutQueries(SqlJoin join, boolean kept) {
    SqlNode condition = join.getCondition();
    if (join.getConditionType() != JoinConditionType.ON
        || condition == null
        || !has(condition, SqlKind.QUERY)) {
      return join;
    }
    return switch (join.getJoinType()) {
      case INNER -> {
        if (!kept) {
          yield join;
        }
        conditions.add(condition);
        yield join(join, join.getLeft(), JoinType.CROSS, join.getRight(), null);
      }
      case LEFT ->
          join.getRight() instanceof SqlJoin
                  || SqlUtil.stripAs(join.getRight()) instanceof LockedName
              ? join
              : join(
                  join,
                  join.getLeft(),
                  JoinType.LEFT,
                  filtered(join.getRight(), condition),
                  SqlLiteral.createBoolean(true, join.getParserPosition()));
      default -> join;
    };
  }

  /// `a JOIN (b JOIN c)` as `(a JOIN b) JOIN c`: Calcite's validator lets a LATERAL in b or c see
  /// what stands on its left in the inner join alone. An outer join stays as it is.
  private SqlJoin leftDeep(SqlJoin join, boolean kept) {
    if (!(join.getRight() instanceof SqlJoin right) || !mayReadItsLeft(right)) {
      return join;
    }
    SqlNode condition = join.getCondition();
    boolean outer = right.getJoinType() == JoinType.LEFT;
    boolean turns =
        (isInner(join) && (isInner(right) || (outer && (kept || condition == null))))
            && isPlain(join)
            && isPlain(right);
    if (!turns) {
      return join;
    }
    SqlNode onRight = right.getCondition();
    JoinType type = right.getJoinType();
    if (condition != null && outer) {
      conditions.add(condition);
    } else if (condition != null) {
      type = JoinType.INNER;
      onRight =
          onRight == null
              ? condition
              : SqlStdOperatorTable.AND.createCall(
                  condition.getParserPosition(), onRight, condition);
    }
    SqlJoin pairs = join(join, join.getLeft(), JoinType.CROSS, right.getLeft(), null);
    return join(right, leftDeep(pairs, kept), type, right.getRight(), onRight);
  }

  /// Whether there is a LATERAL query in it, or a function whose arguments are no constants: every
  /// function in FROM is lateral.
  private static boolean mayReadItsLeft(SqlNode from) {
    if (from instanceof SqlJoin join) {
      return mayReadItsLeft(join.getLeft()) || mayReadItsLeft(join.getRight());
    }
    SqlNode item = from.getKind() == SqlKind.AS ? ((SqlCall) from).operand(0) : from;
    if (item.getKind() != SqlKind.LATERAL) {
      return false;
    }
    SqlNode lateral = ((SqlCall) item).operand(0);
    return lateral.getKind() != SqlKind.COLLECTION_TABLE || hasName(lateral);
  }

  private static boolean hasName(SqlNode node) {
    boolean[] found = new boolean[1];
    node.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlIdentifier name) {
            found[0] = true;
            return null;
          }
        });
    return found[0];
  }

  private static boolean isInner(SqlJoin join) {
    return switch (join.getJoinType()) {
      case INNER, CROSS, COMMA -> true;
      default -> false;
    };
  }

  private static boolean isPlain(SqlJoin join) {
    return join.getConditionType() != JoinConditionType.USING && !join.isNatural();
  }

  private static SqlJoin join(
      SqlJoin join, SqlNode left, JoinType type, SqlNode right, @Nullable SqlNode condition) {
    SqlParserPos pos = join.getParserPosition();
    JoinConditionType with = condition == null ? JoinConditionType.NONE : JoinConditionType.ON;
    return new SqlJoin(
        pos,
        left,
        SqlLiteral.createBoolean(false, pos),
        type.symbol(pos),
        right,
        with.symbol(pos),
        condition);
  }

  private static SqlNode filtered(SqlNode item, SqlNode condition) {
    SqlParserPos pos = item.getParserPosition();
    SqlSelect select =
        new SqlSelect(
            pos,
            null,
            SqlNodeList.of(SqlIdentifier.star(pos)),
            item,
            condition,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    return SqlStdOperatorTable.AS.createCall(
        pos, SqlStdOperatorTable.LATERAL.createCall(pos, select), alias(item));
  }

  private static SqlNode alias(SqlNode item) {

    return new SqlIdentifier(SqlValidatorUtil.alias(item, 0), item.getParserPosition());
  }

  static boolean has(SqlNode node, Set<SqlKind> kinds) {
    return QueryTrees.hasOutsideQueries(node, call -> kinds.contains(call.getKind()));
  }
}
