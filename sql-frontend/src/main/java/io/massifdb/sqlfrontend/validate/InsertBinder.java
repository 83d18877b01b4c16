package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.OnConflict;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import io.massifdb.sqlfrontend.validate.BoundStatement.ConflictClause;
import io.massifdb.sqlfrontend.validate.BoundStatement.ConflictUpdate;
import io.massifdb.sqlfrontend.validate.BoundStatement.RowExpressions;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Binds INSERT: a query with one column for each column that is written. Values of VALUES are
/// converted where they stand, so that strings take the column's type; a query's columns are
/// converted around it.
final class InsertBinder {
  private static final String SOURCE = "?source?";

  private final Statement.Insert insert;
  private final ValidationContext context;
  private final TableDescriptor table;
  private final Parameters parameters;

  InsertBinder(Statement.Insert insert, ValidationContext context, Parameters parameters) {
    this.insert = insert;
    this.table = QueryTrees.target(insert.table(), context);
    this.context = context.changing(table);
    this.parameters = parameters;
  }

  BoundStatement.Insert bind() {
    List<ColumnDescriptor> written = written(table);
    noteInsert();
    SqlNodeList with = insert.with();
    SqlNodeList withAgain = with == null ? null : (SqlNodeList) TreeCopy.of(with);
    SqlNode query = QueryTrees.with(with, source(written));
    ValidatedQuery source = Validator.validate(query, context, parameters);
    OnConflict conflict = insert.onConflict();
    ConflictClause clause = conflict == null ? null : conflict(conflict, withAgain);
    RowExpressions returning =
        insert.returning().isEmpty()
            ? null
            : Binder.rowExpressions(table, insert.alias(), insert.returning(), context, parameters);
    return new BoundStatement.Insert(
        table,
        source,
        written.stream().map(ColumnDescriptor::id).toList(),
        clause,
        returning,
        parameters.all(),
        Binder.viewChecks(table, insert.alias(), insert.viewChecks(), context, parameters));
  }

  private void noteInsert() {
    context.scope().changes(table, "insert", insert.source() == null ? List.of() : namedColumns());
  }

  /// The columns that an INSERT writes.
  static List<ColumnDescriptor> written(TableDescriptor table) {
    return table.columns().stream().filter(column -> column.state().isWritten()).toList();
  }

  /// One row's values, one for each written column: of MERGE.
  List<SqlNode> row(List<SqlNode> values) {
    List<ColumnDescriptor> named = namedColumns();
    context.scope().changes(table, "insert", values.isEmpty() ? List.of() : named);
    if (!values.isEmpty()) {
      checkCount(values.size(), named, values.get(Math.min(named.size(), values.size() - 1)));
    }
    return row(written(table), named.subList(0, values.size()), values);
  }

  private List<ColumnDescriptor> namedColumns() {
    if (insert.columns().isEmpty()) {
      return table.visibleColumns();
    }
    Set<ColumnDescriptor> named = new LinkedHashSet<>();
    for (SqlIdentifier name : insert.columns()) {
      if (!named.add(QueryTrees.column(table, name))) {
        throw Errors.at(
            new SqlException(
                SqlState.DUPLICATE_COLUMN,
                "column \"" + name.getSimple() + "\" specified more than once"),
            name);
      }
    }
    return List.copyOf(named);
  }

  private SqlNode source(List<ColumnDescriptor> written) {
    List<ColumnDescriptor> named = namedColumns();
    SqlNode source = insert.source();
    if (source == null) {
      return QueryTrees.select(row(written, List.of(), List.of()), null, null);
    }
    if (source.getKind() == SqlKind.VALUES) {
      return values((SqlCall) source, named, written);
    }
    typeConstants(source, named);
    return around(source, named, written);
  }

  /// What has no type of its own takes that of its column. All else is converted around the query:
  /// within, it would be grouped and ordered as converted.
  private static void typeConstants(SqlNode query, List<ColumnDescriptor> named) {
    switch (query) {
      case SqlWith with -> typeConstants(with.body, named);
      case SqlOrderBy order -> typeConstants(order.query, named);
      case SqlSelect select when !select.isDistinct() -> {
        SqlNodeList items = select.getSelectList();
        for (int i = 0; i < Math.min(items.size(), named.size()) && !isStar(items.get(i)); i++) {
          if (items.get(i) instanceof SqlCall item
              && item.getKind() == SqlKind.AS
              && hasNoType(item.operand(0))) {
            item.setOperand(0, QueryTrees.assigned(item.operand(0), named.get(i)));
          }
        }
      }
      default -> {}
    }
  }

