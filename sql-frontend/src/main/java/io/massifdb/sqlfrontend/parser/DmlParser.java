package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.CurrentOf;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Only;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.Assignment;
import io.massifdb.sqlfrontend.tree.Statement.OnConflict;
import io.massifdb.sqlfrontend.tree.Target;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// INSERT, UPDATE and DELETE.
final class DmlParser {
  private final StatementParser statements;
  private final QueryParser in;

  DmlParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement insert(@Nullable With with) throws ParseException {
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
    QueryExpr source = null;
    if (in.at(DEFAULT_)) {
      in.next();
      in.expect("values");
    } else {
      source = in.QueryExpression();
    }
    OnConflict conflict = in.at(ON) ? onConflict(rowName(table, alias)) : null;
    return new Statement.Insert(
        table, alias, columns, source, overriding, conflict, returning(), with);
  }

  private List<SqlIdentifier> insertColumns() throws ParseException {
    return statements.columnList();
  }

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
    Expr where = in.accept(WHERE) ? in.Expression() : null;
    if (target.isEmpty() && constraint == null) {
      throw in.invalid(
          "ON CONFLICT DO UPDATE requires inference specification or constraint name", update);
    }
    return new OnConflict(target, predicate, constraint, assignments, where);
  }

  Statement update(@Nullable With with) throws ParseException {
    in.expect("update");
    SqlIdentifier table = target();
    SqlIdentifier alias = alias();
    in.expect("set");
    List<Assignment> assignments = assignments(rowName(table, alias));
    List<FromItem> from = in.accept(FROM) ? in.FromClause() : List.of();
    Expr where = where();
    return new Statement.Update(table, alias, assignments, from, where, returning(), with);
  }

  Statement delete(@Nullable With with) throws ParseException {
    in.expect("delete");
    in.expect(FROM);
    SqlIdentifier table = target();
    SqlIdentifier alias = alias();
    List<FromItem> using = in.accept(USING) ? in.FromClause() : List.of();
    Expr where = where();
    return new Statement.Delete(table, alias, using, where, returning(), with);
  }

  SqlIdentifier target() throws ParseException {
    SqlIdentifier table = Only.when(in.accept(ONLY), statements.name());
    in.accept(STAR);
    return table;
  }

  @Nullable SqlIdentifier alias() throws ParseException {
    if (in.accept(AS)) {
      return in.SimpleIdentifier();
    }
    return in.at(IDENT) && !in.word(1, "set") ? in.SimpleIdentifier() : null;
  }

  private @Nullable Expr where() throws ParseException {
    if (!in.accept(WHERE)) {
      return null;
    }
    if (in.word(1, "current") && in.peek(2).is("of")) {
      in.next();
      in.next();
      SqlIdentifier cursor = in.SimpleIdentifier();
      return CurrentOf.condition(cursor.getSimple(), cursor.getParserPosition().getColumnNum());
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
        assignments.add(new Assignment(columns, true, in.Expression()));
        continue;
      }
      SqlIdentifier column = in.SimpleIdentifier();
      if (in.at(LBRACKET) || in.at(DOT)) {
        assignPart(row, column, assignments, parts);
        continue;
      }
      in.expect(EQ);
      assignments.add(new Assignment(List.of(column), false, in.Expression()));
    } while (in.accept(COMMA));
    return assignments;
  }

  /// Rewrites `column[i] = value` as an assignment of the whole column with that part changed.
  /// Assignments to further parts of the column nest around it.
  private void assignPart(
      String row, SqlIdentifier column, List<Assignment> assignments, Map<String, Integer> parts)
      throws ParseException {

    int position = column.getParserPosition().getColumnNum();
    Integer before = parts.get(column.getSimple());
    Expr old =
        before == null
            ? new Expr.ColumnRef(List.of(row, column.getSimple()), position)
            : assignments.get(before).value();
    Assignment whole = new Assignment(List.of(column), false, assigned(old, position));
    if (before == null) {
      parts.put(column.getSimple(), assignments.size());
      assignments.add(whole);
    } else {
      assignments.set(before, whole);
    }
  }

  /// The old value with the new one in the place that subscripts and fields lead to.
  private Expr assigned(Expr old, int position) throws ParseException {
    if (in.accept(LBRACKET)) {
      List<Expr.Index> indexes = in.indexes();
      Expr part = new Expr.Subscript(old, indexes, null, position);
      return new Expr.Subscript(old, indexes, assigned(part, position), position);
    }
    if (in.accept(DOT)) {
      String field = in.Label().getSimple();
      Expr part = new Expr.Field(old, field, position);
      return new Expr.WithField(old, field, assigned(part, position), position);
    }
    in.expect(EQ);
    if (in.at(DEFAULT_)) {
      throw in.unsupported("DEFAULT for a part of a column", in.peek(1));
    }
    return in.Expression();
  }

  private List<Target> returning() throws ParseException {
    return in.accept(RETURNING) ? in.TargetList() : List.of();
  }
}
