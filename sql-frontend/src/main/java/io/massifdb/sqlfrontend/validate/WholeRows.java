package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.SyntaxNodes;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.apache.calcite.sql.validate.SqlNameMatcher;
import org.apache.calcite.sql.validate.SqlValidatorNamespace;
import org.apache.calcite.sql.validate.SqlValidatorScope;
import org.jspecify.annotations.Nullable;

/// The name of a table in place of a value: `row_to_json(t)`, `json_agg(t)`, `t IS NULL`. It means
/// the whole row, unless there is a column of that name; so this waits until the columns of FROM
/// are known, and changes the rest of the query then.
final class WholeRows extends SqlShuttle {
  private final QueryValidator validator;
  private final SqlValidatorScope scope;
  private Set<String> aliases = Set.of();

  private WholeRows(QueryValidator validator, SqlValidatorScope scope) {
    this.validator = validator;
    this.scope = scope;
  }

  /// Changes the select in place.
  static void rewrite(SqlSelect select, QueryValidator validator, SqlValidatorScope scope) {
    WholeRows rows = new WholeRows(validator, scope);
    SqlNodeList items = select.getSelectList();
    List<SqlNode> expanded = items.stream().flatMap(item -> rows.fields(item).stream()).toList();
    if (!expanded.equals(List.copyOf(items))) {
      items.clear();
      items.addAll(expanded);
    }
    Set<String> names = new TreeSet<>();
    for (int i = 0; i < items.size(); i++) {
      SqlNode item = items.get(i);
      if (item.getKind() == SqlKind.AS) {
        names.add(((SqlIdentifier) ((SqlCall) item).operand(1)).getSimple());
      }
      items.set(i, rows.item(item));
    }
    SqlNode where = select.getWhere();
    if (where != null) {
      select.setWhere(rows.changed(where));
    }
    SqlNode having = select.getHaving();
    if (having != null) {
      select.setHaving(rows.changed(having));
    }
    // There the name of a column of the result comes first.
    rows.aliases = names;
    rows.changeAll(select.getGroup());
    rows.changeAll(select.getOrderList());
  }

  /// The same for the arguments of a function in FROM, which see the tables before it.
  static void rewriteArguments(
      SqlCall function, QueryValidator validator, SqlValidatorScope scope) {
    WholeRows rows = new WholeRows(validator, scope);
    for (int i = 0; i < function.operandCount(); i++) {
      function.setOperand(i, rows.changed(function.operand(i)));
    }
  }

  private void changeAll(@Nullable SqlNodeList list) {
    for (int i = 0; list != null && i < list.size(); i++) {
      list.set(i, changed(list.get(i)));
    }
  }

  private SqlNode changed(SqlNode node) {
    SqlNode result = node.accept(this);
    return result == null ? node : result;
  }

  /// An item for each field of `(row).*`; any other as it is.
  private List<SqlNode> fields(SqlNode item) {
    if (!(SqlUtil.stripAs(item) instanceof SqlCall call
        && call.getOperator() instanceof SyntaxNodes.FieldOperator all
        && all.field().equals(SyntaxNodes.ALL_FIELDS))) {
      return List.of(item);
    }
    SqlNode row = call.operand(0);
    SqlType type = TypeFactory.sqlType(validator.deriveType(scope, changed(copy(row))));
    RowType composite = type.row();
    if (composite == null) {
      throw Errors.at(
          new SqlException(
              SqlState.WRONG_OBJECT_TYPE, "type " + type.displayName() + " is not composite"),
          row);
    }
    return composite.fields().stream()
        .<SqlNode>map(field ->
            QueryTrees.named(
                SyntaxNodes.field(copy(row), field.name(), call.getParserPosition()), field.name()))
        .toList();
  }

  /// The validator knows the sub-queries by now, and would not know their copies.
  private static SqlNode copy(SqlNode node) {
    return QueryTrees.hasQuery(node) ? node : TreeCopy.of(node);
  }

  private SqlNode item(SqlNode item) {
    if (!(item instanceof SqlIdentifier name)) {
      return changed(item);
    }
    SqlNode row = name.isStar() ? null : row(name);
    return row == null ? item : QueryTrees.named(row, name.getSimple());
  }

  @Override
  public @Nullable SqlNode visit(SqlIdentifier id) {
    SqlNode row = row(id);
    return row == null ? id : row;
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    if (call.isA(SqlKind.QUERY) || call.getKind() == SqlKind.WITH) {
      return call;
    }
    if (call.getKind() == SqlKind.AS || call.getKind() == SqlKind.OVER) {
      // What follows is a name, or a window, which has names beside its keys.
      ((SqlBasicCall) call).setOperand(0, changed(call.operand(0)));
      if (call.operand(1) instanceof SqlWindow window) {
        changeAll(window.getPartitionList());
        changeAll(window.getOrderList());
      }
      return call;
    }
    SqlNode visited = super.visit(call.getKind() == SqlKind.ROW ? withoutStars(call) : call);
    if (visited instanceof SqlCall test && RowDistinction.applies(test)) {
      return RowDistinction.ofEachField(test);
    }
    if (!(visited instanceof SqlCall changed) || changed.operandCount() != 1) {
      return visited;
    }
    SqlNode operand = changed.operand(0);
    if (operand == null || !SyntaxNodes.isWholeRow(operand)) {
      return visited;
    }
    SqlCall row = (SqlCall) operand;
    if (changed.getKind() == SqlKind.IS_NULL || changed.getKind() == SqlKind.IS_NOT_NULL) {
      return QueryRewrites.ofEachField(changed, row);
    }
    return changed.getOperator() instanceof SyntaxNodes.FieldOperator field
        ? SyntaxNodes.fieldOfWholeRow(row, field.field())
        : visited;
  }

