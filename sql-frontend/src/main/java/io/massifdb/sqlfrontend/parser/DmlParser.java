package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.ColumnPart;
import io.massifdb.sqlfrontend.tree.CurrentOf;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.ReturningClause;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.Assignment;
import io.massifdb.sqlfrontend.tree.Statement.OnConflict;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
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
      columns = targets();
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

  /// The columns, or parts of columns, that get values.
  List<SqlIdentifier> targets() throws ParseException {
    List<SqlIdentifier> targets = new ArrayList<>();
    in.expect(LPAREN);
    do {
      targets.add(columnOrPart());
    } while (in.accept(COMMA));
    in.expect(RPAREN);
    return targets;
  }

  private SqlIdentifier columnOrPart() throws ParseException {
    SqlIdentifier column = in.SimpleIdentifier();
    List<ColumnPart.Step> steps = new ArrayList<>();
    while (in.at(LBRACKET) || in.at(DOT)) {
      if (in.next().kind == LBRACKET) {
        steps.add(new ColumnPart.Subscripts(in.indexes()));
      } else if (in.at(STAR)) {
        throw in.unsupported("row expansion by * in a target column", in.peek(1));
      } else {
        steps.add(new ColumnPart.Field(in.Label().getSimple()));
      }
    }
    return steps.isEmpty() ? column : new ColumnPart(column, steps);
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
    return update(with, false);
  }

  /// An UPDATE without WITH that is no part of a query, and so may be DDL.
  Statement outermostUpdate() throws ParseException {
    return update(null, true);
  }

  private Statement update(@Nullable With with, boolean mayBeDdl) throws ParseException {
    in.expect("update");
    SqlToken first = in.peek(1);
    SqlIdentifier table = target();
    SqlIdentifier alias = alias();
    String rows = in.textSince(first);
    in.expect("set");
    List<Assignment> assignments = assignments(rowName(table, alias));
    List<FromItem> from = in.accept(FROM) ? in.FromClause() : List.of();
    SqlToken filter = in.peek(1);
    Expr where = where();
    if (mayBeDdl && from.isEmpty() && in.at(EOF) && invalidatesConstraints(table, assignments)) {
      return new Ddl.InvalidateConstraints(
          table,
          "SELECT ARRAY(SELECT oid::pg_catalog.int8 FROM %s %s)"
              .formatted(rows, where == null ? "" : in.textSince(filter)),
          List.of());
    }
    return new Statement.Update(table, alias, assignments, from, where, returning(), with);
  }

  private static boolean invalidatesConstraints(SqlIdentifier table, List<Assignment> assignments) {
    Assignment first = assignments.getFirst();
    return (table.names.equals(List.of("pg_constraint"))
            || table.names.equals(List.of("pg_catalog", "pg_constraint")))
        && assignments.size() == 1
        && !first.listed()
        && first.columns().getFirst().names.equals(List.of("convalidated"))
        && first.value() instanceof Expr.Literal value
        && value.kind() == Expr.Literal.Kind.BOOLEAN
        && value.text().equalsIgnoreCase("false");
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
    return statements.relation();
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
      SqlToken first = in.peek(1);
      boolean listed = in.at(LPAREN);
      List<SqlIdentifier> targets = listed ? targets() : List.of(columnOrPart());
      in.expect(EQ);
      Expr value = in.Expression();
      if (targets.stream().noneMatch(ColumnPart.class::isInstance)) {
        assignments.add(new Assignment(targets, listed, value));
        continue;
      }
      List<Expr> values = listed ? fields(value, targets.size(), first) : List.of(value);
      for (int i = 0; i < targets.size(); i++) {
        if (!(targets.get(i) instanceof ColumnPart part)) {
          assignments.add(new Assignment(List.of(targets.get(i)), false, values.get(i)));
        } else if (values.get(i) instanceof Expr.Default) {
          throw in.unsupported("DEFAULT for a part of a column", first);
        } else {
          assignPart(row, part, values.get(i), assignments, parts);
        }
      }
    } while (in.accept(COMMA));
    return assignments;
  }

  private List<Expr> fields(Expr value, int count, SqlToken at) {
    if (!(value instanceof Expr.Row row)) {
      throw in.unsupported("assigning a sub-query to a list with a part of a column", at);
    }
    if (row.fields().size() != count) {
      throw in.invalid("number of columns does not match number of values", at);
    }
    return row.fields();
  }

  /// Rewrites `column[i] = value` as an assignment of the whole column with that part changed.
  /// Assignments to further parts of the column nest around it.
  private static void assignPart(
      String row,
      ColumnPart part,
      Expr value,
      List<Assignment> assignments,
      Map<String, Integer> parts) {
    Integer before = parts.get(part.getSimple());
    Expr old =
        before == null
            ? new Expr.ColumnRef(
                List.of(row, part.getSimple()), part.getParserPosition().getColumnNum())
            : assignments.get(before).value();
    Assignment whole = new Assignment(List.of(part), false, part.assigned(old, value));
    if (before == null) {
      parts.put(part.getSimple(), assignments.size());
      assignments.add(whole);
    } else {
      assignments.set(before, whole);
    }
  }

  ReturningClause returning() throws ParseException {
    if (!in.accept(RETURNING)) {
      return ReturningClause.NONE;
    }
    Map<String, SqlIdentifier> aliases = new HashMap<>();
    if (in.accept(WITH)) {
      in.expect(LPAREN);
      do {
        SqlToken row = in.peek(1);
        if (!in.accept("old")) {
          in.expect("new");
        }
        in.expect(AS);
        if (aliases.put(row.value, in.SimpleIdentifier()) != null) {
          throw in.invalid(
              row.value.toUpperCase(Locale.ROOT) + " cannot be specified multiple times", row);
        }
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    }
    return new ReturningClause(aliases.get("old"), aliases.get("new"), in.TargetList());
  }
}
