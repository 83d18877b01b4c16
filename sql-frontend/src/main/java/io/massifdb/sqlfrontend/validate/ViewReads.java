package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.catalog.TableDescriptor;
import io.massifdb.sqlfrontend.parser.Statement;
import io.massifdb.sqlfrontend.parser.TreeCopy;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Validates what a change of a view reads, as a query over the view and in the user's own name.
/// Once the statement is one on the table below, it sees all of that with the rights of the view's
/// owner: columns that the view leaves out, and the table itself in a sub-query.
final class ViewReads {
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  private final TableDescriptor view;
  private final ValidationContext context;
  private final List<SqlNode> items = new ArrayList<>();

  ViewReads(TableDescriptor view, ValidationContext context) {
    this.view = view;
    this.context = context.changing(view);
  }

  void validate(Statement statement) {
    switch (statement) {
      case Statement.Insert insert -> validateInsert(insert);
      case Statement.Update update -> {
        update.assignments().forEach(it -> add(it.value()));
        items.addAll(update.returning());
        over(rows(update.alias(), update.from()), update.where(), update.with());
      }
      case Statement.Delete delete -> {
        items.addAll(delete.returning());
        over(rows(delete.alias(), delete.using()), delete.where(), delete.with());
      }
      default -> throw new AssertionError("no change: " + statement.getClass());
    }
  }

  private void validateInsert(Statement.Insert insert) {
    SqlNode source = insert.source();
    if (source != null) {
      add(source);
      over(null, null, insert.with());
    }
    items.addAll(insert.returning());
    over(rows(insert.alias(), null), null, insert.with());
    Statement.OnConflict conflict = insert.onConflict();
    if (conflict != null && conflict.update() != null) {
      conflict.update().forEach(it -> add(it.value()));
      over(
          rows(insert.alias(), QueryTrees.table(view, new SqlIdentifier("excluded", POS), context)),
          conflict.where(),
          insert.with());
    }
  }

  private void add(SqlNode value) {
    switch (value.getKind()) {
      case DEFAULT, LITERAL, DYNAMIC_PARAM -> {}
      case VALUES, ROW -> ((SqlCall) value).getOperandList().forEach(this::add);
      default ->
          items.add(
              QueryTrees.named(
                  value.isA(SqlKind.QUERY)
                      ? SqlStdOperatorTable.EXISTS.createCall(POS, value)
                      : value,
                  "?read?" + items.size()));
    }
  }

  private SqlNode rows(@Nullable SqlIdentifier alias, @Nullable SqlNode others) {
    SqlNode own = QueryTrees.table(view, alias, context);
    return others == null ? own : QueryTrees.crossJoin(own, others);
  }

  private void over(@Nullable SqlNode from, @Nullable SqlNode where, @Nullable SqlNodeList with) {
    items.add(QueryTrees.named(SqlLiteral.createBoolean(true, POS), "?read?"));
    Validator.validate(
        TreeCopy.of(QueryTrees.with(with, QueryTrees.select(items, from, where))), context);
    items.clear();
  }
}