  /// In `ROW(1, t.*)` each column is a field.
  private SqlCall withoutStars(SqlCall row) {
    List<SqlNode> fields = new ArrayList<>();
    for (SqlNode field : row.getOperandList()) {
      SqlNode whole = field instanceof SqlIdentifier name && name.isStar() ? row(name) : null;
      SqlNode present = whole instanceof SqlCase choice ? choice.getElseOperand() : whole;
      fields.addAll(
          present != null && SyntaxNodes.isWholeRow(present)
              ? ((SqlCall) present).getOperandList()
              : List.of(field));
    }
    return fields.equals(row.getOperandList())
        ? row
        : row.getOperator().createCall(row.getParserPosition(), fields);
  }

  /// The row that a name means; null when it means something else.
  private @Nullable SqlNode row(SqlIdentifier id) {
    boolean star = id.isStar() && id.names.size() == 2;
    if (!star && (!id.isSimple() || id.isStar() || aliases.contains(id.getSimple()))) {
      return null;
    }
    String name = id.names.getFirst();
    SqlNameMatcher matcher = validator.getCatalogReader().nameMatcher();
    if (!star && !scope.findQualifyingTableNames(name, id, matcher).isEmpty()) {
      return null;
    }
    SqlValidatorScope.ResolvedImpl resolved = new SqlValidatorScope.ResolvedImpl();
    scope.resolve(List.of(name), matcher, false, resolved);
    if (resolved.count() != 1) {
      return null;
    }
    SqlValidatorScope.Resolve table = resolved.only();
    if (isValue(table.namespace)) {
      String column = table.namespace.getRowType().getFieldNames().getFirst();
      return new SqlIdentifier(List.of(name, column), id.getParserPosition());
    }
    SqlNode row = row(name, table.namespace, id.getParserPosition());
    return mayBeMissing(validator.from(table.scope), name, false) ? orNull((SqlCall) row) : row;
  }

  /// The row of a function that gives plain values is the value.
  private static boolean isValue(SqlValidatorNamespace table) {
    TableFunctionOperator function =
        table.getNode() instanceof SqlCall as && as.getKind() == SqlKind.AS
            ? TableFunctionOperator.in(as.operand(0))
            : null;
    return function != null && function.givesValues() && table.getRowType().getFieldCount() == 1;
  }

  private SqlNode row(String table, SqlValidatorNamespace namespace, SqlParserPos pos) {
    List<String> names = new ArrayList<>();
    List<SqlNode> columns = new ArrayList<>();
    for (String column : namespace.getRowType().getFieldNames()) {
      if (!column.startsWith(QueryValidator.HIDDEN)
          && !QueryValidator.isTableOid(namespace, column)) {
        names.add(column);
        columns.add(new SqlIdentifier(List.of(table, column), pos));
      }
    }
    return SyntaxNodes.wholeRow(names, columns, pos);
  }

  /// Whether an outer join may have no row of the table.
  private static boolean mayBeMissing(@Nullable SqlNode from, String table, boolean nullable) {
    if (from instanceof SqlJoin join) {
      boolean left =
          switch (join.getJoinType()) {
            case RIGHT, FULL -> true;
            default -> nullable;
          };
      boolean right =
          switch (join.getJoinType()) {
            case LEFT, FULL -> true;
            default -> nullable;
          };
      return mayBeMissing(join.getLeft(), table, left)
          || mayBeMissing(join.getRight(), table, right);
    }
    return nullable
        && from != null
        && table.equals(
            from instanceof SqlIdentifier name
                ? name.names.getLast()
                : from.getKind() == SqlKind.AS
                    ? ((SqlIdentifier) ((SqlCall) from).operand(1)).getSimple()
                    : "");
  }

  /// The row of the nullable side of a join is NULL where the join found none. It cannot be told
  /// from a row that holds nothing but NULL.
  private static SqlNode orNull(SqlCall row) {
    SqlParserPos pos = row.getParserPosition();
    SqlNode missing =
        QueryRewrites.ofEachField(SqlStdOperatorTable.IS_NULL.createCall(pos, row), row);
    return new SqlCase(
        pos, null, SqlNodeList.of(missing), SqlNodeList.of(SqlLiteral.createNull(pos)), row);
  }
}
