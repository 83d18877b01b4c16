package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
  private final Set<String> wholeRows = new TreeSet<>();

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
    Statement.OnConflict conflict = insert.onConflict();
    if (conflict != null) {
      conflict.target().forEach(it -> add(it.expression().node()));
    }
    over(rows(insert.alias(), null), null, insert.with());

    if (conflict != null && conflict.update() != null) {
      conflict.update().forEach(it -> add(it.value()));
      over(
          rows(insert.alias(), QueryTrees.table(view, new SqlIdentifier("excluded", POS), context)),
          conflict.where(),
          insert.with());
    }
  }

  /// A name means a column rather than a whole row, so one that the view hides would be read.
  void requireSameMeaning(TableDescriptor below) {
    for (String name : wholeRows) {
      if (below.column(name).isPresent()) {
        throw new SqlException(
            SqlState.AMBIGUOUS_COLUMN,
            "column reference \"" + name + "\" is ambiguous",
            null,
            "Give the relation another alias.");
      }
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
    SqlNode query = QueryTrees.with(with, QueryTrees.select(items, from, where));
    Validator.validate(TreeCopy.of(query), context);
    if (from != null) {
      NamesInUse names = new NamesInUse(query);
      names.values.stream()
          .filter(SqlIdentifier::isSimple)
          .map(SqlIdentifier::getSimple)
          .filter(names.relations::contains)
          .filter(name -> view.column(name).isEmpty())
          .forEach(wholeRows::add);
    }
    items.clear();
  }
}