  private static boolean hasNoType(SqlNode value) {
    return CallTyping.isUntyped(value)
        || value instanceof SqlDynamicParam
        || value.getKind() == SqlKind.ROW;
  }

  private static boolean isStar(SqlNode item) {
    return item instanceof SqlIdentifier identifier && identifier.isStar();
  }

  /// SELECT with conversions and defaults around any query.
  private SqlNode around(
      SqlNode source, List<ColumnDescriptor> named, List<ColumnDescriptor> written) {
    // The width of the query shows when it is validated; so the aliases come from a first look.
    int width = width(source, named);
    List<SqlNode> operands = new ArrayList<>();
    operands.add(source);
    operands.add(new SqlIdentifier(SOURCE, SqlParserPos.ZERO));
    List<SqlNode> values = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      operands.add(new SqlIdentifier("c" + i, SqlParserPos.ZERO));
      values.add(new SqlIdentifier(List.of(SOURCE, "c" + i), source.getParserPosition()));
    }
    SqlNode from = SqlStdOperatorTable.AS.createCall(SqlParserPos.ZERO, operands);
    return QueryTrees.select(row(written, named.subList(0, width), values), from, null);
  }

  private int width(SqlNode source, List<ColumnDescriptor> named) {
    if (source instanceof SqlSelect select
        && select.getSelectList().stream().noneMatch(InsertBinder::isStar)) {
      SqlNodeList items = select.getSelectList();
      checkCount(items.size(), named, items.get(Math.min(named.size(), items.size() - 1)));
      return items.size();
    }
    SqlNode copy = TreeCopy.of(QueryTrees.with(insert.with(), source));
    int width =
        Validator.validate(copy, context, new Parameters(context.parameterTypes()))
            .columns()
            .size();
    checkCount(width, named, source);
    return width;
  }

  private void checkCount(int width, List<ColumnDescriptor> named, SqlNode place) {
    if (width > named.size()) {
      throw Errors.at(
          new SqlException(
              SqlState.SYNTAX_ERROR, "INSERT has more expressions than target columns"),
          place);
    }
    if (width < named.size() && !insert.columns().isEmpty()) {
      throw Errors.at(
          new SqlException(
              SqlState.SYNTAX_ERROR, "INSERT has more target columns than expressions"),
          insert.columns().get(width));
    }
  }

  private SqlNode values(
      SqlCall values, List<ColumnDescriptor> named, List<ColumnDescriptor> written) {
    List<SqlNode> rows = new ArrayList<>();
    for (SqlNode each : values.getOperandList()) {
      SqlCall row = (SqlCall) each;
      int width = row.operandCount();
      checkCount(width, named, row.operand(Math.min(named.size(), width - 1)));
      rows.add(
          SqlStdOperatorTable.ROW.createCall(
              row.getParserPosition(),
              row(written, named.subList(0, width), row.getOperandList())));
    }
    if (rows.size() > 1) {
      SqlNode table = LiteralRows.query(rows, written);
      if (table != null) {
        return table;
      }
    }
    if (rows.size() == 1) {
      return QueryTrees.select(((SqlCall) rows.getFirst()).getOperandList(), null, null);
    }
    return SqlStdOperatorTable.VALUES.createCall(values.getParserPosition(), rows);
  }

  /// A value for each written column: the given one, or the default.
  private List<SqlNode> row(
      List<ColumnDescriptor> written, List<ColumnDescriptor> named, List<SqlNode> values) {
    List<SqlNode> row = new ArrayList<>();
    for (ColumnDescriptor column : written) {
      int i = named.indexOf(column);
      SqlNode given = i < 0 ? null : values.get(i);
      row.add(QueryTrees.assigned(value(column, given), column));
    }
    return row;
  }

  /// What is written, by who decides on the column.
  private SqlNode value(ColumnDescriptor column, @Nullable SqlNode given) {
    SqlNode ownDefault = SqlStdOperatorTable.DEFAULT.createCall(SqlParserPos.ZERO);
    if (given == null || given.getKind() == SqlKind.DEFAULT) {
      return ownDefault;
    }
    boolean identity = column.filling().isIdentity();
    if (identity && insert.overriding().equals("user")) {
      return ownDefault;
    }
    boolean refused =
        column.isGenerated()
            || (column.filling() == ColumnDescriptor.Filling.IDENTITY_ALWAYS
                && !insert.overriding().equals("system"));
    if (!refused) {
      return given;
    }
    throw new SqlException(
        SqlState.GENERATED_ALWAYS,
        "cannot insert a non-DEFAULT value into column \"" + column.name() + "\"",
        identity
            ? "Column \"" + column.name() + "\" is an identity column defined as GENERATED ALWAYS."
            : "Column \"" + column.name() + "\" is a generated column.",
        identity ? "Use OVERRIDING SYSTEM VALUE to override." : null);
  }

  // ---- ON CONFLICT

  private ConflictClause conflict(OnConflict conflict, @Nullable SqlNodeList with) {
    IndexDescriptor arbiter = arbiter(conflict);
    List<Statement.Assignment> update = conflict.update();
    return new ConflictClause(
        arbiter, update == null ? null : update(update, conflict.where(), with));
  }

  private @Nullable IndexDescriptor arbiter(OnConflict conflict) {
    SqlIdentifier constraint = conflict.constraint();
    if (constraint != null) {
      return table.allIndexes().stream()
          .filter(index -> index.constraint() && index.name().equals(constraint.getSimple()))
          .findFirst()
          .orElseThrow(() ->
              Errors.at(
                  new SqlException(
                      SqlState.UNDEFINED_OBJECT,
                      "constraint \""
                          + constraint.getSimple()
                          + "\" for table \""
                          + table.name()
                          + "\" does not exist"),
                  constraint));
    }
    if (conflict.target().isEmpty()) {
      return null;
    }
    Set<Integer> wanted = new LinkedHashSet<>();
    for (Statement.IndexElement element : conflict.target()) {
      SqlIdentifier name = element.column();
      int id =
          name == null
              ? expressionColumn(element.expression().sql())
              : QueryTrees.column(table, name).id();
      wanted.add(id);
      context.scope().readsColumn(table, id);
    }
    Statement.Expression predicate = conflict.predicate();
    for (IndexDescriptor index : table.allIndexes()) {
      Set<Integer> key = new LinkedHashSet<>(index.columnIds());
      String condition = index.predicateSql();
      boolean applies =
          condition == null
              || (predicate != null && SameExpressions.implies(predicate.sql(), condition));
      if (index.unique() && applies && key.equals(wanted)) {
        return index;
      }
    }
    throw new SqlException(
        SqlState.INVALID_COLUMN_REFERENCE,
        "there is no unique or exclusion constraint matching the ON CONFLICT specification");
  }

  /// The hidden column of an index's expression; 0 when no index has it.
  private int expressionColumn(String sql) {
    for (ColumnDescriptor column : table.columns()) {
      String expression = column.defaultSql();
      if (column.hidden()
          && column.isGenerated()
          && expression != null
          && SameExpressions.are(expression, sql)) {
        return column.id();
      }
    }
    return 0;
  }

  private ConflictUpdate update(
      List<Statement.Assignment> assignments, @Nullable SqlNode where, @Nullable SqlNodeList with) {
    List<ColumnDescriptor> columns = new ArrayList<>();
    List<SqlNode> values = new ArrayList<>();
    Assignments.flatten(table, assignments, columns, values);
    context.scope().changes(table, "update", columns);
    List<SqlNode> items = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      items.add(QueryTrees.named(QueryTrees.assigned(values.get(i), columns.get(i)), "v" + i));
    }
    if (where != null) {
      // As a mere item of a list it might be of any type.
      SqlNode truth = SqlLiteral.createBoolean(true, SqlParserPos.ZERO);
      items.add(
          QueryTrees.named(
              SqlStdOperatorTable.AND.createCall(where.getParserPosition(), where, truth),
              "condition"));
    }
    SqlNode from =
        QueryTrees.crossJoin(
            QueryTrees.table(table, insert.alias(), context),
            QueryTrees.table(table, new SqlIdentifier("excluded", SqlParserPos.ZERO), context));
    SqlNode select = QueryTrees.select(items, from, null);
    boolean queries = items.stream().anyMatch(QueryTrees::hasQuery);
    ValidatedQuery query =
        Validator.validate(queries ? QueryTrees.with(with, select) : select, context, parameters);
    return new ConflictUpdate(
        columns.stream().map(ColumnDescriptor::id).toList(),
        new RowExpressions(query),
        where != null);
  }
}
