package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import io.massifdb.sqlfrontend.tree.TypeNameSpec;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.jspecify.annotations.Nullable;

/// SEARCH and CYCLE behind a recursive query, written out as further columns of both its parts, as
/// section 7.8.2 of PostgreSQL's manual has them. Each part becomes a query over itself; the
/// recursive one passes on what the row before had in these columns.
final class SearchAndCycle {
  private static final SqlParserPos POS = SqlParserPos.ZERO;

  private final QueryParser in;
  private final SqlWithItem item;
  private final SqlCall union;
  private final SqlSelect step;
  private final String self;
  private final List<String> own = new ArrayList<>();
  private final List<String> added = new ArrayList<>();
  private final List<SqlNode> ofSeed = new ArrayList<>();
  private final List<SqlNode> ofStep = new ArrayList<>();
  private @Nullable SqlNode goesOn;

  SearchAndCycle(QueryParser in, SqlWithItem item) {
    this.in = in;
    this.item = item;
    SqlSelect select =
        item.query.getKind() == SqlKind.UNION
                && ((SqlCall) item.query).operand(1) instanceof SqlSelect second
            ? second
            : null;
    String alias = select == null ? null : alias(select.getFrom(), item.name.getSimple());
    if (select == null || alias == null || !item.recursive.booleanValue()) {
      throw in.invalid("WITH query is not recursive", in.peek(1));
    }
    this.union = (SqlCall) item.query;
    this.step = select;
    this.self = alias;
  }

  private static @Nullable String alias(@Nullable SqlNode from, String query) {
    if (from instanceof SqlJoin join) {
      String left = alias(join.getLeft(), query);
      return left != null ? left : alias(join.getRight(), query);
    }
    return from != null
            && SqlUtil.stripAs(from) instanceof SqlIdentifier name
            && name.names.equals(List.of(query))
        ? SqlValidatorUtil.alias(from)
        : null;
  }

  SqlNode read() throws ParseException {
    SqlNodeList columns =
        item.columnList != null
            ? item.columnList
            : union.operand(0) instanceof SqlSelect seed ? seed.getSelectList() : null;
    if (columns == null || columns.stream().anyMatch(SearchAndCycle::isStar)) {
      throw in.unsupported("SEARCH or CYCLE without the names of the columns", in.peek(1));
    }
    columns.forEach(column -> own.add(SqlValidatorUtil.alias(column, 0)));
    if (in.accept("search")) {
      search();
    }
    if (in.accept("cycle")) {
      cycle();
    }
    List<String> all = new ArrayList<>(own);
    all.addAll(added);
    passOn();
    SqlNode query =
        union
            .getOperator()
            .createCall(
                POS, over(union.operand(0), own, ofSeed, null), over(step, all, ofStep, goesOn));
    return new SqlWithItem(
        item.getParserPosition(),
        item.name,
        new SqlNodeList(names(all), POS),
        query,
        item.recursive);
  }

  /// A star does not see the new columns.
  private void passOn() {
    SqlNodeList items = new SqlNodeList(POS);
    for (SqlNode each : step.getSelectList()) {
      if (isStar(each)
          && (((SqlIdentifier) each).names.contains(self)
              || !(step.getFrom() instanceof SqlJoin))) {
        own.forEach(name -> items.add(before(name)));
      } else {
        items.add(each);
      }
    }
    added.forEach(name -> items.add(before(name)));
    step.setSelectList(items);
  }

  private SqlNode before(String name) {
    return new SqlIdentifier(List.of(self, name), POS);
  }

  private static boolean isStar(SqlNode node) {
    return node instanceof SqlIdentifier name && name.isStar();
  }

  private void search() throws ParseException {
    boolean depth = in.accept("depth");
    if (!depth) {
      in.expect("breadth");
    }
    in.expect("first");
    in.expect("by");
    List<String> keys = keys();
    String order = newColumn();
    if (depth) {
      path(order, keys);
      return;
    }
    SqlNode zero =
        in.cast(SqlLiteral.createExactNumeric("0", POS), TypeNameSpec.of(SqlType.INT8, POS), POS);
    ofSeed.add(level(zero, keys));
    ofStep.add(
        level(
            SyntaxNodes.binary(
                "+",
                SyntaxNodes.field(name(order), "f1", POS),
                SqlLiteral.createExactNumeric("1", POS),
                POS),
            keys));
  }

  private static SqlNode level(SqlNode depth, List<String> keys) {
    List<SqlNode> fields = names(keys);
    fields.addFirst(depth);
    return SyntaxNodes.record(fields, POS);
  }

  private void cycle() throws ParseException {
    List<String> keys = keys();
    String mark = newColumn();
    SqlNode yes = SqlLiteral.createBoolean(true, POS);
    SqlNode no = SqlLiteral.createBoolean(false, POS);
    if (in.accept("to")) {
      yes = in.UnaryExpression();
      in.expect("default");
      no = in.UnaryExpression();
    }
    in.expect("using");
    String path = newColumn();
    ofSeed.add(choice(SqlLiteral.createBoolean(false, POS), yes, no));
    ofStep.add(
        choice(
            SyntaxNodes.quantified(
                "=", false, SyntaxNodes.record(names(keys), POS), name(path), POS),
            yes,
            no));
    goesOn = SyntaxNodes.binary("<>", name(mark), yes, POS);
    path(path, keys);
  }

  private static SqlNode choice(SqlNode condition, SqlNode yes, SqlNode no) {
    return new SqlCase(
        POS, null, SqlNodeList.of(condition), SqlNodeList.of(TreeCopy.of(yes)), TreeCopy.of(no));
  }

  private void path(String column, List<String> keys) {
    ofSeed.add(
        SqlStdOperatorTable.ARRAY_VALUE_CONSTRUCTOR.createCall(
            POS, SyntaxNodes.record(names(keys), POS)));
    ofStep.add(
        SyntaxNodes.call(
            "array_append", List.of(name(column), SyntaxNodes.record(names(keys), POS)), POS));
  }

  /// Up to and with SET.
  private List<String> keys() throws ParseException {
    List<String> keys = new ArrayList<>();
    do {
      keys.add(in.SimpleIdentifier().getSimple());
      if (!own.contains(keys.getLast())) {
        throw in.invalid(
            "column \"" + keys.getLast() + "\" not in WITH query column list", in.peek(0));
      }
    } while (in.accept(MassifGrammarConstants.COMMA));
    in.expect("set");
    return keys;
  }

  private String newColumn() throws ParseException {
    String name = in.SimpleIdentifier().getSimple();
    if (own.contains(name) || added.contains(name)) {
      throw in.invalid(
          "column name \"" + name + "\" already used in WITH query column list", in.peek(0));
    }
    added.add(name);
    return name;
  }

  private SqlNode over(
      SqlNode part, List<String> columns, List<SqlNode> values, @Nullable SqlNode where) {
    List<SqlNode> from = new ArrayList<>(List.of(part, name("?part?")));
    from.addAll(names(columns));
    List<SqlNode> items = names(own);
    for (int i = 0; i < values.size(); i++) {
      items.add(SqlStdOperatorTable.AS.createCall(POS, values.get(i), name(added.get(i))));
    }
    return SyntaxNodes.select(items, SqlStdOperatorTable.AS.createCall(POS, from), where, POS);
  }

  private static SqlNode name(String name) {
    return new SqlIdentifier(name, POS);
  }

  private static List<SqlNode> names(List<String> names) {
    return new ArrayList<>(names.stream().map(SearchAndCycle::name).toList());
  }
}
