package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.ColumnPart;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.MergeAction;
import io.massifdb.sqlfrontend.tree.Statement.MergeClause;
import io.massifdb.sqlfrontend.tree.Statement.MergeMatch;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// MERGE.
final class MergeParser {
  private final StatementParser statements;
  private final QueryParser in;

  MergeParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement merge(@Nullable With with) throws ParseException {
    in.expect("merge");
    in.expect(INTO);
    DmlParser changes = new DmlParser(statements);
    SqlIdentifier table = changes.target();
    SqlIdentifier alias = changes.alias();
    in.expect(USING);
    FromItem source = in.TableReference();
    while (in.accept(QueryParser.COMMA)) {
      FromItem next = in.TableReference();
      source =
          new FromItem.Join(
              FromItem.Join.Kind.INNER,
              source,
              next,
              false,
              List.of(),
              null,
              null,
              null,
              next.position());
    }
    in.expect(ON);
    Expr condition = in.Expression();
    List<MergeClause> clauses = new ArrayList<>();
    do {
      clauses.add(clause(changes, DmlParser.rowName(table, alias)));
    } while (in.at(WHEN));
    return new Statement.Merge(table, alias, source, condition, clauses, changes.returning(), with);
  }

  private MergeClause clause(DmlParser changes, String row) throws ParseException {
    in.expect(WHEN);
    MergeMatch match = match();
    Expr condition = in.accept(AND) ? in.Expression() : null;
    in.expect(THEN);
    return new MergeClause(match, condition, action(match != MergeMatch.SOURCE_ONLY, changes, row));
  }

  private MergeMatch match() throws ParseException {
    boolean matched = !in.accept(NOT);
    in.expect("matched");
    if (matched) {
      return MergeMatch.BOTH;
    }
    if (in.accept("by")) {
      if (in.accept("source")) {
        return MergeMatch.TARGET_ONLY;
      }
      in.expect("target");
    }
    return MergeMatch.SOURCE_ONLY;
  }

  private MergeAction action(boolean hasTarget, DmlParser changes, String row)
      throws ParseException {
    if (in.accept(DO)) {
      in.expect("nothing");
      return new MergeAction.Nothing();
    }
    if (hasTarget && in.accept("delete")) {
      return new MergeAction.Delete();
    }
    if (hasTarget && in.accept("update")) {
      in.expect("set");
      return new MergeAction.Update(changes.assignments(row));
    }
    if (hasTarget) {
      throw in.syntaxError(in.peek(1));
    }
    return insert();
  }

  private MergeAction insert() throws ParseException {
    in.expect("insert");
    List<SqlIdentifier> columns = in.at(LPAREN) ? new DmlParser(statements).targets() : List.of();
    if (columns.stream().anyMatch(ColumnPart.class::isInstance)) {
      throw in.unsupported(
          "a subscript or a field among the columns of MERGE's INSERT", in.peek(0));
    }
    String overriding = "";
    if (in.accept("overriding")) {
      overriding = in.accept("system") ? "system" : "user";
      if (overriding.equals("user")) {
        in.expect(USER);
      }
      in.expect("value");
    }
    if (in.accept(DEFAULT_)) {
      in.expect("values");
      return new MergeAction.Insert(columns, overriding, List.of());
    }
    in.expect("values");
    in.expect(LPAREN);
    List<Expr> values = in.ExpressionList();
    in.expect(RPAREN);
    return new MergeAction.Insert(columns, overriding, values);
  }
}
