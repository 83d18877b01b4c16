package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.COMMA;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.EOF;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ON;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ONLY;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.RPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.STAR;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.USING;
import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.expression.ignored.PostgresSetting;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// ANALYZE, VACUUM, CLUSTER and CHECKPOINT, whose first word has been read.
final class MaintenanceParser {
  private static final String BUFFER_LIMIT = "buffer_usage_limit";
  private static final Set<String> ANALYZE_OPTIONS = Set.of("verbose", "skip_locked", BUFFER_LIMIT);
  private static final Set<String> VACUUM_OPTIONS =
      Set.of(
          "analyze",
          "analyse",
          BUFFER_LIMIT,
          "disable_page_skipping",
          "freeze",
          "full",
          "index_cleanup",
          "only_database_stats",
          "parallel",
          "process_main",
          "process_toast",
          "skip_database_stats",
          "skip_locked",
          "truncate",
          "verbose");
  private static final Set<String> WORK_ON_TABLES =
      Set.of("full", "freeze", "skip_locked", "disable_page_skipping", "skip_database_stats");

  private final StatementParser statements;
  private final QueryParser in;

  /// The tables that ONLY stands before.
  private final List<SqlIdentifier> alone = new ArrayList<>();

  private final List<Utility.Analyze.Columns> columns = new ArrayList<>();

  /// The options in parentheses, whether on or off.
  private final Set<String> given = new LinkedHashSet<>();

  MaintenanceParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement analyze() throws ParseException {
    Set<String> options = options("verbose");
    requireKnown("ANALYZE", ANALYZE_OPTIONS);
    boolean skipsLocked = options.remove("skip_locked");
    options.forEach(
        name -> statements.ignored.add(Ignored.STATISTICS_OPTION.of("ANALYZE option", name)));
    return new Utility.Analyze(tables(), alone, columns, false, skipsLocked);
  }

  Statement vacuum() throws ParseException {
    Set<String> options = options("full", "freeze", "verbose", "analyze", "analyse");
    requireKnown("VACUUM", VACUUM_OPTIONS);
    boolean analyzes = options.contains("analyze") || options.contains("analyse");
    statements.ignored.add(
        Ignored.VACUUM.of(analyzes ? "VACUUM, apart from its ANALYZE," : "VACUUM"));
    List<SqlIdentifier> tables = tables();
    if (!analyzes && !columns.isEmpty()) {
      throw unsupported("ANALYZE option must be specified when a column list is provided");
    }
    if (options.contains("full") && !analyzes && given.contains(BUFFER_LIMIT)) {
      throw unsupported("BUFFER_USAGE_LIMIT cannot be specified for VACUUM FULL");
    }
    if (options.contains("full")) {
      requireFitForFull(options);
    }
    if (options.contains("only_database_stats")) {
      if (!tables.isEmpty()) {
        throw unsupported("ONLY_DATABASE_STATS cannot be specified with a list of tables");
      }
      if (analyzes || !Collections.disjoint(options, WORK_ON_TABLES)) {
        throw unsupported("ONLY_DATABASE_STATS cannot be specified with other VACUUM options");
      }
    }
    return analyzes
        ? new Utility.Analyze(tables, alone, columns, true, options.contains("skip_locked"))
        : new Utility.Upkeep("VACUUM", tables, null);
  }

  private void requireFitForFull(Set<String> options) {
    if (options.contains("parallel")) {
      throw unsupported("VACUUM FULL cannot be performed in parallel");
    }
    if (options.contains("disable_page_skipping")) {
      throw unsupported("VACUUM option DISABLE_PAGE_SKIPPING cannot be used with FULL");
    }
    if (given.contains("process_toast") && !options.contains("process_toast")) {
      throw unsupported("PROCESS_TOAST required with VACUUM FULL");
    }
  }

  Statement cluster() throws ParseException {
    options("verbose");
    requireKnown("CLUSTER", Set.of("verbose"));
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
        String value = in.at(COMMA) || in.at(RPAREN) ? null : statements.optionValue();
        requireValid(name, value);
        given.add(name);
        if (value == null || !IgnoredOptions.isOff(value)) {
          on.add(name);
        } else {
          on.remove(name);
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

  private void requireKnown(String command, Set<String> known) {
    for (String name : given) {
      if (!known.contains(name)) {
        throw syntax("unrecognized " + command + " option \"" + name + "\"");
      }
    }
  }

  private static void requireValid(String name, @Nullable String value) {
    if (name.equals(BUFFER_LIMIT)) {
      if (value == null) {
        throw syntax(name + " requires a parameter");
      }
      if (!isBufferLimit(value)) {
        throw new SqlException(
            SqlState.INVALID_PARAMETER_VALUE,
            "BUFFER_USAGE_LIMIT option must be 0 or between 128 kB and 16777216 kB");
      }
    } else if (name.equals("parallel")) {
      if (value == null || !value.matches("\\d{1,4}") || Integer.parseInt(value) > 1024) {
        throw syntax("parallel option requires a value between 0 and 1024");
      }
    } else if (value != null && !(name.equals("index_cleanup") && value.equalsIgnoreCase("auto"))) {
      var _ = IgnoredOptions.isOn(name, value);
    }
  }

  private static boolean isBufferLimit(String value) {
    PostgresSetting setting = requireNonNull(PostgresSetting.find("vacuum_buffer_usage_limit"));
    try {
      long kilobytes = Long.parseLong(setting.normalise(value));
      return kilobytes == 0 || kilobytes >= 128;
    } catch (SqlException _) {
      return false;
    }
  }

  private static SqlException syntax(String message) {
    return new SqlException(SqlState.SYNTAX_ERROR, message);
  }

  private static SqlException unsupported(String message) {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, message);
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
        List<SqlIdentifier> listed = statements.optionalColumnList();
        if (!listed.isEmpty()) {
          columns.add(new Utility.Analyze.Columns(tables.getLast(), listed));
          statements.ignored.add(Ignored.STATISTICS_OPTION.of("a list of columns"));
        }
      } while (in.accept(COMMA));
    }
    return tables;
  }
}
