package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.parser.SharedOperands;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/// Functions that return sets, in a select list, become functions in FROM, which the row of the
/// other tables is joined with. One is read as it gives its rows; several stand side by side as
/// arrays, the shorter ones filled up with NULL. The sets that a set depends on are joined before
/// it. What is grouped is computed below them, see [GroupedSets].
final class SetReturningRewrite extends SqlShuttle {
  private static final String TABLE = "?set?";
  private static final String COLUMN = QueryValidator.HIDDEN + "set";
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  /// The calls by how many sets they depend on, one in the other.
  private final List<List<SqlCall>> levels = new ArrayList<>();

  private SetReturningRewrite() {}

  /// Changes the select in place.
  static void rewrite(SqlSelect select) {
    if (!SetCalls.areIn(select.getSelectList())) {
      return;
    }
    if (QueryTrees.hasOutsideQueries(
        select.getSelectList(),
        call ->
            (call.getKind() == SqlKind.OVER || SetCalls.isAggregate(call))
                && SetCalls.areIn(call))) {
      SetCalls.refuse(select.getSelectList(), "aggregate and window functions");
    }
    GroupedSets.moveBelow(select);
    SetReturningRewrite search = new SetReturningRewrite();
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      if (!search.expanded(item, items)) {
        SqlNode rewritten = item.accept(search);
        items.add(rewritten == null ? item : rewritten);
      }
    }
    select.setSelectList(new SqlNodeList(items, select.getSelectList().getParserPosition()));
    SqlNodeList group = select.getGroup();
    for (int i = 0; group != null && i < group.size(); i++) {
      SqlNode key = group.get(i).accept(search);
      group.set(i, key == null ? group.get(i) : key);
    }
    for (int level = 0; level < search.levels.size(); level++) {
      SqlNode sets = sets(search.levels.get(level), level);
      SqlNode from = select.getFrom();
      select.setFrom(from == null ? sets : QueryTrees.crossJoin(from, sets));
    }
  }

  /// The sets of one level as a table.
  private static SqlNode sets(List<SqlCall> calls, int level) {
    SqlCall first = calls.getFirst();
    boolean streamed = calls.size() == 1 && !SetCalls.givesRows(first);
    SqlNode function = streamed ? ExpandArray.set(first) : SetCalls.sideBySide(calls);
    List<SqlNode> operands = new ArrayList<>();
    operands.add(
        SqlStdOperatorTable.LATERAL.createCall(
            POS,
            SqlStdOperatorTable.COLLECTION_TABLE.createCall(
                POS, SyntaxNodes.fromFunction(function, false))));
    operands.add(new SqlIdentifier(TABLE + level, POS));
    for (int i = 0; i < calls.size(); i++) {
      operands.add(new SqlIdentifier(COLUMN + i, first.getParserPosition()));
    }
    return SqlStdOperatorTable.AS.createCall(POS, operands);
  }

  /// A whole row of `_pg_expandarray` becomes its two columns, see {@link ExpandArray}.
  private boolean expanded(SqlNode item, List<SqlNode> items) {
    if (item.getKind() != SqlKind.AS || !ExpandArray.is(((SqlCall) item).operand(0))) {
      return false;
    }
    SqlCall call = ((SqlCall) item).operand(0);
    String alias = ((SqlIdentifier) ((SqlCall) item).operand(1)).getSimple();
    SqlIdentifier subscript = note(call, 0);
    for (String field : List.of("x", "n")) {
      items.add(
          QueryTrees.named(
              ExpandArray.field(call, subscript, field), ExpandArray.column(alias, field)));
    }
    return true;
  }

  /// The column that a call becomes; equal calls share one.
  private SqlIdentifier note(SqlCall call, int level) {
    while (levels.size() <= level) {
      levels.add(new ArrayList<>());
    }
    List<SqlCall> calls = levels.get(level);
    int index = 0;
    while (index < calls.size() && !calls.get(index).equalsDeep(call, Litmus.IGNORE)) {
      index++;
    }
    if (index == calls.size()) {
      calls.add(call);
    }
    return new SqlIdentifier(List.of(TABLE + level, COLUMN + index), call.getParserPosition());
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    if (call instanceof SqlSelect) {
      return call;
    }
    if (call.getKind() == SqlKind.DOT && ExpandArray.is(call.operand(0))) {
      SqlCall array = call.operand(0);
      return ExpandArray.field(
          array, note(array, 0), ((SqlIdentifier) call.operand(1)).getSimple());
    }
    if (call.getKind() == SqlKind.CASE
        || SharedOperands.isCase(call)
        || call.getKind() == SqlKind.COALESCE) {
      SetCalls.refuse(call, call.getKind().name());
    }
    if (!SetCalls.isOne(call)) {
      return super.visit(call);
    }
    int level = SetCalls.depth(call) - 1;
    SqlNode changed = super.visit(call);
    return note(changed instanceof SqlCall inner ? inner : call, level);
  }
}
