package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EOF;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ON;

import io.massifdb.expression.SqlException;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.StatisticsChange;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Reads the forms of CREATE, ALTER and DROP STATISTICS that the catalog keeps.
final class StatisticsParser {

  private StatisticsParser() {}

  /// Returns null for any other form, such as statistics on expressions, and leaves its rest
  /// unread.
  static @Nullable Statement read(StatementParser statements) {
    QueryParser in = statements.in;
    String verb = in.next().value;
    try {
      in.expect("statistics");
      StatisticsChange change =
          switch (verb) {
            case "create" -> create(statements);
            case "alter" -> alter(statements);
            default -> drop(statements);
          };
      return in.at(EOF) ? new Ddl.DefineStatistics(change) : null;
    } catch (ParseException | SqlException _) {
      return null;
    }
  }

  private static StatisticsChange create(StatementParser statements) throws ParseException {
    boolean ifNotExists = statements.ifNotExists();
    boolean unnamed = !ifNotExists && (statements.in.at(ON) || statements.in.at(LPAREN));
    SqlIdentifier name = unnamed ? null : statements.name();
    List<SqlIdentifier> kinds = statements.optionalColumnList();
    statements.in.expect("on");
    List<SqlIdentifier> columns = statements.names();
    statements.in.expect("from");
    return new StatisticsChange.Create(name, ifNotExists, kinds, columns, statements.name());
  }

  private static StatisticsChange alter(StatementParser statements) throws ParseException {
    boolean ifExists = statements.ifExists();
    SqlIdentifier name = statements.name();
    if (statements.in.accept("rename", "to")) {
      return new StatisticsChange.Rename(name, statements.word());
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
