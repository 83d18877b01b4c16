package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;

/// ROLLUP, CUBE and GROUPING SETS as the sets of keys that they stand for.
public final class GroupingSets {
  private GroupingSets() {}

  /// Counts the sets of a GROUP BY without building them.
  ///
  /// @throws SqlException 54001
  static void requireFew(List<SqlNode> elements) {
    double sets = 1;
    for (SqlNode element : elements) {
      sets *= count(element);
    }
    requireAtMost(Limits.GROUPING_SETS, sets);
  }

  private static void requireAtMost(int limit, double sets) {
    if (sets > limit) {
      throw new SqlException(
          SqlState.STATEMENT_TOO_COMPLEX, "too many grouping sets present (maximum " + limit + ")");
    }
  }

  private static double count(SqlNode element) {
    return switch (element.getKind()) {
      case GROUPING_SETS ->
          ((SqlCall) element).getOperandList().stream().mapToDouble(GroupingSets::count).sum();
      case ROLLUP -> ((SqlCall) element).operandCount() + 1;
      case CUBE -> Math.pow(2, ((SqlCall) element).operandCount());
      default -> 1;
    };
  }

  /// Of an element of GROUP BY. A key that is in a set twice counts once.
  public static List<List<SqlNode>> of(SqlNode element) {
    List<List<SqlNode>> sets = new ArrayList<>();
    switch (element.getKind()) {
      case GROUPING_SETS -> ((SqlCall) element).getOperandList().forEach(it -> sets.addAll(of(it)));
      case ROLLUP -> {
        sets.add(List.of());
        for (SqlNode next : ((SqlCall) element).getOperandList()) {
          sets.add(union(sets.getLast(), keys(next)));
        }
      }
      case CUBE ->
          sets.addAll(
              product(
                  ((SqlCall) element)
                      .getOperandList().stream()
                          .map(it -> List.of(List.<SqlNode>of(), keys(it)))
                          .toList()));
      default -> sets.add(union(List.of(), keys(element)));
    }
    return sets;
  }

  /// GROUP BY DISTINCT.
  static SqlCall distinct(List<SqlNode> elements) {
    List<List<SqlNode>> sets = new ArrayList<>();
    for (List<SqlNode> set : product(elements.stream().map(GroupingSets::of).toList())) {
      if (sets.stream()
          .noneMatch(it -> it.size() == set.size() && union(it, set).size() == set.size())) {
        sets.add(set);
      }
    }
    return call(sets, SqlParserPos.sum(elements));
  }

  /// GROUPING SETS of these.
  public static SqlCall call(List<List<SqlNode>> sets, SqlParserPos pos) {
    List<SqlNode> operands = new ArrayList<>();
    for (List<SqlNode> keys : sets) {
      operands.add(
          switch (keys.size()) {
            case 0 -> new SqlNodeList(pos);
            case 1 -> keys.getFirst();
            default -> SqlStdOperatorTable.ROW.createCall(pos, keys);
          });
    }
    return SqlStdOperatorTable.GROUPING_SETS.createCall(pos, operands);
  }

  /// Of a key, or of keys in parentheses.
  public static List<SqlNode> keys(SqlNode element) {
    if (element instanceof SqlNodeList list) {
      return list;
    }
    return element.getKind() == SqlKind.ROW
        ? ((SqlCall) element).getOperandList()
        : List.of(element);
  }

  /// Each key once.
  public static List<SqlNode> union(List<SqlNode> first, List<SqlNode> second) {
    Work.checkpoint();
    List<SqlNode> all = new ArrayList<>(first);
    for (SqlNode key : second) {
      if (all.stream().noneMatch(other -> other.equalsDeep(key, Litmus.IGNORE))) {
        all.add(key);
      }
    }
    return all;
  }

  /// One set of each factor, in every way.
  private static List<List<SqlNode>> product(List<List<List<SqlNode>>> factors) {
    List<List<SqlNode>> sets = List.of(List.of());
    for (List<List<SqlNode>> factor : factors) {
      requireAtMost(Limits.COMPARED_GROUPING_SETS, (double) sets.size() * factor.size());
      List<List<SqlNode>> before = sets;
      sets = factor.stream().flatMap(next -> before.stream().map(set -> union(set, next))).toList();
    }
    return sets;
  }
}
