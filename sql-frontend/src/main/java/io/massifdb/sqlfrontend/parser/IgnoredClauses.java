package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.LPAREN;
import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.ON;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.ignored.IgnoredNotice;
import io.massifdb.expression.ignored.IgnoredOptions;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Reads the clauses that have no effect, and collects the notices of one statement.
final class IgnoredClauses {

  private final StatementParser statements;
  private final QueryParser in;
  private final Set<IgnoredNotice> notices = new LinkedHashSet<>();

  IgnoredClauses(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  void add(IgnoredNotice notice) {
    notices.add(notice);
  }

  /// The notices for the clauses that were read and for the options that the statement holds.
  List<IgnoredNotice> finish(Statement statement) {
    switch (statement) {
      case Utility.SetVariable set -> setting(set.name(), set.values());
      case Ddl.AlterSettings alter -> setting(alter.name(), alter.values());
      case Ddl.CreateDatabase create -> judge(create.options(), IgnoredOptions::databaseOption);
      case Utility.Explain explain -> judge(explain.options(), IgnoredOptions::explainOption);
      case Ddl.CreateIndex create ->
          judge(
              create.options(),
              (name, value) ->
                  name.equals("bucket_count") && create.method().equalsIgnoreCase("hash")
                      ? Optional.empty()
                      : relationParameter(name, value));

      default -> {}
    }
    return List.copyOf(notices);
  }

  private void setting(@Nullable String name, @Nullable List<String> values) {
    if (name != null && values != null && !values.isEmpty()) {
      IgnoredOptions.setting(name, values.getFirst()).ifPresent(this::add);
    }
  }

  private void judge(
      Map<String, String> options, BiFunction<String, String, Optional<IgnoredNotice>> rule) {
    options.forEach((name, value) -> rule.apply(name, value).ifPresent(this::add));
  }

  /// Reads the option list of an operator class.
  Map<String, String> classParameters() throws ParseException {
    Map<String, String> options = new DdlParser(statements).options();
    judge(options, IgnoredOptions::storageParameter);
    return options;
  }

  /// Reads the option list of a table, an index or a key after WITH, SET or RESET.
  Map<String, String> storageParameters() throws ParseException {
    return storageParameters(false);
  }

  Map<String, String> storageParameters(boolean reset) throws ParseException {
    Map<String, String> options = new DdlParser(statements).options(reset);
    judge(options, IgnoredClauses::relationParameter);
    return options;
  }

  /// MassifDB's own parameters are never ignored: a table heeds them, and an index refuses them.
  private static Optional<IgnoredNotice> relationParameter(String name, String value) {
    return StorageParameter.isOwn(name)
        ? Optional.empty()
        : IgnoredOptions.storageParameter(name, value);
  }

  void tablespace() throws ParseException {
    IgnoredOptions.requireTablespace(statements.word());
  }

  /// Reads the name after USING or ACCESS METHOD.
  void accessMethod() throws ParseException {
    IgnoredOptions.requireAccessMethod(statements.word());
  }

  /// An action of ALTER TABLE, whose first word has been read.
  AlterAction tableAction(SqlToken verb) throws ParseException {
    Declaration declared =
        switch (verb.value) {
          case "set" -> set();
          case "reset" -> new Declaration.Parameters(storageParameters(true), true);
          case "cluster" -> {
            in.expect(ON);
            add(Ignored.CLUSTER.of("CLUSTER ON"));
            yield new Declaration.ClusterOn(statements.word());
          }
          default -> throw missingRule();
        };
    return declared == null
        ? new AlterAction.Ignored(in.textSince(verb))
        : new AlterAction.Declare(declared);
  }

  /// Returns null for a clause that the catalog does not show.
  private @Nullable Declaration set() throws ParseException {
    if (in.at(LPAREN)) {
      return new Declaration.Parameters(storageParameters(), false);
    }
    if (unlogged()) {
      return new Declaration.Persistence(true);
    }
    if (in.accept("logged")) {
      return new Declaration.Persistence(false);
    }
    if (in.accept("without", "cluster")) {
      return new Declaration.ClusterOn(null);
    }
    if (in.accept("tablespace")) {
      tablespace();
    } else if (in.accept("access", "method")) {
      if (!in.accept("default")) {
        accessMethod();
      }
    } else if (!in.accept("without", "oids")) {
      throw in.syntaxError(in.peek(1));
    }
    return null;
  }

  /// Reads UNLOGGED if it is ahead.
  boolean unlogged() {
    boolean found = in.accept("unlogged");
    if (found) {
      add(Ignored.UNLOGGED.of("UNLOGGED"));
    }
    return found;
  }

  /// Reads the STORAGE and the COMPRESSION of a new column.
  List<Declaration.ColumnOption> columnStorage() {
    List<Declaration.ColumnOption> options = new ArrayList<>();
    if (in.accept("storage")) {
      add(Ignored.STORAGE_PARAMETER.of("STORAGE"));
      options.add(new Declaration.Storage(statements.optionValue()));
    }
    if (in.accept("compression")) {
      add(Ignored.STORAGE_PARAMETER.of("COMPRESSION"));
      options.add(new Declaration.Compression(statements.optionValue()));
    }
    return List.copyOf(options);
  }

  /// Reads what follows ENABLE or DISABLE, if it is not about triggers or row security.
  private SqlException missingRule() throws ParseException {
    if (!in.accept("replica")) {
      in.accept("always");
    }
    in.expect("rule");
    return new SqlException(
            SqlState.UNDEFINED_OBJECT, "rule \"" + statements.word() + "\" does not exist")
        .withDetail("MassifDB has no rules.");
  }

  /// Reads the option after SET or RESET in ALTER COLUMN.
  AlterAction columnOption(SqlIdentifier column, boolean reset) throws ParseException {
    return new AlterAction.Declare(new Declaration.OfColumn(column, columnOption(reset)));
  }

  private Declaration.ColumnOption columnOption(boolean reset) throws ParseException {
    if (in.at(LPAREN)) {
      Map<String, String> options = new DdlParser(statements).options(reset);
      options.keySet().forEach(name -> add(Ignored.STATISTICS_OPTION.of("column option", name)));
      return new Declaration.Options(options, reset);
    }
    SqlToken option = in.next();
    return switch (option.value) {
      case "statistics" -> {
        add(Ignored.STATISTICS_OPTION.of("SET STATISTICS"));
        yield new Declaration.Statistics(statements.optionValue());
      }
      case "storage" -> {
        add(Ignored.STORAGE_PARAMETER.of("SET STORAGE"));
        yield new Declaration.Storage(statements.optionValue());
      }
      case "compression" -> {
        add(Ignored.STORAGE_PARAMETER.of("SET COMPRESSION"));
        yield new Declaration.Compression(statements.optionValue());
      }
      case "expression" -> throw in.unsupported("SET EXPRESSION", option);
      default -> throw in.syntaxError(option);
    };
  }
}
