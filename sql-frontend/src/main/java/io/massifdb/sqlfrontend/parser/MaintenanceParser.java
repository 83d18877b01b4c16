package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EOF;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ON;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ONLY;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.STAR;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.USING;

import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;

/// ANALYZE, VACUUM, CLUSTER and CHECKPOINT, whose first word has been read.
final class MaintenanceParser {
  private final StatementParser statements;
  private final QueryParser in;

  /// The tables that ONLY stands before.
  private final List<SqlIdentifier> alone = new ArrayList<>();

  MaintenanceParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement analyze() throws ParseException {
    Set<String> options = options("verbose");
    boolean skipsLocked = options.remove("skip_locked");
    options.forEach(
        name -> statements.ignored.add(Ignored.STATISTICS_OPTION.of("ANALYZE option", name)));
    return new Utility.Analyze(tables(), alone, false, skipsLocked);
  }

  Statement vacuum() throws ParseException {
    Set<String> options = options("full", "freeze", "verbose", "analyze", "analyse");
    boolean analyzes = options.contains("analyze") || options.contains("analyse");
    statements.ignored.add(
        Ignored.VACUUM.of(analyzes ? "VACUUM, apart from its ANALYZE," : "VACUUM"));
    List<SqlIdentifier> tables = tables();
    return analyzes
        ? new Utility.Analyze(tables, alone, true, options.contains("skip_locked"))
        : new Utility.Upkeep("VACUUM", tables, null);
  }

  Statement cluster() throws ParseException {
    options("verbose");
    statements.ignored.add(Ignored.CLUSTER.of("CLUSTER"));
    if (in.at(EOF)) {
      return new Utility.Upkeep("CLUSTER");
    }
    SqlIdentifier first = statements.name();
    if (in.accept(ON)) {
      return new Utility.Upkeep("CLUSTER", List.of(statements.name()), first.names.getLast());
    }
    String index = in.accept(USING) ? in.SimpleIdentifier().getSimple() : null;
    return new Utility.Upkeep("CLUSTER", List.of(first), index);
  }

  Statement checkpoint() {
    statements.ignored.add(Ignored.CHECKPOINT.of("CHECKPOINT"));
    return new Utility.Upkeep("CHECKPOINT");
  }

  /// The options that are on: any in parentheses, or else these keywords in their order.
  private Set<String> options(String... keywords) {
    Set<String> on = new LinkedHashSet<>();
    if (in.accept(LPAREN)) {
      do {
        String name = statements.optionValue();
        if (in.at(COMMA) || in.at(RPAREN) || !IgnoredOptions.isOff(statements.optionValue())) {
          on.add(name);
        }
      } while (in.accept(COMMA));
      in.expect(RPAREN);
    }
    for (String keyword : keywords) {
      if (in.accept(keyword)) {
        on.add(keyword);
      }
    }
    return on;
  }

  private SqlIdentifier table() throws ParseException {
    if (!in.accept(ONLY)) {
      SqlIdentifier name = statements.name();
      in.accept(STAR);
      return name;
    }
    SqlIdentifier name = in.TableName(true);
    alone.add(name);
    return name;
  }

  private List<SqlIdentifier> tables() throws ParseException {
    List<SqlIdentifier> tables = new ArrayList<>();
    if (!in.at(EOF)) {
      do {
        tables.add(table());
        if (!statements.optionalColumnList().isEmpty()) {
          statements.ignored.add(Ignored.STATISTICS_OPTION.of("a list of columns"));
        }
      } while (in.accept(COMMA));
    }
    return tables;
  }
}
