package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.Assignment;
import io.massifdb.sqlfrontend.tree.Statement.OnConflict;
import io.massifdb.sqlfrontend.tree.TreeCopy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// INSERT, UPDATE and DELETE.
final class DmlParser {
  private final StatementParser statements;
  private final QueryParser in;

  DmlParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement insert(@Nullable SqlNodeList with) throws ParseException {
    in.expect("insert");
    in.expect(INTO);
    SqlIdentifier table = statements.name();
    SqlIdentifier alias = in.accept(AS) ? in.SimpleIdentifier() : null;
    List<SqlIdentifier> columns = List.of();
    if (in.at(LPAREN) && !in.queryInParentheses()) {
      columns = insertColumns();
    }
    String overriding = "";
    if (in.accept("overriding")) {
      overriding = in.accept("system") ? "system" : "user";
      if (overriding.equals("user")) {
        in.expect(USER);
      }
      in.expect("value");
    }
    SqlNode source = null;
    if (in.at(DEFAULT_)) {
      in.next();
      in.expect("values");
    } else {
      source = in.QueryExpression();
    }
    OnConflict conflict = in.at(ON) ? onConflict(rowName(table, alias)) : null;
    List<SqlNode> returning = returning();
    // As the statement's own it runs once, however often it is read.
    if (with == null
        && source instanceof SqlWith own
        && own.body.getKind() != SqlKind.VALUES
        && SyntaxNodes.isVolatile(own.withList)) {
      return new Statement.Insert(
          table, alias, columns, own.body, overriding, conflict, returning, own.withList);
    }
    return new Statement.Insert(
        table, alias, columns, source, overriding, conflict, returning, with);
  }

  private List<SqlIdentifier> insertColumns() throws ParseException {
    return statements.columnList();
  }

  /// By which name a statement calls the row that it changes.
  static String rowName(SqlIdentifier table, @Nullable SqlIdentifier alias) {
    return alias == null ? table.names.getLast() : alias.getSimple();
  }

  private OnConflict onConflict(String row) throws ParseException {
    in.expect(ON);
    in.expect("conflict");
    List<Statement.IndexElement> target = List.of();
    Statement.Expression predicate = null;
    SqlIdentifier constraint = null;
    if (in.at(LPAREN)) {
      target = new DdlParser(statements).indexElements();
      if (in.accept(WHERE)) {
        predicate = statements.expression("index predicate");
      }
    } else if (in.accept(ON)) {
      in.expect(CONSTRAINT);
      constraint = in.SimpleIdentifier();
    }
    in.expect(DO);
    if (in.accept("nothing")) {
      return new OnConflict(target, predicate, constraint, null, null);
    }
    SqlToken update = in.peek(1);
    in.expect("update");
    in.expect("set");
    List<Assignment> assignments = assignments(row);
    SqlNode where = in.accept(WHERE) ? in.Expression() : null;
    if (target.isEmpty() && constraint == null) {
      throw in.invalid(
          "ON CONFLICT DO UPDATE requires inference specification or constraint name", update);
    }
    return new OnConflict(target, predicate, constraint, assignments, where);
  }

  Statement update(@Nullable SqlNodeList with) throws ParseException {
    in.expect("update");
    SqlIdentifier table = target();
    SqlIdentifier alias = alias();
    in.expect("set");
    List<Assignment> assignments = assignments(rowName(table, alias));
    SqlNode from = in.accept(FROM) ? in.FromClause() : null;
    SqlNode where = where();
    return new Statement.Update(table, alias, assignments, from, where, returning(), with);
  }

  Statement delete(@Nullable SqlNodeList with) throws ParseException {
    in.expect("delete");
    in.expect(FROM);
    SqlIdentifier table = target();
    SqlIdentifier alias = alias();
    SqlNode using = in.accept(USING) ? in.FromClause() : null;
    SqlNode where = where();
    return new Statement.Delete(table, alias, using, where, returning(), with);
  }

  SqlIdentifier target() throws ParseException {
    in.accept(ONLY);
    SqlIdentifier table = statements.name();
    in.accept(STAR);
    return table;
  }

  @Nullable SqlIdentifier alias() throws ParseException {
    if (in.accept(AS)) {
      return in.SimpleIdentifier();
    }
    return in.at(IDENT) && !in.word(1, "set") ? in.SimpleIdentifier() : null;
  }

  private @Nullable SqlNode where() throws ParseException {
    if (!in.accept(WHERE)) {
      return null;
    }
    if (in.word(1, "current") && in.peek(2).is("of")) {
      throw in.unsupported("WHERE CURRENT OF", in.peek(1));
    }
    return in.Expression();
  }

  /// @param row the name of the row that is changed
  List<Assignment> assignments(String row) throws ParseException {
    List<Assignment> assignments = new ArrayList<>();
    Map<String, Integer> parts = new LinkedHashMap<>();
    do {
      if (in.at(LPAREN)) {
        List<SqlIdentifier> columns = statements.columnList();
        in.expect(EQ);
        assignments.add(new Assignment(columns, in.Expression()));
        continue;
      }
      SqlIdentifier column = in.SimpleIdentifier();
      if (in.at(LBRACKET) || in.at(DOT)) {
        assignPart(row, column, assignments, parts);
        continue;
      }
      in.expect(EQ);
      assignments.add(new Assignment(List.of(column), in.Expression()));
    } while (in.accept(COMMA));
    return assignments;
  }

  /// `column[i] = value` is `column = array_set(column, value, i)`; a further part of the same
  /// column is set in what came out.
  private void assignPart(
      String row, SqlIdentifier column, List<Assignment> assignments, Map<String, Integer> parts)
      throws ParseException {

    Integer before = parts.get(column.getSimple());
    SqlNode old =
        before == null
            ? new SqlIdentifier(List.of(row, column.getSimple()), column.getParserPosition())
            : assignments.get(before).value();
    Assignment whole = new Assignment(List.of(column), assigned(old, column.getParserPosition()));
    if (before == null) {
      parts.put(column.getSimple(), assignments.size());
      assignments.add(whole);
    } else {
      assignments.set(before, whole);
    }
  }

  /// The old value with the new one in the place that subscripts and fields lead to.
  private SqlNode assigned(SqlNode old, SqlParserPos pos) throws ParseException {
    if (in.accept(LBRACKET)) {
      Subscripts part = Subscripts.parse(in, pos);
      return part.set(
          old, in.at(DOT) ? assigned(TreeCopy.of(part.of(old)), pos) : assigned(old, pos));
    }
    if (in.accept(DOT)) {
      String field = in.Label().getSimple();
      SqlNode inner = in.at(EQ) ? old : SyntaxNodes.field(TreeCopy.of(old), field, pos);
      return SyntaxNodes.withField(old, field, assigned(inner, pos), pos);
    }
    in.expect(EQ);
    if (in.at(DEFAULT_)) {
      throw in.unsupported("DEFAULT for a part of a column", in.peek(1));
    }
    return in.Expression();
  }

  private List<SqlNode> returning() throws ParseException {
    List<SqlNode> items = new ArrayList<>();
    if (in.accept(RETURNING)) {
      do {
        items.add(in.SelectItem());
      } while (in.accept(COMMA));
    }
    return items;
  }
}
