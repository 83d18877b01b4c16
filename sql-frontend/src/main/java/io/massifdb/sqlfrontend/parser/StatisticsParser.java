package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ON;

import io.massifdb.expression.ignored.Ignored;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.StatisticsChange;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// Reads CREATE, ALTER and DROP STATISTICS.
final class StatisticsParser {

  private StatisticsParser() {}

  static Statement read(StatementParser statements) throws ParseException {
    String verb = statements.in.next().value;
    statements.in.expect("statistics");
    StatisticsChange change =
        switch (verb) {
          case "create" -> create(statements);
          case "alter" -> alter(statements);
          default -> drop(statements);
        };
    statements.ignored.add(Ignored.STATISTICS_OPTION.of(change.tag()));
    return new Ddl.DefineStatistics(change);
  }

  private static StatisticsChange create(StatementParser statements) throws ParseException {
    boolean ifNotExists = statements.ifNotExists();
    boolean unnamed = !ifNotExists && (statements.in.at(ON) || statements.in.at(LPAREN));
    SqlIdentifier name = unnamed ? null : statements.name();
    List<SqlIdentifier> kinds = statements.optionalColumnList();
    statements.in.expect("on");
    List<Expr> keys = statements.in.ExpressionList();
    statements.in.expect("from");
    return new StatisticsChange.Create(name, ifNotExists, kinds, keys, statements.name());
  }

  private static StatisticsChange alter(StatementParser statements) throws ParseException {
    boolean ifExists = statements.ifExists();
    SqlIdentifier name = statements.name();
    if (statements.in.accept("rename", "to")) {
      return new StatisticsChange.Rename(name, statements.word());
    }
    if (statements.in.accept("owner", "to")) {
      var _ = new RoleParser(statements).role();
      return new StatisticsChange.Reassign(name);
    }
    if (statements.in.accept("set", "schema")) {
      var _ = statements.word();
      return new StatisticsChange.Reassign(name);
    }
    statements.in.expect("set");
    statements.in.expect("statistics");
    return new StatisticsChange.SetTarget(name, ifExists, statements.optionValue());
  }

  private static StatisticsChange drop(StatementParser statements) throws ParseException {
    boolean ifExists = statements.ifExists();
    List<SqlIdentifier> names = statements.names();
    statements.cascade(); // Nothing depends on statistics.
    return new StatisticsChange.Drop(names, ifExists);
  }
}
